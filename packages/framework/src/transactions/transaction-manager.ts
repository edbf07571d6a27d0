import type { Milliseconds, Signal } from '@lockstep/process'
import type { TransactionMode } from './attributes.ts'
import type { Isolation } from './isolation.ts'

/** Begins and ends transactions of one resource, such as a database. */
export interface TransactionManager<T> {
  /** Whether `begin` supports `isolation`. Otherwise work that asks for a level is refused. */
  readonly hasIsolation?: boolean
  /** The mode of a transaction. Without this method, work that asks for a mode causes a warning. */
  modeOf?(transaction: T): TransactionMode | undefined
  /**
   * For a manager that enforces `timeoutMs` and `signal` itself: the signal that it aborts then. Without this
   * method, `Transactions` enforces them.
   */
  signalOf?(transaction: T): Signal
  begin(options: {
    readonly isReadOnly: boolean
    readonly isolation?: Isolation
    readonly mode?: TransactionMode
    readonly timeoutMs?: Milliseconds
    readonly signal?: Signal
  }): Promise<T>
  commit(transaction: T): Promise<unknown>
  /** `cause` is the error of the work, for logs. */
  rollback(transaction: T, cause?: unknown): Promise<unknown>
  /** Sets a savepoint for `nested` work, and returns a function that rolls back to it. */
  savepoint?(transaction: T): Promise<() => Promise<unknown>>
  /** Wraps the work of each transaction, and work that suspends one, for a manager with a context of its own. */
  around?<R>(transaction: T | undefined, work: () => Promise<R>): Promise<R>
}
