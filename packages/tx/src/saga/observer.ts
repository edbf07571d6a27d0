import type { Observer } from '@lockstep/process/observe'

/** An `Observer`, or callbacks for saga events, for logs, metrics and alerts. Their errors are ignored. */
export interface SagaObserver extends Partial<Observer> {
  /** A step or its compensation failed. It may be retried. */
  failed?(saga: string, step: string, error: unknown): void
  /** The log holds the decision to compensate the saga. */
  undoing?(saga: string, error: unknown): void
  /** The saga has ended: all steps are done, or all are compensated. */
  ended?(saga: string, end: 'done' | 'undone'): void
}
