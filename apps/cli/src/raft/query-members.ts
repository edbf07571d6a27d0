import { tryLinkUrl } from '@lockstep/host'
import type { StoreView } from '@lockstep/raft'
import { raftLab } from '@lockstep/raft/lab'
import { type NodeReport, NodeStates } from '../terminal/node-states.ts'
import { printDiagnostic } from '../terminal/output.ts'
import type { RunningCluster } from '../terminal/running-cluster.ts'

/**
 * Queries the given nodes, and then the members that have joined since: the log has their addresses. If empty
 * disks keep the cluster from having a leader, it says so on stderr.
 */
export async function queryMembers(
  cluster: RunningCluster,
  timeoutMs: number,
): Promise<readonly NodeReport<StoreView>[]> {
  const states = new NodeStates<StoreView>(cluster, timeoutMs, 'keys')
  const given = await states.of(cluster.urls)
  const views = given.flatMap(({ state }) => state?.view ?? [])
  const [newest] = views.toSorted((a, b) => b.term - a.term || b.last - a.last)
  const others = (newest?.addresses ?? []).filter(({ id }) => !Object.hasOwn(cluster.urls, id))
  const urls = others.map(({ id, address }) => [id, tryLinkUrl(address) ?? address] as const)
  const nodes = [...given, ...(await states.of(Object.fromEntries(urls)))]
  const seen = nodes.flatMap(({ id, state }) => (state ? [[id, state.view] as const] : []))
  const why = raftLab.live?.whyUnavailable?.(new Map(seen))
  if (why !== undefined) printDiagnostic(why)
  return nodes
}
