import type { Milliseconds } from '@lockstep/process'
import type { BranchEnd } from '../core/resource.ts'
import type { Types } from '../core/typed-values.ts'

/** A call of an action whose try has committed. `cancel` and `confirm` get the same input. */
export interface TriedCall {
  readonly action: string
  readonly input: unknown
  /** The try's result. */
  readonly result: unknown
  /** The input and the result are JSON. This says which of their parts are dates, bigints or the like. */
  readonly types?: Types
}

/**
 * The TCC fence record: a branch's state in its business database.
 *
 * | state | what may still come |
 * |---|---|
 * | `trying` | more tries, and then one confirm or one cancel |
 * | `confirmed` | the same confirm again |
 * | `cancelled` | the same cancel again, and tries that were late |
 *
 * An unknown branch is `trying`, without calls.
 */
export interface Fence {
  readonly state: 'trying' | 'confirmed' | 'cancelled'
  /** The calls in the order of their tries. */
  readonly calls: readonly TriedCall[]
}

/** The outcome of a branch, by the state of its fence. */
export const outcomeByState: Readonly<Record<Fence['state'], BranchEnd>> = {
  trying: 'open',
  confirmed: 'committed',
  cancelled: 'rolled-back',
}

/** The result of a local transaction on a fence. */
export interface FenceChange<Value> {
  readonly value: Value
  /** The new fence. Without it, nothing changes. */
  readonly fence?: Fence
}

/** A business database that keeps a fence for each of its branches in transactions. */
export interface Fences<Session> {
  /**
   * Runs the work in one local transaction. The work changes business data by the session, and
   * returns the new fence: both become durable together, or neither does. Two changes of the same
   * fence run one after the other.
   *
   * Rejects with the error of the work, and then nothing was changed.
   */
  change<Value>(
    branch: string,
    timeoutMs: Milliseconds,
    work: (session: Session, fence: Fence) => Promise<FenceChange<Value>>,
  ): Promise<Value>
  /** The fence, or `undefined` if the database has none of this name. */
  read(branch: string): Promise<Fence | undefined>
  /** The names of all branches that begin with the prefix, and wait for a confirm or a cancel. */
  trying(prefix: string): Promise<readonly string[]>
}
