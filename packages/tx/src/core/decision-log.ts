import type { BranchEnd, BranchKey, ResourceKind } from './resource.ts'

/** The part of a decided transaction in one resource. */
export interface DecidedBranch extends BranchKey {
  /** The name of the resource in the coordinator's options. */
  readonly resource: string
  /** Default: `xa`. */
  readonly kind?: ResourceKind
}

/** A decision to commit, with everything that is needed to carry it out after a crash. */
export interface Decision {
  readonly transaction: string
  readonly branches: readonly DecidedBranch[]
  /** The part that cannot promise. The decision holds only if this part has committed. */
  readonly last?: DecidedBranch
  /**
   * How each part ended, by resource, once one of them did not commit. An operator must have ended
   * that part by hand: a heuristic outcome. The decision stays in the log until a person has seen it.
   */
  readonly ends?: Readonly<Record<string, BranchEnd>>
}

/** What a log remembers when a life of the coordinator begins. */
export interface Remembered {
  /** The name of the new life. It never repeats, and the log already holds it. */
  readonly life: string
  /** The names of the earlier lives. */
  readonly lives: readonly string[]
  /** The decisions that were never removed. */
  readonly decisions: readonly Decision[]
}

/** `expired`: the log has not answered in time. `lost`: another life has begun. */
export type LeaseState = 'held' | 'expired' | 'lost'

/**
 * The memory of a coordinator. Only decisions to commit are in it: a transaction without one is
 * rolled back.
 */
export interface DecisionLog {
  /** How the lease of this life stands, if the log has leases. Recovery needs a lease that is `held`. */
  readonly lease?: LeaseState
  /** Begins a life. From then on, no earlier life can save a decision. */
  begin(): Promise<Remembered>
  /**
   * Resolves once the decision survives every crash. Replaces an earlier one of this transaction.
   *
   * @throws {TxError} `taken-over` if the decision is certainly not in the log. After any other
   *   error nobody knows.
   */
  save(decision: Decision): Promise<void>
  /** Forgets a decision, at any later time. Never rejects. */
  remove(transaction: string): void
  /** Writes the removals that still wait. The coordinator calls this regularly. */
  flush?(): void
  close(): Promise<void>
}
