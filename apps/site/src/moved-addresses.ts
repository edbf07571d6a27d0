/** Where released pages and sections are now. All addresses are paths from the site's folder `guides`. */

const oldReleases = 'docs/upgrading-old-releases.html'

/** The new address of each page that no longer exists. */
export const movedPages: Readonly<Record<string, string>> = {
  'docs/upgrading-0.1.0-2026-12-25.html': `${oldReleases}#from-010-of-25-december`,
  'docs/upgrading-0.1.0-2026-12-27.html': `${oldReleases}#from-010-of-27-december`,
  'docs/upgrading-0.2.0.html': `${oldReleases}#from-020`,
}

/** For each page, the new address of each anchor that it no longer has. */
export const movedSections: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'ARCHITECTURE.html': {
    concepts: 'ARCHITECTURE.html#glossary',
    packages: 'docs/workspaces.html',
    'races-in-a-users-service': 'packages/race/ARCHITECTURE.html',
    'the-areas': 'ARCHITECTURE.html#the-products',
    'the-grader': 'apps/grader/ARCHITECTURE.html',
    'the-live-host': 'packages/host/ARCHITECTURE.html',
    'the-page': 'apps/playground/ARCHITECTURE.html#the-page',
    'the-session-protocol': 'apps/playground/ARCHITECTURE.html#the-session-protocol',
    'the-simulator': 'packages/sim/ARCHITECTURE.html',
  },
  'README.html': {
    'what-else-it-does': 'docs/README.html#guides',
  },
  'README.zh.html': {
    更多功能: 'docs/README.zh.html#指南',
  },
  'docs/campaigns.html': {
    limits: 'docs/limits.html#campaigns',
  },
  'docs/command-line.html': {
    'races-in-your-own-service': 'docs/race-your-service.html',
  },
  'docs/experiments.html': {
    'behaves-like': 'docs/presets.html',
    'in-a-scenario-file': 'docs/scenarios.html',
    'your-own-lab': 'docs/scenarios.html#your-own-lab',
  },
  'docs/experiments.zh.html': {
    行为参照: 'docs/presets.zh.html',
    场景文件: 'docs/scenarios.zh.html',
    你自己的协议: 'docs/scenarios.zh.html#你自己的协议',
  },
  'docs/figures-tools.html': {
    'coverage-guided-search': 'docs/figures-archive.html#coverage-guided-search',
  },
  'docs/figures.html': {
    'real-size': 'docs/figures-archive.html#real-size',
  },
  'docs/live.html': {
    'behind-a-proxy': 'docs/proxy.html',
  },
  'docs/live.zh.html': {
    使用反向代理: 'docs/proxy.zh.html',
  },
  'docs/playground.html': {
    'a-guide-of-your-own': 'docs/own-guide.html',
    lab: 'docs/lab.html',
    classes: 'docs/teaching.html',
  },
  'docs/playground.zh.html': {
    编写自己的讲解: 'docs/own-guide.zh.html',
    实验室: 'docs/lab.zh.html',
    课堂教学: 'docs/teaching.zh.html',
  },
  'docs/race.html': {
    'the-race-file': 'docs/race-file.html',
    building: 'docs/race-file.html#building',
    'variables-and-templates': 'docs/race-file.html#variables-and-templates',
    requests: 'docs/race-file.html#requests',
    'schema-files': 'docs/race-file.html#schema-files',
    'other-servers': 'docs/race-file.html#other-servers',
    'running-servers': 'docs/race-file.html#running-servers',
    verdicts: 'docs/race-verdicts.html#verdicts',
    'what-is-correct': 'docs/race-verdicts.html#what-is-correct',
    'failed-requests': 'docs/race-verdicts.html#failed-requests',
    'what-is-compared': 'docs/race-verdicts.html#what-is-compared',
    'the-report-and-replays': 'docs/race-verdicts.html#the-report-and-replays',
    queues: 'docs/race-workers.html#queues',
    'the-designs-of-a-flash-sale': 'docs/race-designs.html',
    'from-a-test': 'docs/race-your-service.html#from-a-test',
    recipes: 'docs/race-your-service.html#recipes',
  },
  'docs/race.zh.html': {
    配置文件: 'docs/race-file.zh.html',
    构建: 'docs/race-file.zh.html#构建',
    环境变量与模板: 'docs/race-file.zh.html#环境变量与模板',
    请求: 'docs/race-file.zh.html#请求',
    建表文件: 'docs/race-file.zh.html#建表文件',
    其他服务器: 'docs/race-file.zh.html#其他服务器',
    使用已在运行的服务器: 'docs/race-file.zh.html#使用已在运行的服务器',
    结论: 'docs/race-verdicts.zh.html#结论',
    正确性标准: 'docs/race-verdicts.zh.html#正确性标准',
    失败的请求: 'docs/race-verdicts.zh.html#失败的请求',
    比较的范围: 'docs/race-verdicts.zh.html#比较的范围',
    报告与重放: 'docs/race-verdicts.zh.html#报告与重放',
    消息队列: 'docs/race-workers.zh.html#消息队列',
    秒杀的常见方案: 'docs/race-designs.zh.html',
    在测试中使用: 'docs/race-your-service.zh.html#在测试中使用',
    常用配置: 'docs/race-your-service.zh.html#常用配置',
  },
  'docs/sagas.html': {
    limits: 'docs/limits.html#durable-sagas',
  },
  'docs/saved-runs.html': {
    limits: 'docs/limits.html#saved-runs',
  },
  'docs/saved-runs.zh.html': {
    限制: 'docs/limits.zh.html#保存的运行',
  },
  'docs/transactions-across-services.html': {
    limits: 'docs/limits.html#transactions-across-services',
  },
  'docs/upgrading-0.1.0-2026-12-25.html': {
    'upgrading-from-010-of-25-december-2026-or-earlier': `${oldReleases}#from-010-of-25-december`,
    'all-packages-and-the-command-line': `${oldReleases}#all-packages-and-the-command-line-from-25-december`,
    'the-framework-and-patterns': `${oldReleases}#the-framework-and-patterns-from-25-december`,
    'raft-and-zab': `${oldReleases}#raft-and-zab-from-25-december`,
    'ids-and-locks': `${oldReleases}#ids-and-locks-from-25-december`,
    transactions: `${oldReleases}#transactions-from-25-december`,
    'from-010-of-25-december': `${oldReleases}#from-010-of-25-december`,
    'from-010-of-1-december': `${oldReleases}#from-010-of-1-december`,
  },
  'docs/upgrading-0.1.0-2026-12-27.html': {
    'upgrading-from-010-of-27-december-2026': `${oldReleases}#from-010-of-27-december`,
    servers: `${oldReleases}#servers-from-27-december`,
    'checkers-and-labs': `${oldReleases}#checkers-and-labs-from-27-december`,
    'the-framework-and-patterns': `${oldReleases}#the-framework-and-patterns-from-27-december`,
    'ids-and-locks': `${oldReleases}#ids-and-locks-from-27-december`,
    transactions: `${oldReleases}#transactions-from-27-december`,
  },
  'docs/upgrading-0.2.0.html': {
    'upgrading-from-020': `${oldReleases}#from-020`,
    servers: `${oldReleases}#servers-from-020`,
    'transactions-locks-and-ids': `${oldReleases}#transactions-locks-and-ids-from-020`,
    'the-framework': `${oldReleases}#the-framework-from-020`,
    'labs-and-the-command-line': `${oldReleases}#labs-and-the-command-line-from-020`,
  },
  'docs/zookeeper.html': {
    behaviour: 'docs/zookeeper-differences.html#behaviour',
    'differences-from-zookeeper-39': 'docs/zookeeper-differences.html',
    'how-this-is-tested': 'docs/zookeeper-differences.html#how-this-is-tested',
    limits: 'docs/zookeeper-differences.html#limits',
    missing: 'docs/zookeeper-differences.html#missing',
  },
}
