import type { Sentences } from '../words.ts'

/** What the kit reports in every lab, in Chinese. */
export const commonSentencesZh: Sentences = {
  // What happens to any participant.
  started: '{@node} 启动',
  'all-started': '{@nodes} 启动',
  restarted: '{@node} 重启',
  'asked-to-stop': '{@node} 收到停机请求',
  stopped: '{@node} 优雅停机',
  crashed: '{@node} 崩溃',
  'crashed-losing-one': '{@node} 崩溃，丢失 1 次未落盘的写入',
  'crashed-losing': '{@node} 崩溃，丢失 {count} 次未落盘的写入',
  paused: '{@node} 发生停顿',
  resumed: '{@node} 恢复运行',
  'clock-changed': '{@node} 的时钟被调整',
  'disk-lost': '{@node} 丢失了磁盘',
  'disk-returned': '{@node} 换回了自己的磁盘',
  'disk-foreign': '{@node} 换上了另一个集群的磁盘',
  'disk-copied': '{@node} 接管了 {@peer} 的数据',
  'disk-slow': '{@node} 的磁盘变慢',
  'disk-fast': '{@node} 的磁盘恢复原速',
  throttled: '{@node} 的处理变慢',
  unthrottled: '{@node} 的处理恢复原速',
  forged: '外来者冒充 {@peer} 向 {@node} 发送 {name}',
  violated: '{@node} 上的不变式被违反',

  // What begins a step, and what it sends.
  received: '{@node} 收到 {@peer} 发来的 {label}',
  answered: '{@node} 收到 {@peer} 发来的 {label}，回复 {answers}',
  sent: '{@node} 向 {@peers} 发送 {labels}',
  duplicated: '{@node} 发给 {@peer} 的消息被网络重复投递',
  lost: '{@node} 发给 {@peer} 的消息丢失',
  'lost-on-cut': '链路已断开，{@node} 发给 {@peer} 的消息丢失',
  'lost-to-crash': '接收方已宕机，{@node} 发给 {@peer} 的消息丢失',
  'timer-fired': '{@node} 的定时器到期',
  synced: '{@node} 的写入已落盘',
  'hung-up': '{@node} 发现与 {@peer} 的连接已断开',
  invoked: '{@node} 发起一个操作',
  succeeded: '{@node} 的操作成功',
  failed: '{@node} 的操作失败',
  'timed-out': '{@node} 不再等待，无法得知操作是否生效',
  'went-on': '{@node} 继续执行',

  // The network, and the phases of a run.
  isolated: '网络隔离了 {@node}',
  rejoined: '{@node} 的网络恢复',
  partitioned: '网络分区把 {@nodes} 与 {@others} 隔开',
  reconnected: '{@nodes} 与 {@others} 之间的网络恢复',
  'links-cut': '链路断开：{links}',
  'links-restored': '链路恢复：{links}',
  link: '{@node} → {@peer}',
  'link-slow': '从 {@node} 到 {@peer} 的消息开始延迟',
  'link-fast': '从 {@node} 到 {@peer} 的消息不再延迟',
  'link-lossy': '从 {@node} 到 {@peer} 的消息开始丢失',
  'link-reliable': '从 {@node} 到 {@peer} 的消息不再丢失',
  'run-begins': '运行开始',
  'run-heals': '所有故障结束，崩溃的参与者重启',
  'run-quiet': '已经没有故障，每个客户端都必须得到响应',
  'run-final': '最后由一个客户端读回全部数据',
  'run-ends': '运行结束',

  // The clients of every lab.
  'client-name': '客户端 {number}',
  'person-name': '你的客户端',
  'final-name': '最终读取方',

  // The verdicts on every run.
  'invariants-held': '不变式：在 {steps} 步中始终成立',
  live: '满足活性：故障恢复后，{all} 次最终读取中有 {reads} 次得到响应',
  'reads-failed': '不满足活性：故障恢复后，{all} 次最终读取中有 {reads} 次失败',
  unanswered: '不满足活性：故障恢复后，{@clients} 没有按时得到响应',
}
