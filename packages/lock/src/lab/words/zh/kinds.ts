import type { kinds as english } from '../en/kinds.ts'

const verdict = { text: '把这次运行与另外三种锁对比。它们的工作相同，页面会统计消息数和等待时间。' }

/** The same words in Chinese. */
export const kinds: typeof english = {
  'lock-kinds-zookeeper': {
    title: '四种锁：ZooKeeper',
    summary: '程序持有锁时，领导者崩溃。',
    steps: {
      lock: { text: '{n1} 得到[锁|lock]（lock）。多数服务器的磁盘上都有它的节点。' },
      crash: { text: '领导者 {server} 崩溃。选出新的领导者之前，没有谁能得到锁。' },
      next: {
        text: '新的领导者知道 {n1} 的节点，所以 {n2} 排在 {n1} 之后。它的[隔离令牌|fencing token]（fencing token）来自更晚的纪元。',
      },
      verdict,
    },
  },
  'lock-kinds-raft': {
    title: '四种锁：Raft',
    summary: 'etcd 的锁是带租约的键。领导者崩溃后，锁仍然存在。',
    steps: {
      lock: {
        text: '{n1} 的键最早创建，所以它得到[锁|lock]（lock）。和 etcd 一样，键随租约（lease）结束。',
      },
      crash: { text: '领导者 {server} 崩溃。其他服务器的日志里有这个键和它的租约。' },
      next: {
        text: '{n1} 删除了自己的键，{n2} 得到锁。创建键时的修订号就是它的[隔离令牌|fencing token]（fencing token）。',
      },
      verdict,
    },
  },
  'lock-kinds-redlock': {
    title: '四种锁：Redlock',
    summary: '三台独立的服务器中有一台崩溃，不需要选举。',
    steps: {
      lock: { text: '{n1} 得到 [Redlock] 全部三台服务器的选票。' },
      crash: { text: '{server} 崩溃。另外两票仍是多数。' },
      next: { text: '{n2} 等到了 {n1} 释放。服务器之间从不通信，所以安全性依赖它们的时钟。' },
      verdict,
    },
  },
  'lock-kinds-replica': {
    title: '四种锁：带副本的 Redis',
    summary: '开销最小的一种，把锁给出了两次。',
    steps: {
      lock: {
        text: '{n1} 只请求一次就得到[锁|lock]（lock）。发给[副本|replica]（replica）的数据还在路上。',
      },
      crash: { text: '{server} 崩溃，一台使用副本数据的服务器接替它。' },
      next: { text: '{n2} 立刻得到锁，而 {n1} 仍然持有它。' },
      verdict,
    },
  },
}
