import type { Message, NodeId } from '@lockstep/process'
import { describe, expect, it } from 'vitest'
import { paper } from '../../src/core/rules.ts'
import { asIndex, asTerm, type HostOptions, type Sent } from '../../src/core/testing/index.ts'
import type { Command, StoreOptions, WalEntry } from '../../src/index.ts'
import type { StoreNode } from '../../src/store/node.ts'
import { putsOf, removal, stateOf, StoreCluster, StoreHost, storeWith } from '../store-hosts.ts'

const ids = ['n1', 'n2', 'n3']

/** The disk of an older version, on which ten keys were written and a removal was asked for. */
function olderDisk(version: 1 | 2): WalEntry[] {
  const members = { voters: ids, outgoing: [], learners: [], addresses: [] }
  const commands: Command[] = [
    { type: 'configure', configuration: version === 1 ? members : { ...members, founding: 77 } },
    { type: 'open' },
    ...[putsOf(10), removal].map((op, at) => {
      const session = { client: asIndex(2), seq: at + 1, received: at }
      return { type: 'operate', session, op } as const
    }),
  ]
  const term = asTerm(1)
  const entries = commands.map(
    (command, at) => ({ type: 'entry', index: asIndex(at + 1), term, time: 0, command }) as const,
  )
  return [{ type: 'vote', term, votedFor: null }, ...entries]
}

/** Three nodes on older disks. Each reads its settings whenever it starts. */
function upgraded(version: 1 | 2) {
  const settings = new Map<NodeId, Partial<StoreOptions>>()
  const build: HostOptions<StoreNode>['build'] = (options, rules) => (context) =>
    storeWith({ ...options, removedKeysMax: 5, ...settings.get(context.id) }, rules)(context)
  const disks = ids.map(() => olderDisk(version))
  return { cluster: new StoreCluster(disks, { build, rules: paper }), settings }
}

/** An older node does not answer the question for its version. */
const versionOf =
  (id: NodeId) =>
  ({ from, message }: Sent): boolean =>
    from === id && message.type === 'Version'

const keysOf = (cluster: StoreCluster): number[] => ids.map((id) => cluster.inspect(id).keys)

describe('entries of an older version', () => {
  it.each([
    { version: 1, keys: 0 },
    { version: 2, keys: 10 },
  ] as const)('do what they did in version $version, and later ones obey the limits', (one) => {
    const { cluster } = upgraded(one.version)
    cluster.campaign('n1')
    expect(keysOf(cluster)).toEqual(ids.map(() => one.keys))
    cluster.apply('n1', putsOf(10))
    expect(cluster.apply('n1', removal)).toMatchObject({ value: { code: 'too-many-removals' } })
  })

  it('keep their effect when settings change before all nodes are upgraded', () => {
    const { cluster, settings } = upgraded(2)
    cluster.cut(versionOf('n3'))
    cluster.campaign('n1')
    settings.set('n2', { removedKeysMax: 50 })
    cluster.crash('n2')
    cluster.restart('n2')
    cluster.beat('n1')
    expect(cluster.inspect('n2').applied).toBe(cluster.inspect('n1').applied)
    expect(keysOf(cluster)).toEqual([10, 10, 10])
  })

  it('never reach a node with an empty disk and other settings once all are upgraded', () => {
    const { cluster, settings } = upgraded(2)
    cluster.campaign('n1')
    settings.set('n3', { removedKeysMax: 50 })
    cluster.crash('n3')
    cluster.wipe('n3')
    cluster.restart('n3')
    for (let beat = 0; beat < 8; beat++) cluster.beat('n1')
    expect(cluster.at('n3').marks).toContain('installed a snapshot')
    expect(stateOf(cluster.at('n3'))).toEqual(stateOf(cluster.at('n1')))
  })
})

describe('a leader of a log without limits', () => {
  it('sends an older member no field that it would refuse, also in a snapshot', () => {
    const { cluster, settings } = upgraded(2)
    settings.set('n1', { snapshotEntries: 1, keepEntries: 0 })
    cluster.crash('n1')
    cluster.restart('n1')
    cluster.crash('n3')
    cluster.campaign('n1')
    cluster.apply('n1', putsOf(1))
    cluster.restart('n3')
    const sent: string[] = []
    cluster.cut((one) => (sent.push(JSON.stringify(one.message)), versionOf('n3')(one)))
    for (let beat = 0; beat < 4; beat++) cluster.beat('n1')
    expect(cluster.at('n3').marks).toContain('installed a snapshot')
    expect(sent.filter((text) => /limits|settings/.test(text))).toEqual([])
  })

  it('writes none while a member may be older, names that member, and writes them later', () => {
    const { cluster } = upgraded(2)
    const hasLimits = (): boolean => cluster.at('n1').node.node.replica.limits !== undefined
    cluster.cut(versionOf('n3'))
    cluster.campaign('n1')
    cluster.pass(2000)
    cluster.beat('n1')
    expect(hasLimits()).toBe(false)
    expect(cluster.transcript.text).toContain('n1 waits for an upgrade: {member=n3}')
    expect(cluster.transcript.text).not.toContain('{member=n2}')
    cluster.heal()
    cluster.pass(2000)
    cluster.beat('n1')
    expect(hasLimits()).toBe(true)
  })
})

/** The leader of a fresh cluster of two, whose other founder voted like this. */
function founderWith(vote: object): StoreHost {
  const host = new StoreHost('n1', ['n1', 'n2'], { rules: paper })
  host.fire('election')
  host.receive('n2', { type: 'Vote', term: 1, granted: true, ...vote } as Message)
  return host
}

describe('the first entry of a cluster', () => {
  it.each([
    { vote: {}, hasFounding: false, hasLimits: false },
    { vote: { disk: 'founder' }, hasFounding: true, hasLimits: false },
    { vote: { disk: 'founder', version: 3 }, hasFounding: true, hasLimits: true },
  ])('has only what a founder reads that voted with $vote', ({ vote, ...expected }) => {
    const { log, founding } = founderWith(vote).inspect()
    const hasLimits = 'limits' in (log[0]?.command ?? {})
    expect({ hasFounding: founding !== undefined, hasLimits }).toEqual(expected)
  })

  it.each([4, 5, 6])('has the limits of a founder of version %i', (version) => {
    const { log } = founderWith({ disk: 'founder', version }).inspect()
    expect(log[0]?.command).toMatchObject({ limits: { negatedVersion: -version } })
  })

  it('gets no vote with a version for an older candidate, which would refuse it', () => {
    const host = new StoreHost('n2', ['n1', 'n2'], { rules: paper })
    const request = { type: 'RequestVote', term: 1, lastIndex: 0, lastTerm: 0, founding: 5 }
    host.receive('n1', request)
    expect(host.sent('Vote')).toEqual([{ type: 'Vote', term: 1, granted: true, disk: 'founder' }])
  })
})

describe('a node whose log has limits', () => {
  const rejection = {
    type: 'AppendResult',
    term: 1,
    success: false,
    rejected: 1,
    hintIndex: 0,
    hintTerm: 0,
  }
  const leader = (): StoreHost => founderWith({ disk: 'founder', version: 3 })

  it('refuses an empty follower of version 1, which would overlook the limits', () => {
    const host = leader()
    host.receive('n2', rejection)
    expect(host.inspect().refused).toEqual({ 'of an older version': 1 })
    expect(host.marks).toContain('met an older version')
  })

  it('names an empty follower of version 2, which refuses its entries', () => {
    const host = leader()
    host.receive('n2', { ...rejection, isBlank: true } as Message)
    for (const now of [2000, 4000]) {
      host.now = now
      host.fire('heartbeat')
    }
    expect(host.marks).toContain('waits for an upgrade')
  })

  it('refuses a snapshot without limits', () => {
    const { cluster } = upgraded(2)
    cluster.campaign('n1')
    const { configuration } = cluster.at('n2').raft.log
    const content = { time: 0, offset: 0, pieces: [], sessions: [], done: false, checksum: 0 }
    const chunk = { type: 'InstallSnapshot', term: 9, index: 99, lastTerm: 9, configuration }
    cluster.at('n2').receive('n3', { ...chunk, ...content })
    expect(cluster.inspect('n2').refused).toEqual({ 'of an older version': 1 })
  })
})

describe('a cluster with a member of version 3', () => {
  const put = { type: 'put', key: 'a', value: 'x'.repeat(1000) } as const

  /** The member answers with its version, and gets a snapshot. Returns all that was sent to it. */
  function mixed() {
    const { cluster, settings } = upgraded(2)
    const sent: string[] = []
    settings.set('n1', { snapshotEntries: 1, keepEntries: 0 })
    cluster.crash('n1')
    cluster.restart('n1')
    cluster.cut((one) => {
      if (one.to === 'n3') sent.push(JSON.stringify(one.message))
      return versionOf('n3')(one)
    })
    cluster.campaign('n1')
    cluster.at('n1').receive('n3', { type: 'Version', version: 3 } as Message)
    cluster.beat('n1')
    cluster.crash('n3')
    cluster.apply('n1', put)
    cluster.restart('n3')
    for (let beat = 0; beat < 4; beat++) cluster.beat('n1')
    return { cluster, sent: sent.join() }
  }
  const usedBytesOf = (cluster: StoreCluster): number[] =>
    ids.map((id) => cluster.at(id).node.store.usedBytes)

  it('sends that member limits and snapshots only in the form that it reads', () => {
    const { cluster, sent } = mixed()
    expect(cluster.at('n3').marks).toContain('installed a snapshot')
    expect(sent).toContain('"limits"')
    expect(sent).not.toMatch(/negatedVersion|shared-change/)
  })

  it('counts the quota as that member does, and anew on all nodes once it is upgraded', () => {
    const { cluster } = mixed()
    const [before = 0] = usedBytesOf(cluster)
    expect(usedBytesOf(cluster)).toEqual([before, before, before])
    cluster.heal()
    cluster.pass(2000)
    for (let beat = 0; beat < 2; beat++) cluster.beat('n1')
    const [after = 0] = usedBytesOf(cluster)
    expect(usedBytesOf(cluster)).toEqual([after, after, after])
    expect(before - after).toBeGreaterThan(1000)
  })
})

it('a cluster counts characters until its member of version 4 is upgraded', () => {
  const { cluster } = upgraded(2)
  const grownBy = (key: string): number[] => {
    const before = ids.map((id) => cluster.at(id).node.store.usedBytes)
    cluster.apply('n1', { type: 'put', key, value: '好'.repeat(1000) })
    cluster.beat('n1')
    return ids.map((id, at) => cluster.at(id).node.store.usedBytes - (before[at] as number))
  }
  cluster.cut(versionOf('n3'))
  cluster.campaign('n1')
  cluster.at('n1').receive('n3', { type: 'Version', version: 4 } as Message)
  cluster.beat('n1')
  expect(cluster.at('n3').node.node.replica.limits).toMatchObject({ negatedVersion: -4 })
  expect(grownBy('a')).toEqual([1074, 1074, 1074])
  cluster.heal()
  cluster.pass(2000)
  for (let beat = 0; beat < 2; beat++) cluster.beat('n1')
  expect(grownBy('b')).toEqual([3074, 3074, 3074])
})

it('a cluster sends neither puts nor a confirming request until its member of version 5 is upgraded', () => {
  const { cluster } = upgraded(2)
  const puts = { type: 'puts', puts: [{ key: 'a', value: '1' }] }
  const readIndex = (): unknown => {
    const read = { type: 'ClientRead', id: 1, op: { type: 'get', key: 'a' }, from: 'any' }
    cluster.ask('n2', 'reader', read)
    const sent = cluster.onTheirWay.find(({ message }) => message.type === 'ReadIndex')
    cluster.deliver()
    return sent?.message
  }
  cluster.cut(versionOf('n3'))
  cluster.campaign('n1')
  cluster.at('n1').receive('n3', { type: 'Version', version: 5 } as Message)
  cluster.beat('n1')
  expect(cluster.apply('n1', puts)).toMatchObject({ type: 'malformed' })
  expect(readIndex()).not.toHaveProperty('confirms')
  cluster.heal()
  cluster.pass(2000)
  for (let beat = 0; beat < 2; beat++) cluster.beat('n1')
  expect(cluster.apply('n1', puts)).toMatchObject({ value: { type: 'puts' } })
  expect(readIndex()).toHaveProperty('confirms', true)
})

it('a snapshot of version 1 is refused as such', () => {
  const host = new StoreHost('n2', ids)
  host.receive('n1', { type: 'InstallSnapshot', term: 1, items: [] } as Message)
  expect(host.marks).toContain('met an older version')
})

it.each([{ type: 'later' }, { ...olderDisk(2)[1], command: { type: 'later' } }])(
  'a node does not start from a disk with the unknown record %j',
  (record) => {
    expect(() => new StoreHost('n1', ids, { disk: [record as WalEntry] })).toThrow(/version/)
  },
)
