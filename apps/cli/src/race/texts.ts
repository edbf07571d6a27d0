import { counted } from '@lockstep/process/internal'
import type { RaceProgress } from '@lockstep/race'
import type { Situation } from './designs/designs.ts'

export type Language = 'en' | 'zh'

/** What the command says around a report. */
export interface Texts {
  readonly phases: Readonly<Record<RaceProgress['phase'], string>>
  readonly building: string
  readonly counts: (schedules: number, queued: number) => string
  readonly serialRuns: (runs: number) => string
  readonly restarts: (restarts: number) => string
  readonly interrupted: string
  readonly waiting: (step: number) => string
  readonly replica: (name: string, pid: number) => string
  readonly pressEnter: string
  readonly page: (path: string) => string
  readonly play: string
  readonly example: {
    readonly written: (directory: string) => string
    readonly driver: (path: string) => string
    readonly noDriver: (folder: string) => string
    readonly search: string
    readonly repair: (path: string, line: number) => string
    readonly again: string
  }
  readonly design: {
    readonly unknown: (name: string) => string
    readonly written: (path: string, usesRedis: boolean) => string
    readonly project: (pom: string) => string
    readonly standIns: string
    readonly noMaven: string
    readonly search: (situation: string) => string
    readonly files: string
    readonly situations: Readonly<Record<Situation, string>>
    readonly edit: (rules: string) => string
  }
}

const driverUrl = 'https://dev.mysql.com/downloads/connector/j/'

export const texts: Readonly<Record<Language, Texts>> = {
  en: {
    phases: {
      starting: 'Starting the servers and the service',
      calibrating: 'Running the requests one after the other',
      searching: 'Searching',
      replaying: 'Replaying a schedule',
    },
    building: 'Building the service',
    counts: (schedules, queued) => `${counted(schedules, 'schedule')} done, ${queued} queued`,
    serialRuns: (runs) => `run ${runs}`,
    restarts: (restarts) => `${counted(restarts, 'restart')} of a replica`,
    interrupted: 'Stopping the service and the servers.',
    waiting: (step) => `The replay waits before step ${step}.`,
    replica: (name, pid) => `The replica of ${name} was started as process ${pid}.`,
    pressEnter: 'Attach a debugger, set its breakpoints, and press Enter to go on.',
    page: (path) => `This report as a page: ${path}`,
    play: "The lesson's link opens while 'npx lockstep play' runs.",
    example: {
      written: (directory) =>
        `A Java service with one bug is in ${directory}. It needs a JDK 25 or later, and MySQL or MariaDB installed.`,
      driver: (path) => `Its JDBC driver is a copy of ${path}.`,
      noDriver: (folder) =>
        `It also needs a JDBC driver, and none was found here. Put the jar of MySQL Connector/J or MariaDB Connector/J into ${folder}.\n` +
        `Download the 'Platform Independent' archive from ${driverUrl} and unpack it.\n` +
        "On Debian and Ubuntu, 'apt-get install libmariadb-java' installs /usr/share/java/mariadb-java-client.jar.",
      search: 'Find its race:',
      repair: (path, line) => `Then change line ${line} of ${path} to:`,
      again: 'Search again, and nothing is found.',
    },
    design: {
      unknown: (name) => `There is no design '${name}'. The designs are:`,
      written: (path, usesRedis) =>
        `The design is in ${path}. It needs a JDK 25 or later, and ${usesRedis ? 'Redis and ' : ''}MySQL or MariaDB installed.`,
      project: (pom) =>
        `It is a Spring Boot project: open ${pom} in your IDE. Maven downloads its libraries at the first search.\n` +
        'If Maven cannot reach a repository, write the example with --stand-ins.',
      standIns:
        'These files use stand-ins for Spring and the Redis client, so the design does not compile in a Spring project.',
      noMaven:
        'Maven was not found. With mvn on the PATH, this command writes a real Spring Boot project.',
      search: (situation) => `See what happens when ${situation}:`,
      files: 'Each situation has a race file in the same folder:',
      situations: {
        nothing: 'two buyers want the last item',
        'double-click': 'a buyer clicks twice',
        payment: 'a buyer cannot pay',
        pause: 'a service pauses for longer than any TTL',
        crash: 'a service crashes',
        partition: 'a connection breaks',
        redis: 'Redis restarts from an old snapshot',
      },
      edit: (rules) =>
        `The rules are in ${rules}. Change the design and search again: each search compiles it.`,
    },
  },
  zh: {
    phases: {
      starting: '正在启动数据库和服务',
      calibrating: '正在串行执行各个请求',
      searching: '正在搜索',
      replaying: '正在重放调度',
    },
    building: '正在构建服务',
    counts: (schedules, queued) => `已执行 ${schedules} 个调度，还有 ${queued} 个在排队`,
    serialRuns: (runs) => `第 ${runs} 次`,
    restarts: (restarts) => `副本已重启 ${restarts} 次`,
    interrupted: '正在停止服务和数据库。',
    waiting: (step) => `重放已在第 ${step} 步之前暂停。`,
    replica: (name, pid) => `${name} 所在副本启动时的进程号是 ${pid}。`,
    pressEnter: '请连接调试器并设置断点，然后按回车键继续。',
    page: (path) => `网页版报告：${path}`,
    play: '运行 npx lockstep play 之后，即可打开课程链接。',
    example: {
      written: (directory) =>
        `已在 ${directory} 中生成一个带有缺陷的 Java 服务。运行它需要 JDK 25 或更高版本，并且本机装有 MySQL 或 MariaDB。`,
      driver: (path) => `它的 JDBC 驱动复制自 ${path}。`,
      noDriver: (folder) =>
        `它还需要 JDBC 驱动，但本机上没有找到。请把 MySQL Connector/J 或 MariaDB Connector/J 的 jar 包放入 ${folder}。\n` +
        `可以从 ${driverUrl} 下载 Platform Independent 压缩包并解压。\n` +
        '在 Debian 和 Ubuntu 上，apt-get install libmariadb-java 会安装 /usr/share/java/mariadb-java-client.jar。',
      search: '先找出它的竞态：',
      repair: (path, line) => `然后把 ${path} 的第 ${line} 行改为：`,
      again: '再次搜索，就不会发现问题了。',
    },
    design: {
      unknown: (name) => `没有名为 ${name} 的方案。可选的方案有：`,
      written: (path, usesRedis) =>
        `方案的代码在 ${path} 中。运行它需要 JDK 25 或更高版本，并且本机装有 MySQL 或 MariaDB${usesRedis ? '，以及 Redis' : ''}。`,
      project: (pom) =>
        `这是一个 Spring Boot 项目，可以用 IDE 打开 ${pom}。首次搜索时，Maven 会下载依赖。\n` +
        '如果 Maven 无法访问仓库，请加上 --stand-ins 重新生成示例。',
      standIns:
        '这些文件用简化的替代实现代替了 Spring 和 Redis 客户端，因此方案的代码无法在 Spring 项目中编译。',
      noMaven: '没有找到 Maven。只要 PATH 中有 mvn，这条命令就会生成真正的 Spring Boot 项目。',
      search: (situation) => `先搜索“${situation}”这一场景：`,
      files: '同一目录下，每种场景各有一个配置文件：',
      situations: {
        nothing: '两个买家争抢最后一件商品',
        'double-click': '买家重复点击',
        payment: '买家余额不足',
        pause: '服务停顿超过所有键的过期时间',
        crash: '服务崩溃',
        partition: '连接中断',
        redis: 'Redis 重启并恢复到旧快照',
      },
      edit: (rules) => `判定规则在 ${rules} 中。修改方案后可以直接再次搜索，每次搜索都会重新编译。`,
    },
  },
}
