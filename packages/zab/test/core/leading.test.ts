import { describe, expect, it } from 'vitest'
import type { ChannelMessage } from '../../src/core/messages.ts'
import { zab } from '../../src/core/rules.ts'
import type { DiskRecord } from '../../src/core/storage.ts'
import { halfMax, noZxid } from '../../src/core/zxid.ts'
import { Driven } from './driven.ts'
import { epochOf } from './histories.ts'

const blank = { type: 'FollowerInfo', acceptedEpoch: 0, currentEpoch: 0, founding: null } as const

describe('a leader', () => {
  it('begins the first epoch of an ensemble with all voters', () => {
    const n1 = new Driven()
    n1.elect()
    n1.say('n2', blank)
    expect(n1.marks).not.toContain('proposed an epoch')
    n1.say('n3', blank)
    expect(n1.heard('n2').at(-1)).toMatchObject({ type: 'LeaderInfo', epoch: 1 })
  })

  it('answers followers that chose it before its own election was over', () => {
    const n1 = new Driven()
    for (const peer of ['n2', 'n3']) n1.say(peer, blank)
    n1.elect()
    expect(n1.heard('n2')).toMatchObject([{ type: 'LeaderInfo' }])
  })

  it('believes no follower that has accepted an epoch which nobody can have reached', () => {
    const n1 = new Driven()
    n1.elect()
    n1.say('n2', { ...blank, acceptedEpoch: halfMax - 1 })
    expect(n1.marks).toContain('refused a follower')
    n1.say('n3', blank)
    expect(n1.marks).not.toContain('proposed an epoch')
  })

  it('brings a voter with an empty disk back after a transaction of its own', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    expect(n1.node.view()).toMatchObject({ phase: 'broadcast', last: 0 })
    // n3 starts again, without its disk.
    const first: ChannelMessage = { ...blank, link: { from: 8, to: 0, number: 1, received: 0 } }
    n1.receive('n3', first)
    expect(n1.node.view()).toMatchObject({ last: 1, committed: 0 })
    expect(n1.heard('n3').at(-1)?.type).not.toBe('LeaderInfo')
    n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter: 1 } })
    expect(n1.heard('n3').at(-1)).toMatchObject({ type: 'LeaderInfo', link: { to: 8 } })
    expect(n1.pile.operations).toEqual([])
  })

  it('waits for a silent follower until initLimit while it synchronizes, and does not count it', () => {
    const n1 = new Driven({ syncLimitMs: 500, initLimitMs: 5000 })
    n1.elect()
    n1.follow()
    const epochs = {
      acceptedEpoch: 1,
      currentEpoch: 1,
      founding: n1.node.zab.storage.memory.founding,
    }
    const link = { from: 8, to: 0, number: 1, received: 0 }
    n1.receive('n3', { type: 'FollowerInfo', ...epochs, link })
    const { to, from } = n1.heard('n3').at(-1).link
    const ackEpoch = { type: 'AckEpoch', currentEpoch: null, last: noZxid, needsSnapshot: true }
    n1.receive('n3', { ...ackEpoch, link: { from: to, to: from, number: 2, received: 1 } })
    for (let ms = 0; ms < 2000; ms += 100) {
      n1.say('n2', { type: 'Ack', zxid: noZxid })
      n1.pass(100)
    }
    expect(n1.node.zab.leading.channelTo('n3')).toBeDefined()
    n1.pass(1000)
    expect(n1.node.view().standing).toBe('looking')
  })

  it('does not take a voter with an empty disk for a part of its majority', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    const first: ChannelMessage = { ...blank, link: { from: 8, to: 0, number: 1, received: 0 } }
    n1.receive('n3', first)
    n1.node.hungUp('n2')
    n1.pass(100)
    expect(n1.node.view()).toMatchObject({ standing: 'looking', isServing: false })
  })

  it('still shows a follower that is gone, and for how long', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    n1.node.hungUp('n3')
    n1.pass(500)
    const followers = [
      { id: 'n2', isInEpoch: true },
      { id: 'n3', isInEpoch: false, silenceMs: 500 },
    ]
    expect(n1.node.view()).toMatchObject({ spare: 0, followers })
    n1.receive('n3', {
      ...blank,
      link: { from: 8, to: 0, number: 1, received: 0 },
    } as ChannelMessage)
    expect(n1.node.view()).toMatchObject({ followers: [{ id: 'n2' }, { id: 'n3', silenceMs: 0 }] })
  })

  it('is out of touch for as long as it has heard no majority', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    n1.pass(300)
    n1.say('n2', { type: 'Ping' })
    n1.pass(200)
    expect(n1.node.zab.unheardMs).toBe(200)
  })

  it('drops a follower that needs what the history has lost, so that it starts over', () => {
    const n1 = new Driven({ keepTxns: 0, forgetTxns: 1, snapshotTxns: 2, inFlightMax: 2 })
    n1.elect()
    n1.follow()
    for (let counter = 1; counter <= 12; counter++) {
      n1.node.zab.submit('x', counter)
      n1.say('n2', { type: 'Ping' })
      n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter } })
    }
    n1.say('n3', { type: 'Ping' })
    expect(n1.node.zab.leading?.channelTo('n3')).toBeUndefined()
  })

  it.each([
    { bytes: 0, has: 95, way: 'snap' },
    { bytes: 10_000, has: 80, way: 'diff' },
    { bytes: 10_000, has: 30, way: 'snap' },
  ])(
    'with a state of $bytes bytes sends $way after $has of 100 transactions',
    ({ bytes, has, way }) => {
      const alone = new Driven({ voters: ['n1'], snapshotTxns: 10, keepTxns: 0, forgetTxns: 10 })
      alone.pile.bytes = bytes
      alone.pass(100)
      for (let request = 1; request <= 100; request++) {
        alone.node.zab.submit('x'.repeat(100), request)
        alone.pass(100)
      }
      const follower = { last: { epoch: 1, counter: has }, needsSnapshot: false }
      expect(zab.synchronize(alone.node.zab.storage.history, follower).way).toBe(way)
    },
  )

  it('takes a snapshot of a large state once the log is four times as large', () => {
    const alone = new Driven({ voters: ['n1'], snapshotTxns: 10 })
    alone.pile.bytes = 1000
    alone.pass(100)
    for (let request = 1; request <= 100; request++) {
      alone.node.zab.submit('x'.repeat(66), request)
      alone.pass(100)
    }
    expect(alone.marks.filter((mark) => mark === 'took a snapshot')).toHaveLength(2)
  })

  it('forgets nothing that a slow follower still needs, until the second snapshot', () => {
    const n1 = new Driven({ keepTxns: 0, forgetTxns: 1, snapshotTxns: 20, inFlightMax: 4 })
    n1.elect()
    n1.follow()
    const { history } = n1.node.zab.storage
    const commit = (counter: number): void => {
      n1.node.zab.submit('x', counter)
      n1.say('n2', { type: 'Ping' })
      n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter } })
    }
    for (let counter = 1; counter < 40; counter++) commit(counter)
    expect(n1.marks).toContain('took a snapshot')
    expect(history.base.index).toBe(n1.node.view().followers[1]?.sent)
    expect(history.base.index).toBeLessThan(5)
    commit(40)
    expect(history.base.index).toBe(20)
  })

  it.each([
    { commitsEarly: true, n2: ['Proposal', 'CommitOnceSynced'] },
    { commitsEarly: false, n2: ['Proposal', 'Commit'] },
  ])(
    'with commitsEarly $commitsEarly sends $n2 to the server of a client',
    ({ commitsEarly, n2 }) => {
      const n1 = new Driven({ commitsEarly })
      n1.elect()
      n1.follow()
      n1.say('n2', { type: 'Request', requests: [{ request: 7, op: 'x' }] })
      expect(n1.node.view()).toMatchObject({ durable: 1, committed: 0 })
      n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter: 1 } })
      const lastTo = (peer: string) =>
        n1
          .heard(peer)
          .map(({ type }) => type)
          .slice(-2)
      expect([lastTo('n2'), lastTo('n3')]).toEqual([n2, ['Proposal', 'Commit']])
    },
  )

  it('lets operations wait in their order while too many bytes wait for a majority', () => {
    const n1 = new Driven({ pendingBytesMax: 500 })
    n1.elect()
    n1.follow()
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(600))
    n1.node.zab.submit(a, 1)
    n1.say('n3', { type: 'Request', requests: [{ request: 7, op: b }] })
    n1.node.zab.submit(c, 2)
    expect(n1.node.view()).toMatchObject({ last: 1 })
    n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter: 1 } })
    n1.node.zab.submit(d, 3)
    for (const counter of [2, 3, 4]) n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter } })
    expect(n1.pile.operations).toEqual([a, b, c, d])
  })

  it.each([{ waitingMax: 2 }, { waitingBytesMax: 10 }])(
    'with %o refuses only the server that has too much waiting, until that is gone',
    (limit) => {
      const n1 = new Driven({ pendingMax: 1, ...limit })
      n1.elect()
      n1.follow()
      const codes = [1, 2, 3, 4].map((request) => n1.node.zab.submit('own', request))
      expect(codes).toEqual([undefined, undefined, undefined, 'overloaded'])
      n1.say('n3', { type: 'Request', requests: [{ request: 7, op: 'other' }] })
      expect(n1.heard('n3').map(({ type }) => type)).not.toContain('Declined')
      n1.say('n2', { type: 'Ack', zxid: { epoch: 1, counter: 1 } })
      expect(n1.node.zab.submit('own', 5)).toBeUndefined()
    },
  )

  it('that ends tells a follower that its waiting request had no effect', () => {
    const n1 = new Driven({ pendingMax: 1 })
    n1.elect()
    n1.follow()
    n1.node.zab.submit('first', 1)
    n1.say('n2', { type: 'Request', requests: [{ request: 7, op: 'second' }] })
    n1.node.zab.leading?.end()
    const declined = { type: 'Declined', request: 7, code: 'not-serving' }
    expect(n1.heard('n2').slice(-2)).toMatchObject([declined, { type: 'Closed' }])
  })

  it('has no more bytes on their way to a follower than it may have', () => {
    const n1 = new Driven({ inFlightBytesMax: 1000, batchBytesMax: 1 })
    n1.elect()
    n1.follow()
    for (let request = 1; request <= 5; request++) n1.node.zab.submit('x'.repeat(600), request)
    n1.say('n2', { type: 'Ping' })
    const proposals = (): number => n1.heard('n2').filter(({ type }) => type === 'Proposal').length
    expect(proposals()).toBe(2)
    n1.say('n2', { type: 'Ping' })
    expect(proposals()).toBe(4)
  })

  it('applies a long history in turns, and takes operations after that', () => {
    const accept: DiskRecord = { type: 'accepted-epoch', epoch: 1, founding: 5, voters: ['n1'] }
    const entries: DiskRecord[] = [accept, { type: 'current-epoch', epoch: 1 }]
    entries.push(...epochOf(1, 10))
    const saved = { snapshot: undefined, first: 0, entries }
    const alone = new Driven({ voters: ['n1'], applyTxns: 4 }, saved)
    alone.pass(100)
    const busy = alone.turns.filter(({ applied }) => applied > 0)
    expect(busy.map(({ applied }) => applied)).toEqual([4, 8, 10])
    expect(busy.map(({ isServing }) => isServing)).toEqual([false, false, true])
    expect(alone.node.zab.submit('late', 2)).toBeUndefined()
  })

  it('that is asked to stop ends what clients began, and tells its followers', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    n1.node.zab.submit('last', 1)
    let isFinished = false
    n1.node.stop(() => {
      isFinished = true
    })
    expect(n1.node.zab.submit('later', 2)).toBe('not-serving')
    const zxid = { epoch: 1, counter: 1 }
    n1.say('n2', { type: 'Ack', zxid })
    n1.say('n3', { type: 'Ack', zxid })
    expect(isFinished).toBe(false)
    expect(n1.heard('n2').at(-1)).toMatchObject({ type: 'Commit', zxid })
    for (const peer of ['n2', 'n3']) n1.say(peer, { type: 'Ping' })
    expect(isFinished).toBe(true)
  })

  it('of the first epoch goes on leading when a follower comes back', () => {
    const n1 = new Driven()
    n1.elect()
    n1.follow()
    const { founding } = n1.node.zab.storage.memory
    const back: ChannelMessage = {
      type: 'FollowerInfo',
      acceptedEpoch: 1,
      currentEpoch: 1,
      founding,
      link: { from: 8, to: 0, number: 1, received: 0 },
    }
    n1.receive('n3', back)
    expect(n1.marks).not.toContain('stopped leading')
    expect(n1.heard('n3').at(-1)).toMatchObject({ type: 'LeaderInfo', link: { to: 8 } })
  })

  it('whose epoch has no numbers left begins the next one, and loses no request', () => {
    const n1 = new Driven({ counterMax: 1 })
    n1.elect()
    n1.follow()
    const last = { epoch: 1, counter: 1 }
    n1.node.zab.submit('last', 1)
    n1.say('n2', { type: 'Request', requests: [{ request: 7, op: 'more' }] })
    expect(n1.heard('n2').at(-1)).toMatchObject({ type: 'LeaderInfo', epoch: 2 })
    n1.say('n2', { type: 'AckEpoch', currentEpoch: 1, last, needsSnapshot: false })
    // This acknowledgement does not say that n2 has entered the new epoch.
    n1.say('n2', { type: 'Ack', zxid: last })
    expect(n1.node.view()).toMatchObject({ phase: 'synchronization', committed: 0 })
    n1.say('n2', { type: 'AckNewLeader', zxid: last })
    n1.say('n2', { type: 'Ping' })
    n1.say('n2', { type: 'Ack', zxid: { epoch: 2, counter: 1 } })
    expect(n1.pile.operations).toEqual(['last', 'more'])
    expect(n1.marks).not.toContain('stopped leading')
  })

  it('keeps what a late follower lacks when a snapshot falls into the rollover', () => {
    const n1 = new Driven({ counterMax: 8, inFlightMax: 4, snapshotTxns: 8, keepTxns: 0 })
    n1.elect()
    n1.follow()
    for (let counter = 1; counter <= 8; counter++) {
      n1.node.zab.submit('x', counter)
      n1.say('n2', { type: 'Ping' })
    }
    const last = { epoch: 1, counter: 8 }
    n1.say('n2', { type: 'AckEpoch', currentEpoch: 1, last, needsSnapshot: false })
    n1.say('n2', { type: 'AckNewLeader', zxid: last })
    expect(n1.marks).toContain('took a snapshot')
    expect(n1.node.view()).toMatchObject({ currentEpoch: 2, committed: 8 })
    expect(n1.node.zab.storage.history.base.index).toBeLessThan(5)
  })

  it('does not take the answer to one epoch for that to the next', () => {
    const n1 = new Driven({ counterMax: 1 })
    n1.elect()
    n1.follow()
    const { founding } = n1.node.zab.storage.memory
    const link = { from: 8, to: 0, number: 1, received: 0 }
    const back: ChannelMessage = {
      type: 'FollowerInfo',
      acceptedEpoch: 0,
      currentEpoch: 0,
      founding,
      link,
    }
    n1.receive('n3', back)
    const to = n1.heard('n3').at(-1)?.link.from ?? 0
    n1.node.zab.submit('last', 1)
    for (let round = 0; round < 3; round++) {
      n1.say('n2', { type: 'Ping' })
      const ping: ChannelMessage = { type: 'Ping', link: { ...link, to, number: 0 } }
      n1.receive('n3', ping)
      n1.pass(400)
    }
    expect(n1.node.view()).toMatchObject({ phase: 'discovery', acceptedEpoch: 2 })
    const answer: ChannelMessage = {
      type: 'AckEpoch',
      currentEpoch: 0,
      last: noZxid,
      needsSnapshot: false,
      link: { ...link, to, number: 2 },
    }
    n1.receive('n3', answer)
    expect(n1.node.view()).toMatchObject({ phase: 'discovery' })
  })
})

it('a server with too many clients forgets the one that was silent longest', () => {
  const alone = new Driven({ voters: ['n1'], connectionsMax: 2 })
  alone.pass(100)
  let id = 0
  const ask = (client: string, request: object) => {
    alone.receive(client, { ...request, id: ++id })
    return alone.sent.at(-1)?.message.result
  }
  const [a, b] = ['a', 'b'].map((client) => ask(client, { type: 'Connect' }).connection)
  const write = (client: string, connection: number) =>
    ask(client, { type: 'Write', connection, op: 1 })
  write('a', a)
  ask('c', { type: 'Connect' })
  expect([write('a', a), write('b', b)]).toMatchObject([{ type: 'ok' }, { code: 'not-connected' }])
})
