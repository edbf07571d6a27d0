/** Keeps the addresses of released sections that are now elsewhere. */
import { linkFrom } from './addresses.ts'

/** Each old address with its new one. Both are paths from the site's folder `guides`. */
const movedSections: ReadonlyMap<string, string> = new Map([
  ['ARCHITECTURE.html#concepts', 'ARCHITECTURE.html#glossary'],
  ['ARCHITECTURE.html#packages', 'docs/workspaces.html'],
  ['ARCHITECTURE.html#races-in-a-users-service', 'packages/race/ARCHITECTURE.html'],
  ['ARCHITECTURE.html#the-areas', 'ARCHITECTURE.html#the-products'],
  ['ARCHITECTURE.html#the-grader', 'apps/grader/ARCHITECTURE.html'],
  ['ARCHITECTURE.html#the-live-host', 'packages/host/ARCHITECTURE.html'],
  ['ARCHITECTURE.html#the-page', 'apps/playground/ARCHITECTURE.html#the-page'],
  [
    'ARCHITECTURE.html#the-session-protocol',
    'apps/playground/ARCHITECTURE.html#the-session-protocol',
  ],
  ['ARCHITECTURE.html#the-simulator', 'packages/sim/ARCHITECTURE.html'],
  ['README.html#what-else-it-does', 'docs/README.html#guides'],
  ['README.zh.html#更多功能', 'docs/README.zh.html#指南'],
  ['docs/campaigns.html#limits', 'docs/limits.html#campaigns'],
  ['docs/command-line.html#races-in-your-own-service', 'docs/race-your-service.html'],
  ['docs/live.html#behind-a-proxy', 'docs/proxy.html'],
  ['docs/live.zh.html#使用反向代理', 'docs/proxy.zh.html'],
  ['docs/playground.html#classes', 'docs/teaching.html'],
  ['docs/playground.zh.html#课堂教学', 'docs/teaching.zh.html'],
  ['docs/race.html#from-a-test', 'docs/race-your-service.html#from-a-test'],
  ['docs/race.html#recipes', 'docs/race-your-service.html#recipes'],
  ['docs/race.zh.html#在测试中使用', 'docs/race-your-service.zh.html#在测试中使用'],
  ['docs/race.zh.html#常用配置', 'docs/race-your-service.zh.html#常用配置'],
  ['docs/sagas.html#limits', 'docs/limits.html#durable-sagas'],
  ['docs/saved-runs.html#limits', 'docs/limits.html#saved-runs'],
  ['docs/saved-runs.zh.html#限制', 'docs/limits.zh.html#保存的运行'],
  [
    'docs/transactions-across-services.html#limits',
    'docs/limits.html#transactions-across-services',
  ],
  ['docs/zookeeper.html#behaviour', 'docs/zookeeper-differences.html#behaviour'],
  ['docs/zookeeper.html#differences-from-zookeeper-39', 'docs/zookeeper-differences.html'],
  ['docs/zookeeper.html#how-this-is-tested', 'docs/zookeeper-differences.html#how-this-is-tested'],
  ['docs/zookeeper.html#limits', 'docs/zookeeper-differences.html#limits'],
  ['docs/zookeeper.html#missing', 'docs/zookeeper-differences.html#missing'],
])

/** A page's notices about its moved sections. The style sheet shows only the one that the address names. */
export function movedNotices(page: string): string {
  const text = page.endsWith('.zh.html') ? '这一节已移到新的页面。' : 'This section has moved.'
  const notices = Array.from(movedSections, ([from, to]) => {
    const [file, anchor] = `guides/${from}`.split('#')
    return file === page
      ? `<p class="notice moved" id="${anchor}"><a href="${linkFrom(page, `guides/${to}`)}">${text}</a></p>\n`
      : ''
  })
  return notices.join('')
}
