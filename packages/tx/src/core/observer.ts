import type { Observer } from '@lockstep/process/observe'
import type { BranchEnd } from './resource.ts'

/**
 * An `Observer`, or a coordinator's callbacks for logs, metrics and alerts. Their errors are ignored, so they
 * cannot change a result.
 */
export interface TxObserver extends Partial<Observer> {
  /** The commit is in the log. From here on, no crash can undo the transaction. */
  decided?(transaction: string): void
  /** Recovery resolved a branch that `run` could not. */
  recovered?(transaction: string, resource: string, end: 'committed' | 'rolled-back'): void
  /**
   * A heuristic outcome: a branch of a committed transaction was ended from outside, and did not commit. The
   * participants are inconsistent, and an operator must repair the data.
   */
  damaged?(transaction: string, resource: string, end: BranchEnd): void
  /** A recovery request to a resource failed, or a save in the `decision log`, which is then the name. Both are retried. */
  failed?(resource: string, error: unknown): void
}
