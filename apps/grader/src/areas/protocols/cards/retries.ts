import type { ChallengeCard } from '../../../card.ts'
import { nodeCode, protocolDefaults, runLimits } from './node-code.ts'

export const atMostOnce: ChallengeCard = {
  ...protocolDefaults,
  id: 'at-most-once',
  lessons: ['raft-leader-crash', 'tx-confirm-twice'],
  goals: [
    { id: 'once', is: 'safety' },
    { id: 'answers', is: 'progress' },
  ],
  starter: nodeCode(`
  const count = self.durable('count', 0)

  self.on('Increment', async ({ client, seq }: { client: string; seq: number }) => {
    count.set(count.value + 1)
    return count.value
  })`),
  solution: nodeCode(`
  type Last = Record<string, { seq: number; count: number }>
  const state = self.durable('state', { count: 0, last: {} as Last })

  self.on('Increment', async ({ client, seq }: { client: string; seq: number }) => {
    const { count, last } = state.value
    if (seq > (last[client]?.seq ?? 0)) {
      state.set({ count: count + 1, last: { ...last, [client]: { seq, count: count + 1 } } })
    }
    const answer = state.value.last[client].count
    await self.sync()
    return answer
  })`),
  words: {
    en: {
      title: 'At-most-once RPC',
      summary: 'Execute a request once, however often the client retries.',
      task: [
        'One server keeps a counter. `Increment` adds 1 and returns the new count.',
        'A client repeats its request until it gets a reply, and only then sends the next one, with a higher `seq`. Messages get lost, duplicated and delayed, and the server crashes.',
        'There may be hundreds of clients, with any names, and `seq` is a positive 32-bit integer. Once the faults end, every request must be answered within 4 s. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        once: 'Every request counts exactly once, and no two get the same count',
        answers: 'Every request is answered once the faults end',
      },
      comment: ['This function runs at every start of the server.'],
      hints: [
        'Remember each client’s last request and its answer.',
        'A crash can fall between any two writes, and loses what is not synced.',
        'A retry can arrive while the first attempt still waits for the disk, or after the client’s next request.',
      ],
      explanation:
        'The server keeps each client’s last `seq` with its answer, in the same durable value as the counter, so a crash keeps both or neither. Every reply waits for the sync, also that to a duplicate. Raft’s client sessions work the same way.',
    },
    zh: {
      title: '至多一次的 RPC',
      summary: '无论客户端重试多少次，请求都只执行一次。',
      task: [
        '一台服务器维护一个计数器。`Increment` 把它加 1，并返回新的计数。',
        '客户端不断重发请求，直到收到响应，然后才用更大的 `seq` 发下一个请求。消息会丢失、重复和延迟，服务器会崩溃。',
        '客户端可能有几百个，名字是任意的，`seq` 是 32 位正整数。故障结束后，每个请求必须在 4 秒内得到响应。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: {
        once: '每个请求恰好计数一次，不同的请求不会得到相同的计数',
        answers: '故障结束后每个请求都得到响应',
      },
      comment: ['服务器每次启动都会执行这个函数。'],
      hints: [
        '记住每个客户端的上一个请求和它的结果。',
        '崩溃可能发生在任意两次写入之间，没有刷盘的内容都会丢失。',
        '重试可能在第一次请求还在等磁盘时到达，也可能在该客户端的下一个请求之后到达。',
      ],
      explanation:
        '服务器把每个客户端最近的 `seq` 和结果与计数器放在同一个持久值里，这样崩溃后两者要么都在，要么都不在。每个响应都要等刷盘，对重复请求的响应也不例外。Raft 的客户端会话也是这样做的。',
    },
  },
}

export const uniqueIds: ChallengeCard = {
  ...protocolDefaults,
  id: 'unique-ids',
  lessons: ['ids-leaf-segments', 'ids-segment-before-sync'],
  goals: [
    { id: 'unique', is: 'safety' },
    { id: 'available', is: 'progress' },
  ],
  starter: nodeCode(`
  let issued = 0

  self.on('Next', async () => {
    return issued++
  })`),
  solution: nodeCode(`
  const issued = self.durable('issued', 0)

  self.on('Next', async () => {
    const number = issued.value
    issued.set(number + 1)
    await self.sync()
    return number * self.nodes.length + self.nodes.indexOf(self.id)
  })`),
  words: {
    en: {
      title: 'Unique ids without coordination',
      summary: 'Issue small ids on nodes that crash and cannot reach each other.',
      task: [
        'Up to five nodes answer `Next` with an id: a whole number from 0 to 99,999. A run needs about a thousand at most, and gaps are fine.',
        'Nodes crash, and each must keep answering while it is cut off from the others.',
        'A node starts up to eight times, and hundreds of requests may come at once. A node that is cut off must answer within 1 s. Once the faults end, every request must be answered within 4 s. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        unique: 'No id is issued twice',
        available: 'A node answers during a partition',
      },
      comment: ['This function runs at every start of each node.'],
      hints: [
        'Give each node its own share of the numbers. `self.nodes` is the same list everywhere.',
        'What does the disk hold if the node crashes right after its reply?',
        'Other requests run while one waits at an `await`.',
      ],
      explanation:
        'Each node takes every n-th number, and syncs its counter before it replies. It reads the number before the `await`, because other requests move the counter meanwhile. Reserving a block with one sync is faster, and is how Leaf’s segments work.',
    },
    zh: {
      title: '无需协调的唯一 ID',
      summary: '在会崩溃、会互相失联的节点上发放较小的 ID。',
      task: [
        '最多五个节点用一个 ID 响应 `Next`：0 到 99,999 之间的整数。一次运行最多需要一千个左右，允许有空洞。',
        '节点会崩溃；与其他节点失联时，每个节点仍必须继续响应。',
        '一个节点最多启动八次，可能同时到来几百个请求。与其他节点失联的节点必须在 1 秒内响应。故障结束后，每个请求必须在 4 秒内得到响应。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: { unique: '没有 ID 被发出两次', available: '网络分区期间节点仍然响应' },
      comment: ['每个节点每次启动都会执行这个函数。'],
      hints: [
        '给每个节点分配它自己的那部分数字。`self.nodes` 在各节点上是同一个列表。',
        '如果节点刚响应完就崩溃，磁盘上有什么？',
        '一个请求在 `await` 处等待时，其他请求会继续执行。',
      ],
      explanation:
        '每个节点每隔 n 个数取一个，并在响应之前把计数器刷盘。数字要在 `await` 之前读出，因为等待期间其他请求会改动计数器。用一次刷盘预留一整段会更快，Leaf 的号段模式就是这样做的。',
    },
  },
}
