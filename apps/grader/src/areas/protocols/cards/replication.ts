import type { ChallengeCard } from '../../../card.ts'
import { nodeCode, protocolDefaults, runLimits } from './node-code.ts'

const registerGoals = [
  { id: 'linearizable', is: 'safety' },
  { id: 'available', is: 'progress' },
] as const

const followsViews = `
  type View = { number: number; primary: string; backup: string | null }
  let view: View = { number: 1, primary: 'n1', backup: 'n2' }
  self.on('NewView', (next: View) => {
    view = next
    self.show('view', view)
  })
`

export const primaryBackup: ChallengeCard = {
  ...protocolDefaults,
  id: 'primary-backup',
  lessons: ['lock-failover', 'raft-stale-read'],
  goals: registerGoals,
  starter: nodeCode(`${followsViews}
  let register = 0
  self.on('Write', async ({ value }: { value: number }) => {
    if (view.primary !== self.id) return 'not-primary'
    register = value
    return 'ok'
  })
  self.on('Read', async () => {
    if (view.primary !== self.id) return 'not-primary'
    return register
  })`),
  solution: nodeCode(`${followsViews}
  let register = { version: 0, value: 0 }
  self.on('Copy', (copy: typeof register) => {
    if (view.backup !== self.id) return false
    if (copy.version > register.version) register = copy
    return true
  })
  const confirm = async (copy: typeof register) => {
    while (view.primary === self.id) {
      if (view.backup === null || (await self.call(view.backup, 'Copy', copy))) return true
      await self.sleep(50)
    }
    return false
  }

  self.on('Write', async ({ value }: { value: number }) => {
    if (view.primary !== self.id) return 'not-primary'
    register = { version: register.version + 1, value }
    return (await confirm(register)) ? 'ok' : 'not-primary'
  })
  self.on('Read', async () => {
    const seen = register
    return (await confirm(seen)) ? seen.value : 'not-primary'
  })`),
  words: {
    en: {
      title: 'Primary-backup replication',
      summary: 'Survive a failover without a split brain.',
      task: [
        'Two nodes keep a register that starts at 0. In view 1, n1 is the primary and n2 its backup. When the given view service loses touch with one of them, it sends view 2, in which the other one is the primary without a backup.',
        "Answer `Write` and `Read`, or return `'not-primary'`. A client’s request arrives at most once. Links fail and nodes pause, but none crashes.",
        'The values are integers between −10⁹ and 10⁹, and may recur. The primary of view 2 must take over within 0.8 s, and then answer within 0.5 s. Once the faults end, every request must be answered within 2.5 s.',
        runLimits.en,
      ],
      goals: {
        linearizable: 'Reads and writes are linearizable',
        available:
          'After a failover either node goes on alone, also with requests that were waiting',
      },
      comment: ['This function runs at the start of each node.'],
      hints: [
        'A write that only the primary has is lost in a failover.',
        'The old primary may never hear of view 2. Who can tell it that it still is the primary?',
        'Copies can overtake each other.',
      ],
      explanation:
        'The primary answers only after its backup has confirmed the state, for reads too. The backup refuses once it is the primary itself, so the old primary can answer nothing. A primary that reads alone returns stale values after a failover.',
    },
    zh: {
      title: '主备复制',
      summary: '经历主从切换而不发生脑裂。',
      task: [
        '两个节点维护一个初值为 0 的寄存器。在视图 1 中，n1 是主节点，n2 是备节点。现成的视图服务与其中一个失联后会发出视图 2：另一个节点成为主节点，没有备节点。',
        "请响应 `Write` 和 `Read`，或返回 `'not-primary'`。客户端的请求最多到达一次。链路会出故障，节点会停顿，但不会崩溃。",
        '写入的值是 −10⁹ 到 10⁹ 之间的整数，可以重复。视图 2 的主节点必须在 0.8 秒内接管，之后在 0.5 秒内响应。故障结束后，每个请求必须在 2.5 秒内得到响应。',
        runLimits.zh,
      ],
      goals: {
        linearizable: '读写满足线性一致性',
        available: '切换之后，任何一个节点都能单独继续服务，包括处理正在等待的请求',
      },
      comment: ['每个节点启动时都会执行这个函数。'],
      hints: [
        '只在主节点上的写入会在切换时丢失。',
        '旧的主节点可能永远收不到视图 2。谁能告诉它，它仍然是主节点？',
        '复制消息可能互相超越。',
      ],
      explanation:
        '主节点只有在备节点确认了状态之后才响应，读也一样。备节点一旦自己成为主节点就会拒绝，于是旧的主节点什么也回答不了。如果主节点独自处理读，切换之后就会返回过期的值。',
    },
  },
}

export const abd: ChallengeCard = {
  ...protocolDefaults,
  id: 'abd-register',
  lessons: ['raft-read-index', 'zk-stale-read'],
  goals: registerGoals,
  starter: nodeCode(`
  const stored = self.durable('stored', 0)
  self.on('Get', () => stored.value)
  self.on('Put', async (value: number) => {
    stored.set(value)
    await self.sync()
  })

  self.on('Write', async ({ value }: { value: number }) => {
    await self.quorum('Put', value)
  })
  self.on('Read', async () => {
    const copies = await self.quorum<number>('Get')
    return copies[0]
  })`),
  solution: nodeCode(`
  type Copy = { time: number; value: number }
  const isNewer = (a: Copy, b: Copy) => (a.time - b.time || a.value - b.value) > 0
  const stored = self.durable<Copy>('stored', { time: 0, value: 0 })
  self.on('Get', () => stored.value)
  self.on('Put', async (copy: Copy) => {
    if (isNewer(copy, stored.value)) stored.set(copy)
    await self.sync()
  })
  const newest = async () => {
    const copies = await self.quorum<Copy>('Get')
    return copies.reduce((a, b) => (isNewer(b, a) ? b : a))
  }

  self.on('Write', async ({ value }: { value: number }) => {
    const { time } = await newest()
    await self.quorum('Put', { time: time + 1, value })
  })
  self.on('Read', async () => {
    const copy = await newest()
    await self.quorum('Put', copy)
    return copy.value
  })`),
  words: {
    en: {
      title: 'ABD: a register without a leader',
      summary: 'Build linearizable reads and writes from quorums.',
      task: [
        'Three to five nodes keep a register that starts at 0. Clients send `Write` and `Read` to any node, and a request arrives at most once.',
        'There is no leader. Nodes crash, and messages get lost, duplicated and reordered. The algorithm is named after Attiya, Bar-Noy and Dolev.',
        'The values are integers between −10⁹ and 10⁹, and may recur. While a minority is down, a node must answer within 0.9 s. Once the faults end, every request must be answered within 1.5 s.',
        runLimits.en,
      ],
      goals: {
        linearizable: 'Reads and writes are linearizable',
        available: 'Operations succeed while a minority is down',
      },
      comment: ['This function runs at every start of each node.'],
      hints: [
        'Give each value a timestamp. A writer must first learn the highest one from a majority.',
        'Two writes can choose the same timestamp, even on one node, or before and after its crash. All nodes must order them alike.',
        'A read can see a write that has reached only one node. What may the next read return?',
      ],
      explanation:
        'Both operations have two phases: learn the newest copy from a majority, then store a copy on a majority. A read writes back what it returns, so no later read can see anything older. Equal timestamps are ordered by their values here; the paper’s variant for many writers uses the writer’s id.',
    },
    zh: {
      title: 'ABD：没有 Leader 的寄存器',
      summary: '用法定人数（quorum）实现线性一致的读写。',
      task: [
        '三到五个节点维护一个初值为 0 的寄存器。客户端把 `Write` 和 `Read` 发给任意节点，请求最多到达一次。',
        '这里没有 Leader。节点会崩溃，消息会丢失、重复和乱序。该算法以 Attiya、Bar-Noy 和 Dolev 三人命名。',
        '写入的值是 −10⁹ 到 10⁹ 之间的整数，可以重复。少数节点宕机时，节点必须在 0.9 秒内响应。故障结束后，每个请求必须在 1.5 秒内得到响应。',
        runLimits.zh,
      ],
      goals: { linearizable: '读写满足线性一致性', available: '少数节点宕机时操作仍能成功' },
      comment: ['每个节点每次启动都会执行这个函数。'],
      hints: [
        '给每个值加上时间戳。写入方必须先从多数派得知最大的时间戳。',
        '两次写入可能选中同一个时间戳，即使它们在同一个节点上，或者分别发生在它崩溃的前后。所有节点必须以同样的方式给它们排序。',
        '一次读可能看到只到达了一个节点的写。下一次读可以返回什么？',
      ],
      explanation:
        '两种操作都分两个阶段：先从多数派得知最新的副本，再把一个副本存到多数派上。读操作把要返回的值写回，这样以后的读就不会看到更旧的值。这里用值本身给相同的时间戳排序，多写者的经典版本用的是写入方的 ID。',
    },
  },
}

export const paxos: ChallengeCard = {
  ...protocolDefaults,
  id: 'paxos',
  lessons: ['raft-figure-8-safe'],
  goals: [
    { id: 'agreement', is: 'safety' },
    { id: 'decides', is: 'progress' },
  ],
  starter: nodeCode(`
  const accepted = self.durable<string | null>('accepted', null)
  self.on('Accept', async (value: string) => {
    accepted.set(value)
    await self.sync()
  })

  self.on('Propose', async ({ value }: { value: string }) => {
    await self.quorum('Accept', value)
    return value
  })`),
  solution: nodeCode(`
  type Acceptor = { promised: number; accepted: number; value: string | null }
  const acceptor = self.durable<Acceptor>('acceptor', { promised: 0, accepted: 0, value: null })
  self.on('Prepare', async (ballot: number) => {
    if (ballot > acceptor.value.promised) acceptor.set({ ...acceptor.value, promised: ballot })
    const promise = acceptor.value
    await self.sync()
    return promise
  })
  self.on('Accept', async ({ ballot, value }: { ballot: number; value: string }) => {
    if (ballot < acceptor.value.promised) return false
    acceptor.set({ promised: ballot, accepted: ballot, value })
    await self.sync()
    return true
  })

  const round = self.durable('round', 0)
  self.on('Propose', async ({ value: own }: { value: string }) => {
    for (let seen = acceptor.value.promised, tries = 1; ; tries++) {
      round.set(Math.max(round.value, Math.floor(seen / 10)) + 1)
      const ballot = round.value * 10 + self.nodes.indexOf(self.id)
      await self.sync()
      const promises = await self.quorum<Acceptor>('Prepare', ballot)
      seen = Math.max(...promises.map((one) => one.promised))
      if (seen === ballot) {
        const highest = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a))
        const value = highest.value ?? own
        const votes = await self.quorum<boolean>('Accept', { ballot, value })
        if (votes.every(Boolean)) return value
      }
      await self.sleep(self.random() * 300 * tries)
    }
  })`),
  words: {
    en: {
      title: 'Single-decree Paxos',
      summary: 'Agree on one value, whatever fails.',
      task: [
        'Clients send `Propose` with a value to any of three to five nodes, and repeat it until they get a reply. The reply is the chosen value.',
        'Every node is both a proposer and an acceptor. Nodes crash, and messages get lost, duplicated and reordered.',
        'A value is any string, even an empty one. While a minority is down, a single proposer must answer within 1.8 s. Once the faults end, every request must be answered within 20 s. Safety must not depend on when a timer fires.',
        runLimits.en,
      ],
      goals: {
        agreement: 'All clients learn the same one of the proposed values',
        decides: 'A value is chosen while a minority is down',
      },
      comment: ['This function runs at every start of each node.'],
      hints: [
        'Number the attempts with ballots that no other attempt has, also after a restart.',
        'Phase 1: a majority promises to accept no lower ballot, and reports what it has accepted.',
        'Phase 2: if the promises report several accepted values, which one may already be chosen?',
        'Two proposers can outbid each other for ever. Wait for a random time before a retry, and let its limit grow: up to 300 ms times the number of the attempt.',
      ],
      explanation:
        'A proposer must adopt the accepted value with the highest ballot among its promises. If a value is chosen, every later majority includes an acceptor that has it, and all higher ballots carry it too. A value with a lower ballot may be left over from an attempt that failed.',
    },
    zh: {
      title: '单值 Paxos',
      summary: '无论发生什么故障，都就一个值达成一致。',
      task: [
        '客户端把带有一个值的 `Propose` 发给三到五个节点中的任意一个，并不断重发直到收到响应。响应就是被选定的值。',
        '每个节点既是提议者（proposer）也是接受者（acceptor）。节点会崩溃，消息会丢失、重复和乱序。',
        '值可以是任意字符串，包括空串。少数节点宕机时，唯一的提议者必须在 1.8 秒内响应。故障结束后，每个请求必须在 20 秒内得到响应。安全性不能依赖定时器何时触发。',
        runLimits.zh,
      ],
      goals: {
        agreement: '所有客户端得到同一个被提议过的值',
        decides: '少数节点宕机时仍能选定一个值',
      },
      comment: ['每个节点每次启动都会执行这个函数。'],
      hints: [
        '给每次尝试一个独一无二的提案编号，重启之后也不能重复。',
        '第一阶段：多数派承诺不再接受编号更小的提案，并报告自己已接受的提案。',
        '第二阶段：如果承诺中有多个已接受的值，哪一个可能已被选定？',
        '两个提议者可能永远互相抬高编号。重试之前请随机等待一段时间，并让上限逐次增长：最多等 300 ms 乘以尝试的次数。',
      ],
      explanation:
        '提议者必须采用所得承诺中编号最大的已接受值。如果某个值已被选定，以后的每个多数派里都有接受过它的节点，而且所有编号更大的提案也都带着它。编号较小的值可能只是某次失败尝试的残留。',
    },
  },
}
