import type { Port } from '@lockstep/process'
import { defineLab, fixedOperations, nodeIds, run } from '@lockstep/sim'
import { overgrown } from '@lockstep/testing/collections'
import { expect, it } from 'vitest'
import { replicatedStore, StoreClient } from '../../src/index.ts'

const nodes = nodeIds(3)
const rounds = 60

async function round(port: Port, lasting: StoreClient, key: string): Promise<void> {
  const { lease } = await new StoreClient(port, { nodes }).grant(5000)
  const [{ revision }] = await Promise.all([
    lasting.put(key, '1', { lease }),
    lasting.get(key),
    lasting.get(key, { from: 'any' }),
    lasting.keepAlive(lease),
  ])
  for await (const _ of lasting.watch({ key }, { fromRevision: revision })) break
  await lasting.revoke(lease)
}

it.each(['index', 'lease'] as const)(
  'with reads by %s, nodes and clients keep nothing of past requests, sessions, leases and watches',
  async (reads) => {
    let done = 0
    const build = replicatedStore({ nodes, reads, sessionsMax: 5, snapshotEntries: 20 })
    const lab = defineLab({
      name: 'store',
      ...fixedOperations({ go: { type: 'go' } }),
      servers: () => nodes.map((id) => ({ id, build })),
      client: async ({ port }) => {
        const lasting = new StoreClient(port, { nodes })
        for (; done < rounds; done++) await round(port, lasting, `k${done}`)
      },
      judges: [],
    })
    const work = { script: [[0, 0, { type: 'go' }] as const], timeoutMs: 60_000 }
    const play = () => run(lab, { ...lab.scenario, work, faults: [], healMs: 60_000, quietMs: 1 })
    expect(await overgrown('packages/raft/src', 20, play)).toEqual([])
    expect(done).toBe(rounds)
  },
)
