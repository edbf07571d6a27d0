import type { Phrases } from '@lockstep/sim'
import { phrases as ofZab } from '../../../words/zh/phrases.ts'

/** The English texts of the lab in Simplified Chinese. */
export const phrases: Phrases = [
  ...ofZab,
  ['ZooKeeper', 'ZooKeeper'],
  ['a disk was lost', '有磁盘丢失了数据'],
  ['session {id} begins', '会话 {id} 开始'],
  ['session {id} moves', '会话 {id} 转移'],
  ['session {id} ends', '会话 {id} 结束'],
  ['refused', '已拒绝'],
  ['read {path}', '读取 {path}'],
  ['{op}, after an event', '{op}，此前收到事件'],
  ['{op} → exists already', '{op} → 已经存在'],
  ['{op} → has children', '{op} → 有子 znode'],
  ['alive PATH DATA, for an ephemeral znode', 'alive PATH DATA，创建临时 znode'],
  ["a path begins with '/'", '路径以“/”开头'],
  ['a path has at most {#n} bytes', '路径最多 {n} 个字节'],
  ['a path has at most {#n} names', '路径最多 {n} 层'],
  ['a path has no control characters, and no special ones', '路径不能有控制字符和特殊字符'],
  [
    "a path has a name between two '/', and does not end with one",
    '路径的两个“/”之间必须有名字，并且不以“/”结尾',
  ],
  ["no name in a path is '.' or '..'", '路径中的名字不能是“.”或“..”'],
  [
    'the session is over, and its ephemeral nodes are gone',
    '会话已经结束，它的临时 znode 也消失了',
  ],
  ['the session uses another connection now', '会话现在使用另一个连接'],
  ['the connection broke before the answer came', '连接在响应到来之前断开了'],
  ['the operation is too large, or not valid', '操作太大，或者无效'],
  [
    'A server tells its clients of a change only after the next one (ZooKeeper guide, watches).',
    '节点要等到下一次变化之后，才把这次变化告诉客户端（ZooKeeper 指南，监听）。',
  ],
  [
    'A server reads the newest state from its own memory, and asks nobody (ZOOKEEPER-1675).',
    '节点从自己的内存读取“最新”状态，没有询问其他节点（ZOOKEEPER-1675）。',
  ],
  [
    'A server keeps its answers, and does not notice that the node has changed (ZooKeeper guide, sequential consistency).',
    '节点缓存了自己的响应，没有发现 znode 已经改变（ZooKeeper 指南，顺序一致性）。',
  ],
  [
    'Heartbeats wait behind the writes at a busy leader, which then expires healthy sessions (ZooKeeper guide, sessions).',
    'Leader 繁忙时，心跳排在写请求之后，正常的会话因此过期（ZooKeeper 指南，会话）。',
  ],
  [
    'A busy server refuses requests and does not queue them, so a client can starve (ZooKeeper guide, timeliness).',
    '繁忙的节点直接拒绝请求而不排队，客户端可能一直得不到服务（ZooKeeper 指南，及时性）。',
  ],
  ['create {data} by {client}', 'create {data}（{client}）'],
  ['set {data} by {client}', 'set {data}（{client}）'],
  ['delete by {client}', 'delete（{client}）'],
  ['one history', '同一历史'],
  ['watch order', '监听顺序'],
]
