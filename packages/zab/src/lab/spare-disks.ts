import type { NodeId } from '@lockstep/process'
import type { ZabView } from '../core/view.ts'

/**
 * Whether an ensemble survives the loss of all of these disks: enough voters for an election keep their
 * own. The disks of observers do not count.
 */
export function areSpare(disks: ReadonlySet<NodeId>, views: ReadonlyMap<NodeId, unknown>): boolean {
  const [seen] = [...views.values()] as readonly ZabView[]
  return seen !== undefined && seen.voters.filter((id) => !disks.has(id)).length >= seen.needed
}
