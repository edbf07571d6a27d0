import type { NodeId } from '@lockstep/process'
import { type Groups, hasQuorum, majority } from '@lockstep/process/replication'
import type { Rules } from './rules.ts'
import type { VoterDisk } from './voter-disk.ts'

/** Decides whether votes elect a leader. */
export type Electing = Pick<Rules, 'isElected'>

/**
 * The votes of one election. Each voter counts once in each of its groups. No other node counts.
 */
export class Ballot {
  /** The voters that granted their vote, each with what its disk holds. */
  readonly granted: Map<NodeId, VoterDisk> = new Map()
  readonly refused: Set<NodeId> = new Set()
  readonly #groups: Groups
  readonly #rules: Electing
  readonly #isIrreplaceable: boolean

  constructor(groups: Groups, rules: Electing, isIrreplaceable: boolean = false) {
    this.#isIrreplaceable = isIrreplaceable
    this.#groups = groups
    this.#rules = rules
  }

  /** How many votes the larger group needs. */
  get needed(): number {
    return Math.max(0, ...this.#groups.map((group) => majority(group.length)))
  }

  get isWon(): boolean {
    return this.#rules.isElected(this.#groups, this.granted, this.#isIrreplaceable)
  }

  /** Whether a majority granted its vote, and it does not count because of its disks. */
  get lacksDisks(): boolean {
    return !this.isWon && hasQuorum(this.#groups, (id) => this.granted.has(id))
  }

  /** Whether so many voters have blank disks that the others are no quorum. */
  get hasLostQuorum(): boolean {
    return !hasQuorum(this.#groups, (id) => this.granted.get(id) !== 'blank')
  }

  /** Whether too many voters refused: the others are no longer enough. */
  get isLost(): boolean {
    return !hasQuorum(this.#groups, (id) => !this.refused.has(id))
  }
}
