/** Diagnoses a leaderless cluster from its nodes' views. */
import type { NodeId } from '@lockstep/process'
import type { RaftView } from '@lockstep/raft'

/** The state that a node reports. */
export type ReportedView = Pick<RaftView, 'last' | 'role' | 'term' | 'voters'>

/** The reason with its remedy; `undefined` if a node leads, or if empty disks are not the reason. */
export function whyNoLeader(views: ReadonlyMap<NodeId, ReportedView>): string | undefined {
  const all = [...views.values()]
  if (all.length === 0 || all.some(({ role }) => role === 'leader')) return undefined
  const [newest] = all.filter(({ last }) => last > 0).toSorted((a, b) => b.term - a.term)
  if (newest === undefined) {
    return "No node that answers has a log. To bootstrap a new cluster, start all initial nodes and allow each to bootstrap. If the disks were lost, restore a backup, or run 'lockstep kv recover' on a disk that is left."
  }
  const lost = newest.voters.filter((id) => views.get(id)?.last === 0)
  if (2 * lost.length < newest.voters.length) return undefined
  return `There is no leader, and too many voters have lost their disks (${lost.join(', ')}). Stop all nodes, and run 'lockstep kv recover' on the one with the newest log.`
}
