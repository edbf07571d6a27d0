import type { ChallengeCard } from '../../../card.ts'
import { nodeCode, protocolDefaults, runLimits } from './node-code.ts'

const broadcastStarter = nodeCode(`
  const delivered: string[] = []
  const deliver = (value: string) => {
    if (!delivered.includes(value)) delivered.push(value)
    self.show('delivered', delivered)
  }

  self.on('Broadcast', ({ value }: { value: string }) => deliver(value))
  self.on('Read', () => delivered)`)

export const reliableBroadcast: ChallengeCard = {
  ...protocolDefaults,
  id: 'reliable-broadcast',
  lessons: ['zab-broadcast'],
  goals: [
    { id: 'delivered', is: 'safety', by: ['delivery'] },
    { id: 'once', is: 'safety', by: ['integrity'] },
    { id: 'available', is: 'progress' },
    { id: 'budget', is: 'progress', by: ['budget'] },
  ],
  starter: broadcastStarter,
  solution: nodeCode(`
  const delivered = self.durable<string[]>('delivered', [])
  const deliver = (values: string[]) => {
    const fresh = values.filter((value) => !delivered.value.includes(value))
    if (fresh.length > 0) delivered.set([...delivered.value, ...fresh])
    return self.sync()
  }

  self.on('Broadcast', ({ value }: { value: string }) => deliver([value]))
  self.on('Read', () => delivered.value)
  self.on('Gossip', deliver)
  self.every(300, () => {
    for (const peer of self.peers) self.send(peer, 'Gossip', delivered.value)
  })`),
  words: {
    en: {
      title: 'Reliable broadcast',
      summary: 'Get every acknowledged value to every node.',
      task: [
        'A client sends `Broadcast` with a value to one of three nodes, until that node replies. `Read` returns the values that a node has delivered, in any order.',
        'Messages get lost, links are cut, and nodes crash and restart. Three seconds after the faults end, every node is read.',
        'The values are distinct strings of any kind, and hundreds may come at once. A node that is cut off must answer within 1 s. Once the faults end, every request must be answered within 4 s. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        delivered: 'Every node gets every acknowledged value',
        once: 'A value is delivered once, and only if it was broadcast',
        available: 'A node acknowledges during a partition',
        budget: 'A calm run of four seconds with 20 values needs at most 690 messages',
      },
      comment: ['This function runs at every start of each node.'],
      hints: [
        'A message that is sent once may never arrive.',
        'A crash also ends all retries. What must a node do when it restarts?',
        'Anti-entropy needs no acknowledgements: tell the others all that you know, about every 300 ms.',
      ],
      explanation:
        'A node syncs a value before it acknowledges it, and gossips its whole set periodically. Merging sets is idempotent, so lost and duplicated messages do no harm, and a restart needs no special code.',
    },
    zh: {
      title: '可靠广播',
      summary: '让每个已确认的值到达每个节点。',
      task: [
        '客户端向三个节点之一发送带有一个值的 `Broadcast`，直到该节点响应。`Read` 返回节点已交付的值，顺序不限。',
        '消息会丢失，链路会中断，节点会崩溃并重启。故障结束三秒后，会读取每个节点。',
        '各个值是互不相同的任意字符串，可能同时到来几百个。与其他节点失联的节点必须在 1 秒内响应。故障结束后，每个请求必须在 4 秒内得到响应。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: {
        delivered: '每个节点都得到每个已确认的值',
        once: '只交付广播过的值，且只交付一次',
        available: '网络分区期间节点仍然确认',
        budget: '没有故障时，四秒内广播 20 个值最多用 690 条消息',
      },
      comment: ['每个节点每次启动都会执行这个函数。'],
      hints: [
        '只发一次的消息可能永远到不了。',
        '崩溃也会终止所有重试。节点重启后必须做什么？',
        '反熵（anti-entropy）不需要确认：大约每隔 300 ms 把自己知道的一切告诉别人。',
      ],
      explanation:
        '节点先把值刷盘再确认，并定期把整个集合传播（gossip）出去。集合的合并是幂等的，所以消息丢失和重复都无妨，重启也不需要专门的代码。',
    },
  },
}

export const growOnlyCounter: ChallengeCard = {
  ...protocolDefaults,
  id: 'grow-only-counter',
  lessons: ['zab-cap'],
  goals: [
    { id: 'bounds', is: 'safety', by: ['bounds'] },
    { id: 'grows', is: 'safety', by: ['growth'] },
    { id: 'converges', is: 'safety', by: ['convergence'] },
    { id: 'available', is: 'progress' },
  ],
  starter: nodeCode(`
  const count = self.durable('count', 0)

  self.on('Add', async ({ amount }: { amount: number }) => {
    count.set(count.value + amount)
    await self.sync()
  })
  self.on('Read', () => count.value)`),
  solution: nodeCode(`
  type Counts = Record<string, number>
  const counts = self.durable<Counts>('counts', {})

  self.on('Add', async ({ amount }: { amount: number }) => {
    counts.set({ ...counts.value, [self.id]: (counts.value[self.id] ?? 0) + amount })
    await self.sync()
  })
  self.on('Read', () => Object.values(counts.value).reduce((sum, one) => sum + one, 0))
  self.on('Merge', (theirs: Counts) => {
    for (const [id, count] of Object.entries(theirs)) {
      if (count > (counts.value[id] ?? 0)) counts.set({ ...counts.value, [id]: count })
    }
  })
  self.every(300, async () => {
    const synced = counts.value
    await self.sync()
    for (const peer of self.peers) self.send(peer, 'Merge', synced)
  })`),
  words: {
    en: {
      title: 'Grow-only counter (CRDT)',
      summary: 'Count on both sides of a partition, and converge afterwards.',
      task: [
        'Three nodes share a counter. `Add` increases it by `amount`, and `Read` returns it. A client’s request arrives at most once.',
        'Messages between nodes get lost, duplicated and reordered, and nodes crash. A read may be stale, but three seconds after the faults end all nodes must agree.',
        'An amount is an integer from 1 to a million, and hundreds may come at once. A node that is cut off must answer within 1 s. Once the faults end, every request must be answered within 1.5 s. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        bounds: 'A read includes its own node’s additions, and counts none twice',
        grows: 'The count of a node never shrinks, unless that node crashes',
        converges: 'In the end every node has every acknowledged addition',
        available: 'A node answers during a partition',
      },
      comment: ['This function runs at every start of each node.'],
      hints: [
        'Merging the same message twice must change nothing.',
        'The maximum of two totals loses additions. Of which numbers is the maximum right?',
        'A crash can take back an addition that is not synced. What if the others have heard of it already?',
      ],
      explanation:
        'Each node counts only its own additions, and remembers the highest count that it has heard of every other node. That merge is idempotent, commutative and associative, so messages may come in any order and any number of times.',
    },
    zh: {
      title: '只增计数器（CRDT）',
      summary: '在网络分区的两侧都能计数，之后再收敛。',
      task: [
        '三个节点共享一个计数器。`Add` 把它增加 `amount`，`Read` 返回它的值。客户端的请求最多到达一次。',
        '节点之间的消息会丢失、重复和乱序，节点会崩溃。读到的值可以是旧的，但故障结束三秒后所有节点必须一致。',
        '增量是 1 到一百万之间的整数，可能同时到来几百个。与其他节点失联的节点必须在 1 秒内响应。故障结束后，每个请求必须在 1.5 秒内得到响应。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: {
        bounds: '读到的值包含本节点的增量，且没有重复计数',
        grows: '只要节点不崩溃，它的计数就不会变小',
        converges: '最终每个节点都包含每个已确认的增量',
        available: '网络分区期间节点仍然响应',
      },
      comment: ['每个节点每次启动都会执行这个函数。'],
      hints: [
        '把同一条消息合并两次，结果必须不变。',
        '对两个总数取最大值会丢失增量。对哪些数取最大值才是对的？',
        '崩溃会让还没刷盘的增量消失。如果别的节点已经听说了它，会怎样？',
      ],
      explanation:
        '每个节点只累计自己的增量，并记住它听说过的其他每个节点的最大计数。这种合并满足幂等律、交换律和结合律，所以消息以任何顺序到达任意多次都可以。',
    },
  },
}

export const causalDelivery: ChallengeCard = {
  ...protocolDefaults,
  id: 'causal-delivery',
  lessons: ['zk-watch-order'],
  goals: [
    { id: 'causal', is: 'safety' },
    { id: 'delivered', is: 'safety', by: ['delivery', 'integrity'] },
    { id: 'available', is: 'progress' },
  ],
  starter: broadcastStarter,
  solution: nodeCode(`
  type Post = { value: string; sender: string; clock: Record<string, number> }
  const clock = Object.fromEntries(self.nodes.map((id) => [id, 0]))
  const delivered: string[] = []
  const waiting: Post[] = []
  const isNext = (post: Post) =>
    self.nodes.every((id) =>
      id === post.sender ? post.clock[id] === clock[id] + 1 : post.clock[id] <= clock[id],
    )
  const take = (post: Post) => {
    waiting.push(post)
    for (let next = waiting.find(isNext); next; next = waiting.find(isNext)) {
      clock[next.sender]++
      delivered.push(next.value)
    }
    self.show('clock', clock)
    self.show('delivered', delivered)
  }

  self.on('Broadcast', ({ value }: { value: string }) => {
    if (delivered.includes(value)) return
    const post = { value, sender: self.id, clock: { ...clock, [self.id]: clock[self.id] + 1 } }
    take(post)
    for (const peer of self.peers) self.ask(peer, 'Post', post)
  })
  self.on('Post', take)
  self.on('Read', () => delivered)`),
  words: {
    en: {
      title: 'Causal delivery',
      summary: 'Never show an answer before its question.',
      task: [
        'Clients post values to three nodes with `Broadcast`, and repeat a request until it is acknowledged. `Read` returns a node’s values in the order of their delivery.',
        'The causes of a value are all that its node had acknowledged or delivered before. Messages get lost, duplicated and reordered, but no node crashes.',
        'The values are distinct strings of any kind, and hundreds may come at once. A node that is cut off must answer within 1 s. Once the faults end, every request must be answered within 4 s. Three seconds after the faults end, every node must have every value. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        causal: 'Every value is delivered after its causes, and the order never changes',
        delivered: 'Every node gets every value, exactly once',
        available: 'A node acknowledges during a partition',
      },
      comment: ['This function runs at the start of each node.'],
      hints: [
        'A node must hold a value back until its causes have arrived. How does it know which those are?',
        'A Lamport timestamp orders events, but cannot tell whether one is missing.',
        'Count the delivered values of each sender separately.',
      ],
      explanation:
        'A vector clock says how many values of each sender precede a post. A node delivers the post once it is the sender’s next one and nothing else is missing. A single Lamport time cannot say that, because concurrent posts share its numbers.',
    },
    zh: {
      title: '因果交付',
      summary: '绝不让回答出现在它的问题之前。',
      task: [
        '客户端用 `Broadcast` 向三个节点发布值，并不断重发直到得到确认。`Read` 按交付顺序返回节点的值。',
        '一个值的原因，是它所在的节点在此之前确认或交付过的所有值。消息会丢失、重复和乱序，但节点不会崩溃。',
        '各个值是互不相同的任意字符串，可能同时到来几百个。与其他节点失联的节点必须在 1 秒内响应。故障结束后，每个请求必须在 4 秒内得到响应。故障结束三秒后，每个节点必须已得到每个值。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: {
        causal: '每个值都在它的原因之后交付，且顺序不再改变',
        delivered: '每个节点都得到每个值，且恰好一次',
        available: '网络分区期间节点仍然确认',
      },
      comment: ['每个节点启动时都会执行这个函数。'],
      hints: [
        '节点必须暂缓交付一个值，直到它的原因都已到达。节点怎么知道原因有哪些？',
        'Lamport 时间戳能给事件排序，却看不出是否缺了某个事件。',
        '为每个发送者分别统计已交付的值。',
      ],
      explanation:
        '向量时钟说明一条消息之前有每个发送者的多少个值。只有当它是该发送者的下一条、且不缺别的值时，节点才交付它。单个 Lamport 时间做不到这一点，因为并发的消息会共用同样的数字。',
    },
  },
}
