import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Message } from '@lockstep/process'
import type { StoreOp, TxnStep } from '@lockstep/raft'
import { eventually, type Format } from '../format.ts'
import { type Members, type StoreCluster, withStore } from './store-cluster.ts'

const everyKey = { key: '\0', end: '\0' }
const hourMs = 3_600_000

const txnOf = (success: readonly TxnStep[]): StoreOp => ({
  type: 'txn',
  compare: [],
  success,
  failure: [],
})

/** Keys with a past, a lease with a key, and a lease that was revoked. */
export async function fillStore(cluster: StoreCluster): Promise<void> {
  const operations: readonly StoreOp[] = [
    ...['a', 'b', 'c', 'a', '键'].map(
      (key, at): StoreOp => ({ type: 'put', key, value: `值 ${at}` }),
    ),
    { type: 'put', key: 'long', value: 'x'.repeat(2000) },
    { type: 'delete', key: 'b' },
    { type: 'grant', lease: 7, ttlMs: hourMs },
    { type: 'grant', lease: 8, ttlMs: hourMs },
    txnOf([7, 8].map((lease) => ({ type: 'put', key: `leased/${lease}`, value: '', lease }))),
    { type: 'revoke', lease: 8 },
    { type: 'compact', revision: 3 },
  ]
  for (const op of operations) await cluster.apply(op)
}

/** The keys and leases of one node. */
export async function contentOf(cluster: StoreCluster, id: string): Promise<object> {
  const lease = await cluster.read(id, { type: 'time-to-live', lease: 7, keys: true })
  return {
    keys: await cluster.read(id, { type: 'range', ...everyKey }),
    leases: await cluster.read(id, { type: 'leases' }),
    // The time that is left depends on the run.
    lease: { ...lease, ttlMs: undefined },
  }
}

/** n1 keeps its whole log, and n2 takes snapshots. */
const pair: Members = { n1: {}, n2: { snapshotEntries: 20, keepEntries: 2 } }

/** The two disks of one cluster, which must lead to equal states. */
export const raftDisks: Format = {
  name: 'raft-disks',
  needs: 'packages/raft',
  write: (version, directory) =>
    withStore(version, directory, pair, async (cluster) => {
      await fillStore(cluster)
      // A client that never hears the large answer to its write, and will ask again.
      const session = { client: await cluster.openSession(), seq: 1, received: 0 }
      const op = txnOf([{ type: 'put', key: 'long', value: 'once', prevKv: true }])
      const request = { type: 'ClientRequest', session, op }
      await cluster.ask(request)
      await writeFile(join(directory, 'request.json'), JSON.stringify(request))
      for (let at = 0; at < 10; at++) await cluster.apply({ type: 'put', key: 'c', value: `${at}` })
      await eventually('a snapshot', async () =>
        (await readdir(join(directory, 'n2'))).find((file) => file.endsWith('.snapshot')),
      )
      await cluster.apply({ type: 'cas', key: 'after', from: null, to: 'the snapshot' })
    }),
  read: (version, directory) =>
    withStore(version, directory, pair, async (cluster) => {
      const request = JSON.parse(await readFile(join(directory, 'request.json'), 'utf8')) as Message
      const retry = await cluster.ask(request)
      await cluster.apply({ type: 'put', key: 'new', value: 'written after the start' })
      const watch = {
        type: 'Watch',
        range: everyKey,
        filter: { prevKv: true },
        fromRevision: 4,
        waitMs: 0,
      }
      const nodes = cluster.nodes.map(async ({ id }) => ({
        ...(await contentOf(cluster, id)),
        past: await cluster.read(id, { type: 'range', ...everyKey, revision: 4 }),
        compacted: await cluster.read(id, { type: 'range', ...everyKey, revision: 2 }),
        events: await cluster.askNode(id, watch),
      }))
      return { retry, nodes: await Promise.all(nodes) }
    }),
}

/**
 * Operations above the default limits. The first release carried them out and the second one refused
 * them, and each log must keep its meaning.
 */
export const raftLarge: Format = {
  name: 'raft-large',
  needs: 'packages/raft',
  write: (version, directory) =>
    withStore(version, directory, { n1: {} }, async (cluster) => {
      for (let from = 0; from <= 10_000; from += 100) {
        const keys = Array.from({ length: 100 }, (_, at) => `k${from + at}`)
        await cluster.apply(txnOf(keys.map((key) => ({ type: 'put', key }))))
      }
      await cluster.apply(txnOf([{ type: 'delete-range', key: 'k', end: 'l' }]))
      const value = 'x'.repeat(750_000)
      for (const key of ['p1', 'p2', 'p3']) await cluster.apply({ type: 'put', key, value })
      await cluster.apply(
        txnOf([
          { type: 'put', key: 'beside a large read', value: 'written' },
          { type: 'range', key: 'p', end: 'q' },
        ]),
      )
      await cluster.apply({ type: 'put', key: 'after a large answer', value: 'written' })
    }),
  read: (version, directory) =>
    withStore(version, directory, { n1: {} }, async (cluster) => ({
      removed: await cluster.read('n1', { type: 'range', key: 'k', end: 'l', countOnly: true }),
      written: await cluster.read('n1', { type: 'range', key: 'a', end: 'c' }),
    })),
}

const underQuota: Members = { n1: { quotaBytes: 20_000 } }

/** Chinese text that fits the quota in characters, but not in bytes, which version 5 of the limits counts. */
export const raftQuota: Format = {
  name: 'raft-quota',
  needs: 'packages/raft/src/store/hash-server.ts',
  write: (version, directory) =>
    withStore(version, directory, underQuota, async (cluster) => {
      for (let at = 0; at < 12; at++)
        await cluster.apply({ type: 'put', key: `k${at}`, value: '值'.repeat(1_000) })
    }),
  read: (version, directory) =>
    withStore(version, directory, underQuota, async (cluster) => ({
      written: await cluster.read('n1', { type: 'range', ...everyKey }),
      next: await cluster.apply({ type: 'put', key: 'next', value: '' }),
    })),
}
