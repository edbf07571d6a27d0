import { join } from 'node:path'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { everyKey } from '../../src/index.ts'
import {
  connectRaft,
  type ConnectRaftOptions,
  startRaft,
  type StartRaftOptions,
} from '../../src/node/index.ts'

const client = { timeoutMs: 50_000 }
const patiently = { timeout: 50_000 }

/** Addresses and disks for some nodes. What a test starts ends with the test. */
async function site(size: number) {
  const directory = await temporaryDirectory('lockstep-start-raft-')
  onTestFinished(() => directory.remove())
  const { path } = directory
  const ports = await freePorts(size)
  const peers = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `127.0.0.1:${port}`]))
  const start = async (id: string, options: Partial<StartRaftOptions> = {}) => {
    const own = { id, directory: join(path, id), bootstrapDelayMs: 0 }
    const node = await startRaft({ ...own, peers, client, ...options })
    onTestFinished(() => node.stop())
    return node
  }
  const connect = (options: Partial<ConnectRaftOptions> = {}) => {
    const connection = connectRaft({ peers, client, ...options })
    onTestFinished(() => connection.close())
    return connection
  }
  return { path, peers, start, connect }
}

describe('nodes that one call starts', () => {
  it('count together with clients that were given no names, and refuse calls after their end', async () => {
    const { start, connect } = await site(3)
    const nodes = await Promise.all([start('n1'), start('n2'), start('n3')])
    await Promise.all(nodes.map((node) => node.ready()))
    await expect.poll(() => nodes.filter(({ isLeader }) => isLeader).length, patiently).toBe(1)
    const all = [...nodes, connect(), connect()]
    const counts = await Promise.all(all.map(({ store }) => store.increment('x')))
    expect(counts.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5])

    const watched = nodes[0].store.watch({ key: 'never' }).next()
    await Promise.all(nodes.map((node) => node.stop()))
    expect(await watched).toMatchObject({ done: true })
    expect(nodes.some(({ isLeader }) => isLeader)).toBe(false)
    await expect(nodes[0].store.put('x', '1')).rejects.toMatchObject({
      code: 'closed',
      maybeApplied: false,
    })
    await expect(nodes[0].ready()).rejects.toMatchObject({ code: 'closed' })
  })

  it('find a new leader at its address in the log, also a node and a client that missed its coming', async () => {
    const {
      peers: { n4: address = '', ...peers },
      start,
      connect,
    } = await site(4)
    const [n1, n2, n3] = await Promise.all([
      start('n1', { peers }),
      start('n2', { peers }),
      start('n3', { peers }),
    ])
    await Promise.all([n1.ready(), n2.ready(), n3.ready()])
    await n3.stop()
    const n4 = await start('n4', { join: true })
    // An election may leave the outcome of a change open, so the test asks until the change shows.
    const steps = [
      [{ type: 'add-learner', id: 'n4', address }, 'learners', 'n4'],
      [{ type: 'promote', id: 'n4' }, 'voters', 'n4'],
      ...['n3', 'n2', 'n1'].map((id) => [{ type: 'demote', id }, 'learners', id] as const),
    ] as const
    for (const [step, list, id] of steps) {
      const change = async () => {
        await n1.store.try.changeMembership({ steps: [step] })
        return (await n1.store.members())[list]
      }
      await expect.poll(change, patiently).toContain(id)
    }
    await expect.poll(() => n4.isLeader, patiently).toBe(true)
    const back = await start('n3', { peers })
    await back.ready()
    expect(back.view()).toMatchObject({ leader: 'n4', membership: 'learner' })
    expect(await connect({ peers }).store.increment('x')).toBe(1)
  })

  it('replicate a machine of your own, and have its state after a restart', async () => {
    const { path: directory, peers } = await site(1)
    for (const expected of [2, 4]) {
      let sum = 0
      const machine = {
        apply: (by: number) => (sum += by),
        query: () => sum,
        save: () => sum,
        restore: (saved: number) => void (sum = saved),
      }
      const node = await startRaft({
        id: 'n1',
        peers,
        directory,
        machine,
        client,
        bootstrapDelayMs: 0,
      })
      onTestFinished(() => node.stop())
      expect(await node.client.propose(2)).toBe(expected)
      await node.stop()
    }
  })

  it('bootstrap no cluster during their delay', async () => {
    const config = { electionTimeoutMinMs: 10, electionTimeoutMaxMs: 20, heartbeatMs: 5 }
    const node = await (await site(1)).start('n1', { config, bootstrapDelayMs: 600_000 })
    await expect(node.ready({ timeoutMs: 150 })).rejects.toThrow('its disk is empty')
  })

  it('give the events of a namespace, and throw when they are compacted', async () => {
    const { store } = await (await site(1)).start('n1')
    const app = store.namespace('app/')
    await store.put('other', '1')
    await app.put('x', '1')
    const { revision } = await app.deleteRange(everyKey)
    const events = []
    for await (const batch of app.watch(everyKey, { fromRevision: 1, prevKv: true })) {
      events.push(...batch.events)
      if (batch.revision >= revision) break
    }
    expect(events).toMatchObject([{ kv: { key: 'x' } }, { key: 'x', prevKv: { key: 'x' } }])
    await store.compact(revision)
    await expect(app.watch(everyKey, { fromRevision: 1 }).next()).rejects.toMatchObject({
      code: 'compacted',
    })
  })
})

describe('a mistake in the options', () => {
  it('reaches the caller with the reason of the node', async () => {
    const {
      peers: { n1 = '' },
      start,
      connect,
    } = await site(1)
    await start('n1', { secret: 'right' })
    const mistakes = {
      'wrong-secret': { secret: 'wrong' },
      'secret-needed': {},
      'wrong-cluster': { cluster: 'other' },
      'wrong-node': { peers: { n2: n1 } },
      'not-a-node': { peers: { n1: `ws://${n1}/raft` } },
    }
    for (const [reason, options] of Object.entries(mistakes)) {
      const { store } = connect({ ...options, client: { timeoutMs: 3_600_000 } })
      const refused = {
        code: 'refused',
        maybeApplied: false,
        message: expect.stringContaining(reason),
      }
      await expect(store.put('x', '1')).rejects.toMatchObject(refused)
      await expect(store.get('x', { from: 'any' })).rejects.toMatchObject(refused)
      await expect(store.watch(everyKey).next()).rejects.toMatchObject(refused)
    }
  })

  it('ends the wait of a node that its peers refuse', async () => {
    const { start } = await site(2)
    const node = await start('n1')
    await expect(node.ready({ timeoutMs: 1 })).rejects.toMatchObject({ code: 'timeout' })
    await start('n2', { cluster: 'other' })
    await expect(node.ready()).rejects.toThrow('n2 refuses the link (wrong-cluster)')
  })

  it.each<[object, string]>([
    [{ id: 'constructor' }, 'is not one of the peers'],
    [{ join: true, bootstrap: true }, 'both join a cluster and bootstrap one'],
    [{ joins: true }, 'joins is not an option'],
    [{ config: { heartbeat: 1 } }, 'heartbeat is not an option'],
    [{ peers: { n1: '127.0.0.1:0', n2: 'nowhere' } }, "'nowhere' is not an address"],
    [{ listen: '0.0.0.0:0' }, 'has no secret'],
  ])('is refused at the start: %j', async (options, text) => {
    await expect((await site(1)).start('n1', options)).rejects.toThrow(text)
  })
})
