import { StoreClient, storeShapes } from '@lockstep/raft'
import { labNamed } from '@lockstep/playground/areas'
import { TreeClient, type TreeOutcome } from '@lockstep/zab'
import { EtcdStore } from './etcd-store.ts'
import { type LiveProgram, LiveStore } from './live-store.ts'
import type { Lane } from './load.ts'
import { ZooKeeperStore } from './zookeeper-store.ts'

const timeoutMs = 60_000

/** The store of Raft. Its reads are linearizable. */
export const raftProgram = (): LiveProgram => ({
  lab: labNamed('raft'),
  shapes: storeShapes,
  laneOf: (port, nodes) => {
    const client = new StoreClient(port, { nodes, timeoutMs })
    return {
      put: (key, value) => client.put(key, value),
      get: async (key) => void (await client.get(key)),
    }
  },
})

/** The tree of ZAB. A read is answered by one server from its own state, as in ZooKeeper. */
export const treeProgram = (): LiveProgram => ({
  lab: labNamed('zk'),
  laneOf: (port, nodes) => {
    const client = new TreeClient(port, { nodes, timeoutMs })
    return {
      put: async (key, value) => {
        const outcome = await client.set(`/${key}`, value)
        const isMissing = outcome.type === 'failed' && outcome.code === 'no-node'
        const made = isMissing ? await client.create(`/${key}`, value) : outcome
        const isThere = made.type === 'failed' && made.code === 'node-exists'
        if (!isThere) acknowledged(made)
      },
      get: async (key) => acknowledged(await client.get(`/${key}`)),
    }
  },
})

/** Three processes of a store, and lanes to them. */
export interface Store {
  readonly pids: readonly number[]
  open(connections: number, lanes: number): Promise<readonly Lane[]>
  stop(): Promise<void>
}

/** The stores that can be measured, ours and what people would use instead. */
export const stores = {
  raft: () => LiveStore.start(raftProgram()),
  etcd: () => EtcdStore.start(),
  zab: () => LiveStore.start(treeProgram()),
  zookeeper: () => ZooKeeperStore.start(),
} as const satisfies Readonly<Record<string, () => Promise<Store>>>

/** The name of a store. */
export type StoreName = keyof typeof stores

function acknowledged(outcome: TreeOutcome<unknown>): void {
  if (outcome.type !== 'ok') throw new Error(`not acknowledged: ${outcome.text}`)
}
