import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Lab, Scenario } from '@lockstep/sim'

/** A closed loop on a network with fixed delays. */
export interface FidelityExperiment {
  readonly name: string
  readonly lab: string
  readonly nodes: number
  readonly clients: number
  /** The one-way delay of every link within a site. */
  readonly delayMs: Milliseconds
  /** A second site, which has neither the leader nor clients. */
  readonly far?: { readonly nodes: number; readonly delayMs: Milliseconds }
  /** The only node that the clients know. */
  readonly entry?: 'leader' | 'follower'
}

const raft = { lab: 'raft', nodes: 3, clients: 4 }
const zab = { lab: 'zab', nodes: 3, clients: 4 }
// With more clients, chance would decide who waits for a locked account.
const xa = { lab: 'tx', nodes: 1, clients: 1 }

export const experiments: readonly FidelityExperiment[] = [
  { name: 'Raft', ...raft, delayMs: 20 },
  { name: 'Raft', ...raft, delayMs: 80 },
  { name: 'Raft, 2 of 5 far', ...raft, nodes: 5, delayMs: 20, far: { nodes: 2, delayMs: 80 } },
  { name: 'Raft, 3 of 5 far', ...raft, nodes: 5, delayMs: 20, far: { nodes: 3, delayMs: 80 } },
  { name: 'ZAB, at the leader', ...zab, delayMs: 20, entry: 'leader' },
  // Among three, a follower commits early, and is as fast as the leader.
  { name: 'ZAB, at a follower of 5', ...zab, nodes: 5, delayMs: 20, entry: 'follower' },
  { name: 'ZAB, at a follower of 5', ...zab, nodes: 5, delayMs: 80, entry: 'follower' },
  { name: 'Two-phase commit', ...xa, delayMs: 20 },
  { name: 'Two-phase commit', ...xa, delayMs: 80 },
]

/** The sites of an experiment. The leader is the first of `nodes`. */
export function placementOf(
  { far }: FidelityExperiment,
  nodes: readonly NodeId[],
): Pick<Scenario, 'sites' | 'links'> {
  if (far === undefined) return {}
  return {
    sites: { near: [], far: nodes.slice(-far.nodes) },
    links: [{ between: ['near', 'far'], delayMs: far.delayMs }],
  }
}

/** The lab with clients that know only the experiment's entry. The leader is the first of `nodes`. */
export function withEntry(lab: Lab, { entry }: FidelityExperiment, nodes: readonly NodeId[]): Lab {
  if (entry === undefined) return lab
  const known = entry === 'leader' ? nodes.slice(0, 1) : nodes.slice(1, 2)
  return { ...lab, client: (seat) => lab.client({ ...seat, nodes: known }) }
}
