import type { RaceDifference } from '../../result.ts'
import { causeWords, statementWords } from './evidence-zh.ts'
import { queuesZh } from './queues.ts'
import { serviceZh } from './service.ts'
import { actorName } from '../../actor-name.ts'
import type { Words } from './words.ts'

const either = (values: readonly string[]): string =>
  values.map((value) => value || '（空）').join(' 或 ')

const serially = ({ order }: RaceDifference): string =>
  order ? `按最接近的串行顺序（${order.map(actorName).join(' → ') || '不发请求'}）执行` : '串行执行'

export const zh: Words = {
  tag: 'zh-CN',
  space: '',
  titles: {
    invariant: '发现违例：不变式不成立',
    'not-serial': '发现违例：结果与任何一种串行顺序都不同',
    'only-responses': '发现违例：只有响应与任何一种串行顺序都不同，数据没有差异',
    'failed-request': '发现违例：有请求只在并发时失败',
    'stopped-listener': '发现违例：有监听器停止了消费',
    'endless-requeue': '发现违例：有消息无限次重新入队',
    undecided: '无法判定',
    'nothing-found': '在以下范围内未发现问题',
    'not-repeated': '本次重放未发现问题',
  },
  headings: {
    afterwards: '执行结果',
    cause: '原因',
    steps: '执行步骤',
    doubts: '疑点',
    searched: '搜索范围',
    unseen: '未能观察到的部分',
  },
  leads: {
    nothingFound: (schedules) =>
      `共执行了 ${schedules} 个调度，结果均未出错。这一结论不适用于其他请求、数据或故障。`,
    notRepeated: '按记录的调度执行后，结果没有出错。其他调度仍可能出错，请重新搜索。',
    undecided: '没有确认任何违例，但下列疑点可能掩盖了问题。',
    stuck: '下面的调度未能执行完毕。',
    origin: ({ schedule, preemptions, fault, replays, replaysFailed }, isReplay) =>
      `${isReplay ? '记录的调度' : `第 ${schedule} 个调度`}包含 ${preemptions} 次抢占，` +
      `${fault === undefined ? '没有注入故障' : `并注入了 ${fault} 故障`}。` +
      (replays === 0 ? '' : `重放 ${replays} 次，其中 ${replaysFailed} 次再次出错。`),
  },
  causes: {
    ...causeWords,
    ...queuesZh,
    failsSerially:
      '即使各请求串行执行，不变式也不成立，可见问题与竞态无关：要么服务本身就有错，要么不变式或初始数据有误。',
    readBeforeWrite: ({ reader, writer, name, written }) =>
      `${reader} 在 ${writer} 写入之前读取了 ${name}，读到旧值后又写入了 ${written}。`,
    readBeforeCommit: ({ reader, writer, name, written }) =>
      `${writer} 已写入 ${name} 但尚未提交时，${reader} 读取了它，随后又写入了 ${written}。`,
    unlockBeforeCommit: (actor, key) => `${actor} 在提交事务之前就释放了锁 ${key}。`,
    expired: (actor, keys) => `${actor} 尚未执行完毕，${keys} 就过期了。`,
    paused: (actor, ms) => `${actor} 在执行途中停顿了 ${ms} 毫秒。`,
    deletedLock: (actor, holder, key) => `${holder} 获得锁 ${key} 之后，${actor} 把它删除了。`,
    lostReply: (actor, step) => `服务器收到了 ${actor} 在第 ${step} 步发出的语句，但响应丢失了。`,
    disconnect: (actor, step) => `${actor} 的连接在第 ${step} 步断开，该语句没有到达服务器。`,
    crash: (actor, written) =>
      written === undefined
        ? `${actor} 在执行途中崩溃了。`
        : `${actor} 对 ${written} 的写入生效之后，进程崩溃了。`,
    retry: (actor) => `客户端重复发送了请求 ${actor}。`,
    wroteTwice: (actor, written) => `随后，${actor} 对 ${written} 的写入又生效了一次。`,
  },
  steps: {
    ...statementWords,
    ...queuesZh,
    start: '请求到达',
    crash: '进程崩溃',
    restart: '进程重启',
    retry: '客户端重发请求',
    worker: '后台任务',
    noResponse: '没有响应',
    closed: '没有响应',
    disconnected: '语句到达前连接断开',
    expire: (keys) => `键过期：${keys}`,
    pause: (ms) => `进程停顿 ${ms} 毫秒`,
    rows: (count) => `${count} 行`,
    changed: (count) => `影响 ${count} 行`,
    lost: (reply) => (reply === undefined ? '响应丢失' : `${reply}，但响应丢失`),
    waited: (step, reply) => `阻塞到第 ${step} 步之后：${reply}`,
    folded: (count) => `${count} 条无冲突的语句`,
  },
  legend: { marked: '关键步骤', transaction: '事务', wait: '在服务器中阻塞' },
  invariantFails: (invariant) => `以下条件不成立：${invariant}`,
  differences: {
    count: (one) =>
      `表 ${one.name} 有 ${one.found} 行，而${serially(one)}后应有 ${either(one.serial)} 行。`,
    rows: (one) =>
      `表 ${one.name} 中${one.row ? ` ${one.row} 这一行` : '有一行'}是 ${either([one.found])}，而${serially(one)}后是 ${either(one.serial)}。`,
    duplicate: ({ name, peer = name, found }) =>
      `自动生成的值 ${found} ${name === peer ? `在 ${name} 中重复出现` : `同时出现在 ${name} 和 ${peer} 中`}，而串行执行会生成不同的值。`,
    mismatch: ({ name, peer = name, found }) =>
      `${name} 中自动生成的值是 ${found}，与 ${peer} 不一致，而串行执行时两者相同。`,
    key: (one) =>
      `键 ${one.name} 的值是 ${either([one.found])}，而${serially(one)}后是 ${either(one.serial)}。`,
    ttl: ({ name }) => `键 ${name} 没有 TTL，永远不会过期，而串行执行后它是有 TTL 的。`,
    response: (one) =>
      `${one.name} 的响应是 ${one.found}，而${serially(one)}时是 ${either(one.serial)}。`,
    after: (one) =>
      `调度结束后，${one.name} 的响应是 ${one.found}，而${serially(one)}后是 ${either(one.serial)}。`,
  },
  decisive: (actor, step, text) => `${actor} 的第 ${step} 步：${text}`,
  sourceGaps: {
    'no-jvm': '报告中没有源码行，因为这需要服务运行在 Linux 上，并且是允许 jcmd 连接的 JVM。',
    'not-sought': '调度未能结束、队列出错、使用了 --wait-at 或没有语句冲突时，不会查找源码行。',
    'no-dump':
      '缺少源码行，因为找不到 JDK 的 jcmd，或者它执行失败或超时。如果当时机器繁忙，请重放该调度。',
    'not-reached':
      '缺少源码行，因为查找源码行的重放没有执行到这些步骤，可能是发生了超时。可以重放该调度再试一次。',
    'no-thread':
      '有些语句找不到唯一一个等待它的线程，因此缺少源码行，异步调用或驱动超时时就会如此。',
  },
  noSingleOrder:
    '每一行、每个键和每个响应单独来看都符合某种串行顺序，但没有一种顺序能同时符合全部。',
  mayBeRefusal: '如果某个状态码为 200 的响应其实表示拒绝，请在 "refusal" 中说明。',
  mayBeLog: '如果某张表或某个键只用来记录尝试，请把它列入 "ignore"。',
  failed: {
    response: (request, response) => `${request} 的响应是 ${response}`,
    error: (step, text) => `第 ${step} 步出错，且服务没有重试：${text}`,
    advice: (tolerance) => `如果客户端能够处理这种失败，可以用 "tolerate": [${tolerance}] 接受它。`,
  },
  lessons: {
    'shop-oversold': '相关课程：两个请求读到同一个值，又都据此写入',
    'shop-unlock-before-commit': '相关课程：先提交事务，再释放锁',
    'lock-pause': '相关课程：停顿超过 TTL，锁已过期',
    'lock-wrong-release': '相关课程：DEL 误删了别人的锁',
    'tx-confirm-twice': '相关课程：可能重复到达的操作必须幂等',
    'framework-transactional': '相关课程：相关的写操作应放在同一个事务中',
  },
  doubts: {
    'process-state': (detail) =>
      `重置数据后，相同请求的执行过程发生了变化，说明服务在进程内保存了状态：${detail}。请把 "restart" 设为 true，或在 "keep" 中列出不应重置的表和键。`,
    'unseen-traffic': (detail) =>
      `服务绕过代理连接了 ${detail}。请让服务使用传给它的地址${/:\d+$/.test(detail) ? '；如果该服务器与测试无关，请把端口列入 "otherPorts"' : ''}。`,
    'setup-refused': (detail) =>
      `有一个准备请求被拒绝，后续请求可能缺少所需的数据：${detail}。请修正该请求；如果这个响应表示成功，请修正 "refusal"。`,
    'server-isolation': (detail) =>
      `指定的服务器设置了 ${detail}，可能掩盖 MySQL 默认配置下会出现的竞态。请修改该设置，或删除 "mysql"；如果生产环境也是如此，请在 "mysql" 的 URL 中加上 ?${detail}。`,
    'unreadable-traffic': (detail) =>
      `代理无法解析某个连接的数据，已将其断开：${detail}。请在驱动中关闭 TLS 和压缩。`,
    'unordered-messages': (detail) =>
      `搜索无法控制服务对 RabbitMQ 的这种用法：${detail}。如有可能，请在搜索时关闭它。声明和绑定应在服务启动时完成，或由 "setup" 中的请求完成。手册中的消息队列指南列出了支持的用法。`,
    'delayed-message': (detail) =>
      `${detail} 中有一条消息在等待过期，过期之后的处理没有得到测试。请在 "faults" 中添加 "expire"，或把该队列列入 "ignore"。`,
    'prefetched-message': (detail) =>
      `${detail} 的消费者可能同时处理多条消息，批量监听器和线程池就是如此。各调度每次只向它投递一条，因此没有尝试这些消息之间的竞态。搜索能覆盖的是确认一条消息之后才处理下一条的消费者，例如独占一个信道且预取（prefetch）为 1 的消费者。`,
    'expiring-message': (detail) =>
      `${detail} 中的消息可能在监听器收到之前就过期，而任何串行顺序都无法说明此时怎样才算正确。请编写 "invariant"，或把该队列列入 "ignore"。`,
    'broker-policy': (detail) =>
      `已在运行的消息代理可能通过策略（policy）让 ${detail} 中的消息过期或成为死信，而搜索看不到策略。请用队列参数声明 TTL 和死信交换机，或把该队列列入 "ignore"。`,
    'no-statements': (detail) =>
      `${detail} 没有通过代理发出任何语句。请检查它的路径和请求体，并确认服务使用了传给它的地址。`,
    'never-succeeds': (detail) =>
      `有一个请求在任何串行顺序下都没有成功：${detail}。请检查它的路径、请求体、"setup" 和初始数据。`,
    'no-effect': (detail) =>
      `有一个请求在任何串行顺序下都没有修改数据：${detail}。如果该响应表示拒绝，请修正请求或初始数据，并在 "refusal" 中说明拒绝的特征。`,
    'unordered-write': (detail) =>
      `有一条语句在调度之外修改了数据：${detail}。如果它是延迟执行的任务，请调大 "settleMs"；如果是定时任务，请关闭定时器，改用请求来触发；如果与测试无关，请把相应的表或键列入 "ignore"，租约则列入 "keep"。`,
    'shared-connection': (detail) =>
      `同一进程内的请求或后台任务共用一个连接，拦住一个就会同时拦住另一个：${detail}。如果文件中有 "replicas"，请删除或调大它；否则请关闭该后台任务，改用请求来触发。`,
    'left-plan': (detail) =>
      `服务发出的语句与之前不同，有 ${detail} 个调度未能按计划执行。请关闭服务中的随机选择和本地缓存，或把 "restart" 设为 true。`,
    'client-timeout': (detail) =>
      `${detail} 在搜索暂扣它的一条语句期间失败了，很可能是驱动程序超时。请在搜索时调大该超时时间，或换一台负载较低的机器。`,
    stuck: (detail) =>
      `${detail} 一直没有结束。请检查是否存在死锁、始终未释放的锁或始终未确认的消息；如果只是服务较慢，请调大 "requestTimeoutMs"。`,
    'invariant-unknown': (detail) =>
      `不变式的结果是 NULL 或空集：${detail}。请改写它，使其在表为空时也返回真或假，例如使用 coalesce。`,
    'not-replayed': (detail) =>
      `第 ${detail} 个调度出错过，但重放时很少复现，说明它依赖定时器或随机数等不受调度控制的因素。请查看它的步骤，并重新搜索。`,
    procedure: (detail) =>
      `存储过程、存储函数、触发器或一次查询中的多条语句只算一步，它们之间的竞态没有得到测试：${detail}。请把这些语句分开发送后再测试。`,
    uncompared: (detail) =>
      `请求会更新 ${detail}，但它的值每次执行都不同，即使发生丢失更新也看不出来。请用 "invariant" 检查它，或把它列入 "ignore"。`,
    'unclear-key': (detail) =>
      `某个调度结束后，键 ${detail} 与任何串行顺序的结果都不同。如果它只用于统计尝试次数、生成 ID 或缓存，则没有问题，请把它列入 "ignore"；否则这就是一个缺陷。`,
    'unclear-outbox': (detail) =>
      `某个调度使 ${detail} 中的一行与所有串行顺序都不同。定时任务会轮询这张表，因此差异可能只是任务自己的记录，例如尝试次数。如果是这样，请在 "ignore" 中列出该列，或编写 "invariant"。`,
    'unclear-response': (detail) =>
      `这个响应只在并发时出现，又不是抢锁或条件更新失败造成的：${detail}。请查看服务的日志中有无异常，或是否读到了写到一半的数据；如果这是有意的拒绝，请把它的错误码（如 500）列入 "tolerate"。`,
    'pending-work': (detail) =>
      `请求留下了需要定时任务处理的数据，但任务没有及时处理，这部分代码未经测试：${detail}。请在搜索时缩短任务的周期或延迟，或把 "settleMs" 调到更大，或改用请求调用该任务。如果无关紧要，请在 "ignore" 中列出它的表或键。`,
    'invariant-unreached': (detail) =>
      `没有任何一次运行写过不变式读取的表，因此它不可能失败：${detail}。如果这些表由定时任务写入，请在搜索时缩短其周期，或改用请求调用它；否则请检查请求和不变式。`,
    'nothing-to-order': (detail) =>
      `只有 ${detail} 这一个请求，而且没有故障为它带来其他调度。请再添加一个请求，或在 "faults" 中添加故障。`,
    'time-limit': (detail) =>
      `时间已用完，${detail === '0' ? '最后一轮串行执行尚未完成' : `至少还有 ${detail} 个调度没有执行`}。请调大 "timeLimitMs"，或调小 "bound"。`,
  },
  replayLeftPlan: '服务发出的语句已与记录的调度不同。如果修改过服务，请重新搜索。',
  coverage: {
    bounds: (requests, { replicas, bound }) =>
      `${requests} 个请求，${replicas} 个副本。每个调度中的抢占和故障合计不超过 ${bound} 次。`,
    counts: ({ schedules, serialRuns, searchMs }) =>
      `用 ${(searchMs / 1000).toFixed(1)} 秒执行了 ${schedules} 个调度，另有 ${serialRuns} 次串行执行。`,
    stopped: '发现第一个违例后，搜索即告停止。',
    wentOn: '发现这一问题后搜索仍继续进行，没有确认任何数据错误。',
    refusal: (text) => `这个响应只在并发时出现，已按拒绝处理：${text}`,
    invariant: (invariant) => `不变式：${invariant}`,
    compared: '没有给出不变式，因此每个调度的结果都与各种串行顺序的结果作了比较。',
    noFaults: '没有注入故障。可以在文件的 "faults" 中添加。',
    applied: (fault, schedules) => `${fault} 故障在 ${schedules} 个调度中生效。`,
    neverApplied: (fault) => `${fault} 故障从未生效，因此没有得到测试。`,
    expireMs: (ms) => `键和有监听器的消息，只有在 TTL 不超过 ${ms} 毫秒时才会过期。`,
    pauseMs: (ms) => `每次停顿持续 ${ms} 毫秒；如果有其他请求在等待，最多再延长同样的时间。`,
    error: (text) => `在没有注入故障的情况下，有请求因服务器的这个错误而失败：${text}`,
    repaired: (schedules) => `有 ${schedules} 个调度一度留下错误的数据，后来由后台任务或重启修复。`,
    servers: (versions) => `服务器：${versions.join('、')}。`,
    replay: '重放这个调度：',
  },
  service: serviceZh,
  unseen: {
    always: '两条语句之间发生在内存中的竞态，以及对没有代理的服务器的调用。',
    late: (settleMs) => `响应返回 ${settleMs} 毫秒之后才开始的任务。`,
    otherPeers: '绕过代理的连接：当前操作系统不提供这项信息。',
    background: (shape) => `这条后台语句的执行顺序：${shape}`,
    uncompared: (names) => `每次执行都会变化、因而没有比较的内容：${names.join('、')}。`,
    timesAndTtls:
      'TTL 的长短、时间戳的具体时刻、响应中自动生成的值，以及除重定向的 Location 之外的响应头。',
    beyondInvariant: '不变式没有检查到的行、键和响应。去掉不变式再搜索，就会全部比较。',
    excused: {
      cache: (name) => `${name} 是否已回填。它是缓存，只有值过时才算出错。`,
      expired: (name) => `${name} 在已经过期或可能过期之后的值。`,
      attempt: (name) => `失败或重复的尝试在 ${name} 中留下的内容，它会自行过期。`,
      heartbeat: (name) =>
        `${name} 的变化。它像租约一样只由定时器写入，因此既没有重置，也没有比较。`,
    },
    timeouts: (pauseMs) =>
      pauseMs === undefined
        ? '等待锁超时之后请求的行为。可以用 pause 故障来测试。'
        : `等待锁超过 ${pauseMs} 毫秒才超时之后，请求的行为。`,
    wrongRefusal: '本应成功却被拒绝的请求。要发现这类问题，需要给出不变式。',
  },
}
