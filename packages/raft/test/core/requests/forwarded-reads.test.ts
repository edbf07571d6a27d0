import type { Message } from '@lockstep/process'
import { describe, expect, it } from 'vitest'
import { storeWith } from '../../../lab/model/flaws.ts'
import { type Sent } from '../../../src/core/testing/index.ts'
import { StoreCluster as Cluster, type StoreHostOptions as HostOptions } from '../../store-hosts.ts'

const config = { reads: 'index' } as const

/** Three nodes; n1 leads term 1 and has committed in it. */
function cluster(options: HostOptions = {}): Cluster {
  const all = new Cluster([[], [], []], { config, ...options })
  all.campaign('n1')
  return all
}

function read(all: Cluster, node: string, id: number, from = 'any'): void {
  const op = { type: 'get', key: 'x' }
  all.ask(node, 'c1', { type: 'ClientRead', id, op, from } as Message)
}

/** The answers to clients since the last call. */
function answers(all: Cluster): unknown[] {
  return all.replies.splice(0).map(({ re, result }) => [re, result.type])
}

const is = (type: string) => (sent: Sent) => sent.message.type === type

describe('a follower that is asked to read', () => {
  it('asks its leader for the commit index, and answers from its own state', () => {
    const all = cluster()
    read(all, 'n2', 7)
    expect(all.onTheirWay.map(({ to, message }) => [to, message.type])).toEqual([
      ['n1', 'ReadIndex'],
    ])
    all.deliver()
    expect(answers(all)).toEqual([[7, 'applied']])
  })

  it('(48) hears of every entry that is committed before it asks, as a learner too', () => {
    const all = new Cluster([[], [], []], { config, voters: 2 })
    all.campaign('n1')
    const change = { steps: [{ type: 'add-learner', id: 'n3' }] }
    all.ask('n1', 'admin', { type: 'ChangeMembership', id: 1, change } as Message)
    all.deliver()
    const indices: number[] = []
    all.cut(({ message }) => {
      if (message.type === 'ReadIndexResult') indices.push(message.index)
      return false
    })
    for (const _ of [1, 2, 3]) {
      for (let i = 0; i < 10; i++) all.propose('n1')
      for (const id of ['n2', 'n3']) read(all, id, 7)
      all.deliver()
    }
    expect(indices).toEqual([12, 12, 22, 22, 32, 32])
  })

  it('waits until it has applied all entries up to that index', () => {
    const all = cluster()
    all.cut(({ to, message }) => to === 'n2' && message.type === 'AppendEntries')
    all.propose('n1')
    answers(all)
    read(all, 'n2', 7)
    all.deliver()
    expect(all.at('n2').marks).toContain('let a forwarded read wait')
    expect(answers(all)).toEqual([])
    all.heal()
    all.beat('n1')
    all.beat('n1')
    expect(all.inspect('n2').applied).toBe(2)
    expect(answers(all)).toEqual([[7, 'applied']])
  })

  it('asks once for all that came before it asked, and again for those that came later', () => {
    const all = cluster()
    for (const id of [1, 2, 3]) read(all, 'n2', id)
    expect(all.onTheirWay.filter(is('ReadIndex'))).toHaveLength(1)
    all.deliver()
    expect(answers(all)).toEqual([
      [1, 'applied'],
      [2, 'applied'],
      [3, 'applied'],
    ])
    expect(all.inspect('n2').openRequests).toBe(0)
  })

  it('asks again when no answer comes', () => {
    const all = cluster()
    read(all, 'n2', 1)
    all.drop(is('ReadIndex'))
    all.fire('n2', 'read index')
    expect(answers(all)).toEqual([[1, 'applied']])
    expect(all.at('n2').timers.has('read index')).toBe(false)
  })

  it('(48) takes no answer to an earlier incarnation’s question', () => {
    const all = cluster()
    read(all, 'n2', 1)
    all.deliver(is('ReadIndex'))
    all.deliver(({ message }) => message.type !== 'ReadIndexResult')
    const late = all.onTheirWay.find(is('ReadIndexResult'))
    all.restart('n2')
    all.beat('n1')
    read(all, 'n2', 2)
    all.drop(is('ReadIndex'))
    expect(late?.message).toMatchObject({ incarnation: 1 })
    all.deliver()
    expect(answers(all)).toEqual([])
  })

  it('names the leader it does not know when there is none', () => {
    const all = new Cluster([[], [], []], { config })
    read(all, 'n2', 1)
    all.deliver()
    expect(answers(all)).toEqual([[1, 'not-leader']])
  })

  it('gives up its question to a leader when another one leads', () => {
    const all = cluster()
    read(all, 'n2', 1)
    all.drop(is('ReadIndex'))
    all.campaign('n3')
    expect(answers(all)).toEqual([[1, 'deposed']])
    read(all, 'n2', 2)
    all.deliver()
    expect(answers(all)).toEqual([[2, 'applied']])
  })

  it('gives up its question when its leader falls silent, although it may not stand itself', () => {
    const all = new Cluster([[], [], []], { config, voters: 2 })
    all.campaign('n1')
    const change = { steps: [{ type: 'add-learner', id: 'n3' }] }
    all.ask('n1', 'admin', { type: 'ChangeMembership', id: 9, change } as Message)
    all.deliver()
    answers(all)
    all.isolate('n3')
    read(all, 'n3', 1)
    all.campaign('n3')
    expect(answers(all)).toEqual([[1, 'deposed']])
  })

  it('answers before it has applied with the flaw forwarded-read-before-applied', () => {
    const all = cluster({ build: storeWith(['forwarded-read-before-applied']) })
    all.cut(({ to, message }) => to === 'n2' && message.type === 'AppendEntries')
    all.propose('n1')
    answers(all)
    read(all, 'n2', 7)
    all.deliver()
    expect(answers(all)).toEqual([[7, 'applied']])
  })
})

describe("a follower's request for the commit index", () => {
  /** n2 reads, and the leader hears nothing but its request. */
  function answersInPair(all: Cluster): unknown[] {
    all.cut(({ to, message }) => to === 'n1' && message.type !== 'ReadIndex')
    read(all, 'n2', 1)
    all.deliver()
    return answers(all)
  }

  function clusterOf(nodes: number, options: HostOptions = {}): Cluster {
    const all = new Cluster(
      Array.from({ length: nodes }, () => []),
      { config, ...options },
    )
    all.campaign('n1')
    return all
  }

  it.each([2, 3])('confirms the leader of %i voters without a round', (nodes) => {
    expect(answersInPair(clusterOf(nodes))).toEqual([[1, 'applied']])
  })

  it.each([4, 5])('has no answer from a leader of %i voters that hears no majority', (nodes) => {
    expect(answersInPair(clusterOf(nodes))).toEqual([])
  })

  it('has one with the flaw confirm-by-any-follower', () => {
    const build = storeWith(['confirm-by-any-follower'])
    expect(answersInPair(clusterOf(5, { build }))).toEqual([[1, 'applied']])
  })

  it('confirms nothing if it comes from a learner', () => {
    const all = new Cluster([[], [], []], { config, voters: 2 })
    all.campaign('n1')
    const change = { steps: [{ type: 'add-learner', id: 'n3' }] }
    all.ask('n1', 'admin', { type: 'ChangeMembership', id: 9, change } as Message)
    all.deliver()
    answers(all)
    all.isolate('n2')
    read(all, 'n3', 1)
    all.deliver()
    expect(answers(all)).toEqual([])
  })

  it("waits for a round with `confirmsPerNode`, as etcd's does", () => {
    expect(answersInPair(cluster({ config: { ...config, confirmsPerNode: true } }))).toEqual([])
  })

  it("does not confirm the leader's own reads, which may have begun after it was sent", () => {
    const all = cluster()
    read(all, 'n1', 2)
    expect(answersInPair(all)).toEqual([[1, 'applied']])
  })

  it('waits until a new leader has committed an entry of its term', () => {
    const all = cluster()
    all.cut(({ message }) => message.type === 'AppendResult')
    all.campaign('n3')
    read(all, 'n2', 1)
    expect(all.onTheirWay).toMatchObject([{ to: 'n3', message: { confirms: true } }])
    all.deliver()
    expect(answers(all)).toEqual([])
  })
})

describe('a stale read', () => {
  it('is answered at once by a node that hears no other', () => {
    const all = cluster()
    all.isolate('n2')
    read(all, 'n2', 1, 'stale')
    all.deliver(({ message }) => message.type === 'ClientReply')
    expect(answers(all)).toEqual([[1, 'applied']])
    expect(all.onTheirWay).toEqual([])
  })

  it('happens only if the client asks for it', () => {
    const all = cluster()
    const op = { type: 'get', key: 'x' }
    all.ask('n2', 'c1', { type: 'ClientRead', id: 1, op } as unknown as Message)
    all.deliver()
    expect(answers(all)).toEqual([[1, 'malformed']])
    expect(all.inspect('n2').refused).toEqual({ malformed: 1 })
  })
})
