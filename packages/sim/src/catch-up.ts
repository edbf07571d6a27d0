import type { Milliseconds, NodeId, Process } from '@lockstep/process'
import { microseconds } from './clock.ts'
import type { Invariants } from './lab/lab.ts'
import type { SimWorld } from './world.ts'

/** Long enough for a whole run's log, one entry at a time, on the slowest disk that a swarm draws. */
const catchUpMs: Milliseconds = 120_000

/** The last phase of a run, after the final reads: every replica catches up, and then all are compared. */
export class CatchUp {
  readonly #world: SimWorld
  readonly #invariants: Invariants
  /** When the replicas must have caught up, in microseconds. */
  #dueAt: number | undefined

  constructor(world: SimWorld, invariants: Invariants) {
    this.#world = world
    this.#invariants = invariants
  }

  /** The replicas that should have caught up, and have not. */
  get lagging(): readonly NodeId[] {
    return this.#invariants.lagging?.(this.#servers) ?? []
  }

  /** Whether the run continues for a replica. The first call starts the phase. */
  isWaiting(): boolean {
    const { now, violations } = this.#world
    this.#dueAt ??= now + microseconds(catchUpMs)
    return now < this.#dueAt && violations.length === 0 && this.lagging.length > 0
  }

  /** Compares the replicas, and records a difference. */
  compare(): void {
    const violation = this.#invariants.ended?.(this.#servers)
    if (violation === undefined) return
    const { nodes } = this.#world
    const named = violation.fact?.['node']
    const [first] = nodes.values()
    const node = (typeof named === 'string' ? nodes.get(named) : undefined) ?? first
    if (node !== undefined) this.#world.violated(node, violation)
  }

  get #servers(): ReadonlyMap<NodeId, Process | undefined> {
    return new Map(Array.from(this.#world.nodes, ([id, { process }]) => [id, process]))
  }
}
