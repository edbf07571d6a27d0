import type { BranchEnd, BranchKey, ResourceKind } from './resource.ts'

/** The branch of a decided transaction in one resource. */
export interface DecidedBranch extends BranchKey {
  /** The name of the resource in the coordinator's options. */
  readonly resource: string
  /** Default: `xa`. */
  readonly kind?: ResourceKind
}

/** A decision to commit, with everything that is needed to complete it after a crash. */
export interface Decision {
  readonly transaction: string
  readonly branches: readonly DecidedBranch[]
  /** The last resource's branch, which cannot prepare. The decision holds only if this branch has committed. */
  readonly last?: DecidedBranch
  /**
   * Each branch's outcome, by resource, once one of them did not commit. An operator must have ended that
   * branch by hand: a heuristic outcome. The decision stays in the log until an operator has seen it.
   */
  readonly ends?: Readonly<Record<string, BranchEnd>>
}

/** The state that a log recovers when a coordinator incarnation (a 'life') begins. */
export interface Remembered {
  /** The name of the new incarnation. It never repeats, and the log already holds it. */
  readonly life: string
  /** The names of the earlier incarnations. */
  readonly lives: readonly string[]
  /** The decisions that were never removed. */
  readonly decisions: readonly Decision[]
}

/** `expired`: the log has not responded in time. `lost`: another incarnation has begun. */
export type LeaseState = 'held' | 'expired' | 'lost'

/** A coordinator's durable log of commit decisions. A transaction without one is rolled back (presumed abort). */
export interface DecisionLog {
  /** The state of this incarnation's lease, if the log has leases. Recovery needs a lease that is `held`. */
  readonly lease?: LeaseState
  /** True once no save can succeed before the log is opened again, as after a failed sync of a file. */
  readonly isBroken?: boolean
  /** Begins an incarnation, and fences off all earlier ones from saving decisions. */
  begin(): Promise<Remembered>
  /**
   * Resolves once the decision survives every crash. Replaces an earlier one of this transaction.
   *
   * @throws {TxError} `taken-over` if this call has certainly not saved the decision. After any other error the
   * outcome is unknown, and the coordinator saves the decision again, unless the log `isBroken`.
   */
  save(decision: Decision): Promise<void>
  /** Removes a decision lazily. Never rejects. */
  remove(transaction: string): void
  /** Writes the pending removals. The coordinator calls this regularly. */
  flush?(): void
  close(): Promise<void>
}
