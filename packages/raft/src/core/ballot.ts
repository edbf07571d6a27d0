import type { NodeId } from '@lockstep/process'
import { type Groups, hasQuorum, majority } from '@lockstep/process/replication'
import type { VoterDisk } from './voter-disk.ts'

/** Decides whether votes elect a leader: the rule in `rules.ts`. */
export interface Electing {
  isElected(groups: Groups, disks: { get(voter: NodeId): VoterDisk | undefined }): boolean
}

/**
 * The votes of one election. Each voter counts once in each of its groups. No other node counts.
 */
export class Ballot {
  /** The voters that granted their vote, each with what its disk holds. */
  readonly granted: Map<NodeId, VoterDisk> = new Map()
  readonly refused: Set<NodeId> = new Set()
  readonly #groups: Groups
  readonly #rules: Electing

  constructor(groups: Groups, rules: Electing) {
    this.#groups = groups
    this.#rules = rules
  }

  /** How many votes the larger group needs. */
  get needed(): number {
    return Math.max(0, ...this.#groups.map((group) => majority(group.length)))
  }

  get isWon(): boolean {
    return this.#rules.isElected(this.#groups, this.granted)
  }

  /** Whether a majority granted its vote, and it does not count because of its disks. */
  get lacksDisks(): boolean {
    return !this.isWon && hasQuorum(this.#groups, (id) => this.granted.has(id))
  }

  /** Whether too many voters refused: the others are no longer enough. */
  get isLost(): boolean {
    return !hasQuorum(this.#groups, (id) => !this.refused.has(id))
  }
}
