import type { Sentences } from '@lockstep/sim'

/** What the lab reports, in Chinese. */
export const sentences: Sentences = {
  // Participants.
  generator: '发号器 {number}',
  database: '数据库',
  'lease-store': '租约存储',
  name: '{@node}',

  // Messages.
  id: 'ID {id}',
  ids: '{count} 个 ID',
  error: '错误',
  'lease-request': '申请租约',
  'none-free': '没有空闲机器号',
  release: '归还',
  renew: '续约',
  'segment-request': '取号段',
  'read-bound': '读取上界',
  bound: '上界 {bound}',
  'raise-bound': '上界={bound}',
  untrusted: '计数器未校验',

  // Pictures.
  unused: '未使用',
  timestamp: '时间戳',
  turn: '轮次',
  'worker-id': '机器号',
  sequence: '序列号',
  random: '随机数',
  version: '版本',
  'counter-and-random': '计数器与随机数',
  variant: '变体',
  'made-at': '生成时本机时钟为 {clock} ms',
  clock: '本机时钟',
  mark: '高水位',
  worker: '机器号 {worker}',
  lease: '机器号 {worker}：{@node}',
  'double-buffer': '双 Buffer',
  'current-segment': '当前号段',
  'next-segment': '备用号段',
  'no-segment': '空',
  left: '剩余 {count} 个',
  issued: '已发出的 ID',
  counter: '计数器',
  granted: '已分配的号段',
  bounds: '上界',
  'last-insert': '上次插入写入的索引页',
  pages: '{written} / {pages}',

  // Events.
  'became-worker': '{@node} 得到机器号 {workerId}',
  'lost-worker': '{@node} 放弃机器号 {workerId}',
  'leased-out': '机器号 {workerId} 租给了 {@holder}',
  loaded: '{@node} 加载了一个号段',
  evicted: '{@node} 内存已满，淘汰了一个键',
  'wrote-pages': '{@node} 插入 {keys} 个 v{version} UUID，写了 {leaves} 个索引页中的 {touched} 个',
  'waited-for-clock': '{@node} 等到时钟追了上来',
  'waited-for-mark': '{@node} 等到高水位保存完成',
  'refused-behind': '{@node} 的时钟落后，拒绝了请求',
  'refused-exhausted': '没有空闲的机器号，{@node} 拒绝了请求',
  'refused-unavailable': '依赖的服务没有响应，{@node} 拒绝了请求',
  'refused-expired': '{@node} 的租约已过期，拒绝了请求',
  'refused-risky': '服务器的配置可能丢失写入，{@node} 拒绝了请求',

  // Verdicts.
  unique: '全局唯一：共 {count} 个 ID',
  ordered: '单调递增：共 {count} 个 ID',
  unordered: '不满足递增：{@node} 先发出 {before}，后发出 {id}',
  'both-issued': 'ID 重复：{@nodes} 都发出了 {id}。{count} 个 ID 中有 {duplicates} 个重复',
  'issued-twice': 'ID 重复：{@node} 两次发出 {id}。{count} 个 ID 中有 {duplicates} 个重复',
  'issued-after-restart':
    'ID 重复：{@node} 重启后再次发出 {id}。{count} 个 ID 中有 {duplicates} 个重复',
  'unread-ids': '无法判定：{count} 个 ID 缺少位布局或机器号',
  'too-many-pages': '写入的页太多：插入 {count} 个 v7 UUID 写了 {touched} 页',
  'page-cost': 'v{version} 为 {pages} 页',
  'page-costs': '每次插入平均写入的索引页：{costs}',
}
