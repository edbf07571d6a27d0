import type { NodeState } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import { type Lab, labFor, type Summary } from '@lockstep/sim'
import type { Cluster, NodeStatus } from './cluster.ts'

/** A node's full status: the supervisor's information, and the state that the node reports. */
export interface Standing extends NodeStatus {
  readonly state: NodeState | undefined
  readonly summary: Summary | undefined
}

/** Queries the status of every reachable node. */
export async function standings(cluster: Cluster, lab: Lab): Promise<readonly Standing[]> {
  return Promise.all(
    cluster.status().map(async (status) => {
      const state = await cluster
        .control(status.id)
        ?.look()
        .catch(() => undefined)
      return { ...status, state, summary: state && lab.views.summary(state.view) }
    }),
  )
}

/** The node that currently has a role such as 'leader', according to the nodes' own reports. */
export async function holderOf(
  cluster: Cluster,
  lab: Lab,
  role: string,
): Promise<NodeId | undefined> {
  return labFor(lab, cluster.scenario).role(role, await viewsOf(cluster, lab))
}

/** The views of the nodes that respond. */
export async function viewsOf(cluster: Cluster, lab: Lab): Promise<ReadonlyMap<NodeId, unknown>> {
  const nodes = await standings(cluster, lab)
  return new Map(nodes.flatMap(({ id, state }) => (state ? [[id, state.view] as const] : [])))
}
