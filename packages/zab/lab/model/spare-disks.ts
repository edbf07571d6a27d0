import type { NodeId } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import { nodeIds } from '@lockstep/sim'
import type { ZabView } from '#library/core/view'

/** The fields of a scenario that define its ensemble. */
interface Ensemble {
  readonly nodes: number
  readonly config: { readonly observers: number }
}

/** The last servers are observers, and at least one votes. */
export function membersOf({ nodes, config }: Ensemble): {
  readonly voters: readonly NodeId[]
  readonly observers: readonly NodeId[]
} {
  const ids = nodeIds(nodes)
  const votersCount = Math.max(1, nodes - config.observers)
  return { voters: ids.slice(0, votersCount), observers: ids.slice(votersCount) }
}

/** Observers may always lose their disks, and voters if the others are a majority. */
export function losableDisks(ensemble: Ensemble): readonly NodeId[] {
  const { voters, observers } = membersOf(ensemble)
  return voters.length > majority(voters.length) ? [...voters, ...observers] : observers
}

/**
 * Whether `docs/reference/zab.md` promises that an ensemble survives the loss of these disks: a majority of the voters
 * keep theirs. A server that is serving again after an earlier loss has resynchronized, so in time every disk
 * may be replaced.
 */
export function areSpare(
  disks: ReadonlySet<NodeId>,
  views: ReadonlyMap<NodeId, unknown>,
  _down?: readonly NodeId[],
  ensemble: Ensemble = { nodes: views.size, config: { observers: 0 } },
): boolean {
  const { voters } = membersOf(ensemble)
  const next = [...disks].at(-1)
  const isBack = (id: NodeId): boolean =>
    id !== next && (views.get(id) as ZabView | undefined)?.isServing === true
  return voters.filter((id) => !disks.has(id) || isBack(id)).length >= majority(voters.length)
}
