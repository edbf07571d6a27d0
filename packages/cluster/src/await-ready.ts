import { setTimeout as sleep } from 'node:timers/promises'
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import type { Cluster } from './cluster.ts'
import { viewsOf } from './node-status.ts'

const timeoutMs: Milliseconds = 60_000
/** Several elections. A cluster that has no leader for so long needs its operator. */
const leaderTimeoutMs: Milliseconds = 6_000
const pollMs: Milliseconds = 50

/**
 * Waits until a node's `/ready` would answer 200. Returns `false` after a minute, if the node is down, or if the
 * cluster has no leader for some seconds. A lab without a leader or without metrics has nothing to wait for.
 */
export async function awaitReady(cluster: Cluster, lab: Lab, id: NodeId): Promise<boolean> {
  if (lab.views.measures === undefined || !lab.roles.includes('leader')) return true
  const startedAt = performance.now()
  for (let ledAt = startedAt; ; await sleep(pollMs)) {
    const views = await viewsOf(cluster, lab)
    if (views.has(id) && lab.views.measures(views.get(id)).isReady) return true
    const now = performance.now()
    if (lab.role('leader', views) !== undefined) ledAt = now
    const isUp = cluster.control(id) !== undefined
    if (!isUp || now - ledAt > leaderTimeoutMs || now - startedAt > timeoutMs) return false
  }
}
