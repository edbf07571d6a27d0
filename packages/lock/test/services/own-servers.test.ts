import { connectClient, type LiveClient, type RunningNode, startNode } from '@lockstep/host'
import type { Build } from '@lockstep/process'
import { replicatedStore, StoreClient } from '@lockstep/raft'
import { type TemporaryDirectory, temporaryDirectory } from '@lockstep/servers'
import { TreeClient, treeServer } from '@lockstep/zab'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { LockStore } from '../../src/core/lock-store.ts'
import type { Locks } from '../../src/core/locks.ts'
import { leasedKeySessions } from '../../src/queue/leased-key-sessions.ts'
import { QueueLockStore } from '../../src/queue/queue-lock-store.ts'
import { raftKeys, raftLocks } from '../../src/raft/raft-locks.ts'
import { zabLocks } from '../../src/zab/index.ts'
import { zabSession } from '../../src/zab/zab-session.ts'
import { treeQueues } from '../../src/zookeeper/tree-queues.ts'
import { forwarding } from '../forwarding.ts'
import { locksHold, sharedLocksHold, ttlMs } from '../lock-suite.ts'
import { RealBench } from './real-bench.ts'

const nodes = ['n1']
const patient = { nodes, timeoutMs: 60_000, attemptTimeoutMs: 10_000 }
const sessionMsOf = (isSilent: boolean): number => (isSilent ? ttlMs : 30_000)

interface Kind {
  readonly name: string
  readonly build: Build
  readonly store: (port: LiveClient, isSilent: boolean) => LockStore
  readonly locks: (port: LiveClient) => Locks
}

const kinds: readonly Kind[] = [
  {
    name: 'a store of Raft',
    build: replicatedStore({ nodes }),
    store: (port, isSilent) => {
      const keys = raftKeys(new StoreClient(port, patient).try)
      return new QueueLockStore(leasedKeySessions(keys, { sessionMs: sessionMsOf(isSilent) }))
    },
    locks: (port) => raftLocks({ raft: new StoreClient(port, patient), answerMs: 60_000 }),
  },
  {
    name: 'a tree of ZAB',
    build: treeServer({ voters: nodes, syncLimitMs: 30_000 }),
    store: (port, isSilent) => {
      const silence = new AbortController()
      const options = {
        ...patient,
        sessionTimeoutMs: sessionMsOf(isSilent),
        signal: silence.signal,
      }
      const store = new QueueLockStore(
        treeQueues(() => zabSession(new TreeClient(port, options)), {}),
      )
      // The client keeps its session alive by itself, until it is told to send nothing more.
      const ask: LockStore['ask'] = (...question) =>
        store.ask(...question).finally(() => void setImmediate(() => silence.abort()))
      return isSilent ? { ...forwarding(store), ask } : store
    },
    locks: (port) => zabLocks({ connect: () => new TreeClient(port, patient), answerMs: 60_000 }),
  },
]

describe.each(kinds)('locks in $name', ({ build, store, locks }) => {
  let directory: TemporaryDirectory
  let node: RunningNode
  const ports: LiveClient[] = []
  const bench = new RealBench((isSilent) => store(newPort(), isSilent))

  function newPort(): LiveClient {
    const port = connectClient({ id: `c${ports.length}`, cluster: 'test', nodes: { n1: node.url } })
    ports.push(port)
    return port
  }

  beforeAll(async () => {
    directory = await temporaryDirectory('lockstep-locks-')
    node = await startNode({
      id: 'n1',
      cluster: 'test',
      directory: directory.path,
      build,
      segmentBytes: 1 << 20,
    })
  })
  afterAll(async () => {
    await bench.close()
    await Promise.all(ports.map((port) => port.close()))
    await node.stop()
    await directory.remove()
  })

  test('end when they are closed, and tell their holders', async () => {
    const closing = locks(newPort())
    const lock = await closing.acquire('closed')
    await closing.close()
    expect(lock.signal.reason).toMatchObject({ code: 'lost' })
    const next = await bench.client().acquire('closed', { waitMs: 0 })
    expect(next.token).toBeGreaterThan(lock.token)
  })

  describe.concurrent('while the server runs', () => {
    locksHold(() => bench)
    sharedLocksHold(() => bench)
  })
})
