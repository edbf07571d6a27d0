import type { NodeId } from '@lockstep/process'
import { hasQuorum } from '@lockstep/process/replication'
import { groupsOf } from '../core/configuration.ts'
import type { RaftView } from '../core/view.ts'

/**
 * Whether a cluster survives the loss of all of these disks: a majority of the voters keeps its own. That
 * must hold in every configuration that a node could still use.
 *
 * ```
 * voters n1 n2 n3                          n1 may lose its disk
 * voters n1                                n1 may not: a forced change has removed the others
 * voters n1 n2 n3, but n1 n2 on n2's disk  n1 may not: n2 would ask only n1, which has forgotten all
 * ```
 */
export function areSpare(
  disks: ReadonlySet<NodeId>,
  views: ReadonlyMap<NodeId, unknown>,
  down: readonly NodeId[] = [],
): boolean {
  const known = [...views.values()] as readonly RaftView[]
  const groups = known.flatMap((view) => groupsOf(view))
  // A node that is down, or has not synced its log, may come back with earlier members, even if it was
  // removed since. And a cluster that nobody has founded yet needs all of its founders.
  const isSettled =
    down.length === 0 &&
    groups.flat().every((id) => views.has(id)) &&
    known.every(({ durable, last }) => last > 0 && durable === last)
  return isSettled && hasQuorum(groups, (id) => !disks.has(id))
}
