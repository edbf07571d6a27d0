import type { Phrases } from '@lockstep/sim'

/** The legend, and what stands in the ring and the inspector. */
const pictures: Phrases = [
  ['Unique IDs', '全局唯一 ID'],
  ['worker', '机器号'],
  ['worker {#n}', '机器号 {n}'],
  ['no id', '无机器号'],
  ['lease store', '租约存储'],
  ['database', '数据库'],
  ['counter', '计数器'],
  ['segment', '号段'],
  ['{#n} leased', '已租出 {n} 个'],
  ['{#n} left', '剩余 {n} 个'],
  ['{#n} request', '{n} 次请求'],
  ['{#n} requests', '{n} 次请求'],
  ['{#n} pages', '{n} 页'],
  ['bound {#n}', '上界 {n}'],
  ['next {#n}', '下一个 {n}'],
  ['at {#n}', '当前值 {n}'],
  ['index pages', '索引页'],
  ['generator with a worker ID, which gives its colour', '拥有机器号的发号器，颜色表示机器号'],
  ['generator without a worker ID', '没有机器号的发号器'],
  ['lease store for worker IDs', '机器号的租约存储'],
  ['database or Redis', '数据库或 Redis'],
  ['request of a client, or its response', '客户端的请求或响应'],
  ['lease of a worker ID', '机器号租约'],
  ['lease renewal, high-water mark or upper bound', '续约、高水位或上界'],
  ['database request or its response', '数据库请求或响应'],
]

/** Rules that are broken on purpose. */
const flaws: Phrases = [
  [
    'Does not remember the last tick. When the sequence runs out, the same tick starts again.',
    '不记得上一个时间单位。序号用完时，同一个时间单位重新开始。',
  ],
  [
    'Follows a clock that goes back, and starts the sequence again.',
    '跟着回拨的时钟走，并让序号重新开始。',
  ],
  [
    'Goes on counting when the sequence runs out, and changes the bits of the worker id.',
    '序号用完后继续往上数，改变了机器号的位。',
  ],
  [
    'Resets the sequence before it refuses a clock that is behind, like the first Snowflake.',
    '在拒绝落后的时钟之前就重置序号，就像最初的 Snowflake。',
  ],
  [
    'Takes the next turn even if its value was already used for this tick.',
    '即使下一个轮次在这个时间已经用过，也照样使用。',
  ],
  [
    'Borrows ids from the future without a limit, so that their times are wrong.',
    '无限制地借用未来的 id，所以其中的时间是错的。',
  ],
  [
    'Starts at the time of the clock and ignores the mark from before the restart.',
    '从时钟的时间开始，忽略重启前的高水位。',
  ],
  [
    'Gives ids above the mark while a later mark is still being saved.',
    '新高水位还在保存时，就给出超过高水位的 id。',
  ],
  [
    'Goes on making ids when its worker id may belong to another generator.',
    '机器号可能已属于别的生成器时，仍继续生成 id。',
  ],
  [
    'Gives one id after the end of a segment, which belongs to another generator.',
    '在号段结束后多给一个 id，而它属于别的生成器。',
  ],
  [
    'Keeps the current segment as the next one, and uses it a second time.',
    '把当前号段留作下一个号段，又用了一遍。',
  ],
  [
    'Counts a lease from the arrival of the answer, although the lender counts from its sending.',
    '从收到回答时开始计算租约，而租约存储从发送时开始计算。',
  ],
  [
    'Goes on although the lender says that the id belongs to another holder.',
    '租约存储说机器号已属于别的持有者，却仍继续使用。',
  ],
  [
    'The lender does not check which worker ids are taken, so several nodes get the same one.',
    '租约存储不检查哪些机器号已被占用，所以几个节点得到同一个。',
  ],
  [
    'When the lender restarts, it forgets which worker ids are taken.',
    '租约存储重启后，忘记哪些机器号已被占用。',
  ],
  [
    'After Redis may have lost numbers, the counter ignores the floor and starts at 1 again.',
    'Redis 可能丢失号码后，计数器忽略上界，又从 1 开始。',
  ],
  [
    'The database gives a segment before its disk has saved it. After a crash it gives the same segment again.',
    '数据库在磁盘保存之前就给出号段。崩溃后，它再次给出同一个号段。',
  ],
  [
    'Leases worker ids from a Redis that evicts any key when it is full. An evicted lease is granted again.',
    '向内存满时会淘汰任意键的 Redis 租用机器号。租约被淘汰后，同一个机器号会再次租出。',
  ],
  [
    'Writes with the asynchronous commit of the session. A crash takes a segment back that is already in use.',
    '写入时沿用会话的异步提交。数据库崩溃后，已在使用的号段被回滚。',
  ],
  [
    'Loads segments from a database that does not flush its log at a commit. A crash takes them back.',
    '从提交时不刷日志的数据库加载号段。数据库崩溃后，这些号段被回滚。',
  ],
  [
    'A repeated request sets up a counter again after Redis has evicted it, so its numbers come twice.',
    'Redis 淘汰计数器后，重复的请求又把它初始化了一次，于是号码重复。',
  ],
]

/** Why a client got no ids. */
const refusals: Phrases = [
  ['no answer', '没有回答'],
  [
    'the server could repeat ids: Redis evicts any key when it is full, because its maxmemory-policy is allkeys-random: set noeviction or a volatile policy, or accept the risk with checksServer: false',
    '服务器可能导致 id 重复：Redis 的 maxmemory-policy 为 allkeys-random，内存满时会淘汰任意键。请改用 noeviction 或 volatile 策略，或用 checksServer: false 接受风险',
  ],
  [
    'the server could repeat ids: with innodb_flush_log_at_trx_commit = 0, a crash can take back a write: set it to 1, or accept the risk with checksServer: false',
    '服务器可能导致 id 重复：innodb_flush_log_at_trx_commit = 0 时，崩溃可能丢失已提交的写入。请把它设为 1，或用 checksServer: false 接受风险',
  ],
  [
    'the clock is behind the last id: try again in {#ms} ms, or set clockBack to borrow or reserve',
    '时钟落后于上一个 id：请在 {ms} 毫秒后重试，或把 clockBack 设为 borrow 或 reserve',
  ],
  [
    'the clock is behind the last id: try again in {#ms} ms, correct the clock, or use another worker id if an earlier reading of the clock was wrong',
    '时钟落后于上一个 id：请在 {ms} 毫秒后重试，或校正时钟；如果是之前读错了时钟，请换一个机器号',
  ],
  [
    'the clock is behind the last id: try again in {#ms} ms',
    '时钟落后于上一个 id：请在 {ms} 毫秒后重试',
  ],
  [
    '{what} went back to {#at}, but this process has ids up to {#given}: it lost data or was set back: set it above every id that is in use',
    '{what} 退回到 {at}，但本进程已有直到 {given} 的 id：数据丢失或被改回，请把它设到所有在用的 id 之上',
  ],
  ["tag '{name}'", '标签“{name}”'],
  ["the floor of '{name}'", '“{name}”的上界'],
  ['the high-water mark was not saved within {#ms} ms', '高水位在 {ms} 毫秒内没有保存'],
  ['no answer came within {#ms} ms: it may be down', '{ms} 毫秒内没有回答：对方可能已停机'],
  ["Redis gave no ids of '{name}': {why}", 'Redis 没有给出“{name}”的 id：{why}'],
  [
    'worker id {#id} no longer belongs to this generator: lease a new one and open a generator with it',
    '机器号 {id} 不再属于这个生成器：请租用新的机器号，再用它打开生成器',
  ],
  [
    'all worker ids are in use: allow more workers, or wait until a lease expires',
    '所有机器号都在使用：请增加机器号，或等待租约到期',
  ],
  [
    'the high-water mark could not be saved: check the place where it is kept, then try again',
    '高水位无法保存：请检查保存它的地方，然后重试',
  ],
]

/** Operations of clients, and what they gave. */
const operations: Phrases = [
  ['next {#n} {kind} of {node}', '{node} 的 {n} 个 {kind}'],
  ['next {#n} {kind} of {node} → {ids}', '{node} 的 {n} 个 {kind} → {ids}'],
  ['insert {#n} UUIDs of version {#version} by {node}', '{node} 插入 {n} 个第 {version} 版 UUID'],
  [
    'insert {#n} UUIDs of version {#version} by {node} → {cost}',
    '{node} 插入 {n} 个第 {version} 版 UUID → {cost}',
  ],
  ['there is no node {node}', '没有节点 {node}'],
  ['there is no node {node}; ask one of: {nodes}', '没有节点 {node}；可以选 {nodes|、}'],
  [
    'expected: next COUNT snowflake|segment|counter NODE, or insert COUNT v4|v7 NODE, such as next 3 snowflake n1, with a count from {#least} to {#most}',
    '应为 next COUNT snowflake|segment|counter NODE 或 insert COUNT v4|v7 NODE，例如 next 3 snowflake n1；COUNT 为 {least} 到 {most}',
  ],
  ['{#n} of {#all} pages touched, {#share} % full', '写了 {all} 页中的 {n} 页，填满 {share}%'],
]

/** The Chinese of what the code of this lab says. */
export const phrases: Phrases = [...pictures, ...flaws, ...refusals, ...operations]
