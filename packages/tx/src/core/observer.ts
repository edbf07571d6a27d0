import type { BranchEnd } from './resource.ts'

/**
 * Hears what a coordinator does by itself, for logs, metrics and alarms. Its errors are ignored: they
 * must not change what a caller is told.
 */
export interface TxObserver {
  /** The commit is in the log. From here on, no crash can undo the transaction. */
  decided?(transaction: string): void
  /** Recovery brought a part to its end after `run` could not. */
  recovered?(transaction: string, resource: string, end: 'committed' | 'rolled-back'): void
  /**
   * A part of a committed transaction did not commit, because somebody else ended it. The
   * participants contradict each other, and a person must mend the data.
   */
  damaged?(transaction: string, resource: string, end: BranchEnd): void
  /** A resource did not do what recovery asked it to do. Recovery asks again. */
  failed?(resource: string, error: unknown): void
}
