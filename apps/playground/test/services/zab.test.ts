import type { NodeId } from '@lockstep/process'
import { holderOf } from '@lockstep/cluster'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { count, keys, LiveTest, work } from './workload.ts'

const zab = labs.find(({ name }) => name === 'zab')

/** Starts clients, and lets something happen while they work. */
async function during(
  live: LiveTest,
  clients: readonly NodeId[],
  happens: (leader: NodeId) => Promise<void>,
): Promise<void> {
  const load = Promise.all(clients.map((id) => live.run(id, work(id, 80), 10)))
  await live.acknowledged(40)
  const leader = await holderOf(live.cluster, live.lab, 'leader')
  if (leader === undefined) throw new Error('nobody leads')
  await happens(leader)
  await load
}

test('three processes lose no answered write when the leader is killed, and then a disk is lost', async () => {
  if (zab === undefined) throw new Error('there is no lab of ZAB')
  await LiveTest.with({ lab: zab }, async (live) => {
    const { cluster, history } = live
    await during(live, ['c1', 'c2', 'c3'], async (leader) => {
      await cluster.apply({ do: 'crash', node: leader })
      await cluster.apply({ do: 'restart', node: leader })
    })
    await during(live, ['c4', 'c5', 'c6'], async (leader) => {
      const follower = cluster.nodes.find((id) => id !== leader) ?? leader
      await cluster.apply({ do: 'crash', node: follower })
      await cluster.apply({ do: 'restart', node: follower, wipe: true })
    })
    await live.finalReads()
    const { events } = history
    for (const judge of zab.judges) expect(judge.judge(events)).toMatchObject({ is: 'holds' })
    const reads = events.filter(({ type, client }) => type === 'ok' && client === 'final')
    expect(reads).toHaveLength(keys.length)
    expect(count(events, 'ok')).toBeGreaterThan(450)
  })
})
