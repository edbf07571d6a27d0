import type { Sentences } from '@lockstep/sim'
import { marks } from './marks.ts'

/** The Chinese of the lab's title, legend, names, flaws and library errors. */
export const translations: Sentences = {
  ...marks,
  'lab.idgen': '全局唯一 ID',
  'system.idgen': '分布式 ID',
  'note.idgen': '每个客户端只访问一个发号节点，不做故障转移。',
  'choice.own': '静态配置',
  'choice.leased': '租用',
  'choice.wait': '等待',
  'choice.throw': '抛出异常',
  'choice.borrow': '借用未来时间',
  'choice.reserve': '使用回拨位',
  'setting.nodes': '发号节点数',
  'setting.workerIds': '机器号来源',
  'setting.clockBack': '时钟回拨时',
  'setting.sequenceBits': '序列号位数',
  'setting.step': '号段长度',
  'setting.leaseTtlMs': '租约 TTL',
  'setting.load.segmentShare': '号段请求',
  'setting.load.counterShare': 'Redis 计数器请求',
  'setting.load.countMax': '单次请求最多取几个',
  'epoch.worker': '机器号',
  'shape.circle': '拥有机器号的发号器，颜色表示机器号',
  'shape.small-circle': '没有机器号的发号器',
  'shape.square': '机器号的租约存储',
  'shape.drum': '数据库或 Redis',
  'glyph.chevron': '客户端的请求或响应',
  'glyph.triangle': '机器号租约',
  'glyph.dot': '续约、高水位或上界',
  'glyph.square': '数据库请求或响应',

  'role.no id': '无机器号',
  'role.lease store': '租约存储',
  'role.database': '数据库',
  'role.counter': '计数器',
  'checker.index pages': '索引页',

  'flaw.no-last-timestamp': '不记得上一个时间单位。序号用完时，同一个时间单位重新开始。',
  'flaw.rollback-ignored': '跟着回拨的时钟走，并让序号重新开始。',
  'flaw.sequence-unbounded': '序号用完后继续往上数，改变了机器号的位。',
  'flaw.sequence-reset-early': '在拒绝落后的时钟之前就重置序号，就像最初的 Snowflake。',
  'flaw.turn-reused': '即使下一个轮次在这个时间已经用过，也照样使用。',
  'flaw.borrow-unbounded': '无限制地借用未来的 id，所以其中的时间是错的。',
  'flaw.mark-ignored': '从时钟的时间开始，忽略重启前的高水位。',
  'flaw.mark-not-awaited': '新高水位还在保存时，就给出超过高水位的 id。',
  'flaw.lease-not-fenced': '机器号可能已属于别的生成器时，仍继续生成 id。',
  'flaw.one-id-too-many': '在号段结束后多给一个 id，而它属于别的生成器。',
  'flaw.segment-used-twice': '把当前号段留作下一个号段，又用了一遍。',
  'flaw.lease-from-answer': '从收到回答时开始计算租约，而租约存储从发送时开始计算。',
  'flaw.lease-loss-ignored': '租约存储说机器号已属于别的持有者，却仍继续使用。',
  'flaw.worker-id-shared': '租约存储不检查哪些机器号已被占用，所以几个节点得到同一个。',
  'flaw.loans-forgotten': '租约存储重启后，忘记哪些机器号已被占用。',
  'flaw.redis-floor-unchecked': 'Redis 可能丢失号码后，计数器忽略上界，又从 1 开始。',
  'flaw.segment-before-sync': '数据库在磁盘保存之前就给出号段。崩溃后，它再次给出同一个号段。',
  'flaw.eviction-unchecked':
    '向内存满时会淘汰任意键的 Redis 租用机器号。租约被淘汰后，同一个机器号会再次租出。',
  'flaw.async-commit-inherited': '写入时沿用会话的异步提交。数据库崩溃后，已在使用的号段被回滚。',
  'flaw.unflushed-log-unchecked':
    '从提交时不刷日志的数据库加载号段。数据库崩溃后，这些号段被回滚。',
  'flaw.counter-set-twice': 'Redis 淘汰计数器后，重复的请求又把它初始化了一次，于是号码重复。',

  'error.clock-behind':
    '时钟落后于上一个 id：请在 {ms} 毫秒后重试。小幅回拨可以把 clockBack 设为 borrow 或 reserve；大幅回拨请校正时钟，如果是之前读错了时钟，请换一个机器号',
  'error.exhausted':
    '这个时间单位的 id 已用完：请在 {ms} 毫秒后重试，或改用会等待的 next()，或把 clockBack 设为 borrow',
  'error.no-worker': '所有机器号都在使用：请增加机器号，或等待租约到期',
  'error.worker-lost': '机器号 {id} 不再属于这个生成器：请租用新的机器号，再用它打开生成器',
  'error.lease-lost': '机器号的租约已失效：请租用新的机器号',
  'error.store-behind':
    '号段或计数器的上界退回到 {at}，但本进程已有直到 {given} 的 id：数据丢失或被改回，请把它设到所有在用的 id 之上',
  'error.late': '高水位、号段或租约的存储在 {ms} 毫秒内没有响应',
  'error.evicts':
    '服务器可能导致 id 重复：Redis 的 maxmemory-policy 为 allkeys-random，内存满时会淘汰任意键。请改用 noeviction 或 volatile 策略，或用 checksServer: false 接受风险',
  'error.unflushed':
    '服务器可能导致 id 重复：innodb_flush_log_at_trx_commit = 0 时，崩溃可能丢失已提交的写入。请把它设为 1，或用 checksServer: false 接受风险',
  'error.no-response': '{ms} 毫秒内没有回答：对方可能已停机',

  'error.not-saved': '高水位无法保存：请检查保存它的地方，然后重试',
  'error.not-loaded': '高水位无法加载：请检查保存它的地方，然后重试',
  'error.flapping': '一次调用期间 Redis 服务器切换了 {n} 次：请检查服务器',
}
