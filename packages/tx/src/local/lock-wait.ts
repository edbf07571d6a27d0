import { type Clock, type Milliseconds, systemClock } from '@lockstep/process'
import { backoffMs, type BackoffOptions, messageOf, option } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { clockRule, anyDuration, checkTxOptions } from '../core/options.ts'
import { TxError } from '../core/tx-error.ts'

/** Options of everything that respects AT's global locks. */
export interface GlobalLockOptions {
  /**
   * For which undecided changes of AT a write or locking read waits.
   *
   * - `conditions` (default): for every row on which its result may depend. If a condition cannot be tested, that
   *   includes rows which it does not need.
   * - `keys`: for the rows that it changes or locks, as in Seata. A statement on one table that finds nothing also
   *   waits for a row that it would have matched. Any other may act on a change that is rolled back later.
   */
  readonly globalLockCheck?: 'conditions' | 'keys' | undefined
}

/** Options of an AT resource. */
export interface AtOptions extends GlobalLockOptions {
  /** How long a statement waits for a row that another transaction has changed. Default: 1 s. */
  readonly lockWaitMs?: Milliseconds
  /**
   * What a rollback compares, to find the changes of a writer without global locks.
   *
   * - `columns` (default): the columns that the branch has changed, so that a change of another one stays. It cannot
   *   see a writer that has read such a column, or has set it to the value that the branch had set.
   * - `rows`: whole rows, so that any change is a dirty write. It cannot see a writer that has left the whole row
   *   as the branch had.
   */
  readonly dirtyWriteCheck?: 'columns' | 'rows' | undefined
  readonly clock?: Clock
}

export const defaultLockWaitMs: Milliseconds = 1_000

const globalLockCheck = option.oneOf('conditions', 'keys')

/**
 * Returns the choice among the options.
 *
 * @throws {TxError} `invalid-option`.
 */
export function parseGlobalLockCheck(
  options: GlobalLockOptions | undefined,
): GlobalLockOptions['globalLockCheck'] {
  // As the callback of `map`, a function gets an index in the place of its options.
  if (typeof options === 'object') checkTxOptions(options, { globalLockCheck })
  return options?.globalLockCheck
}

/** @throws {TxError} `invalid-option`. */
export function checkAtOptions(options: AtOptions): void {
  checkTxOptions(options, {
    lockWaitMs: anyDuration,
    dirtyWriteCheck: option.oneOf('columns', 'rows'),
    clock: clockRule,
    globalLockCheck,
  })
}

/** A retryable statement. */
export interface Attempt<Value> {
  run(): Promise<Value>
  /** Whether the statement failed because another transaction has changed a row and has not ended. */
  isLocked(error: unknown): boolean
  /** Rolls the statement back and frees its database locks, which the other transaction may need. */
  undo?(): Promise<void>
  /** Waits before the next attempt, in the place of a sleep of `ms`. It must end by about `until`. */
  pause?(ms: Milliseconds, until: Milliseconds): Promise<void>
  /** How often it is retried even if the time is up. Default: 0. */
  readonly retriesMin?: number
}

/** Whether an error says that another transaction has a global lock. */
export function isRowLocked(error: unknown): boolean {
  return error instanceof TxError && error.code === 'row-locked'
}

/** A statement would have to run again, but a rollback has not undone all its effects. */
export class NotRepeatableError extends TxError {
  readonly effect: string

  /** `cause` is the failure of the last attempt. */
  constructor(effect: string, cause?: unknown) {
    const text = `the statement cannot be repeated, because no rollback undoes ${effect}`
    super('row-locked', cause === undefined ? text : `${text}: ${messageOf(cause)}`, { cause })
    this.effect = effect
  }
}

/** The first pause is short: most locks belong to a transaction that has committed, and cleans up now. */
const backoff: BackoffOptions = { firstMs: 1, longestMs: 100 }

/**
 * Runs a statement, and retries while its rows are locked.
 *
 * @throws {TxError} `row-locked` on timeout. A deadlock ends like this too.
 */
export async function whenUnlocked<Value>(
  attempt: Attempt<Value>,
  { clock = systemClock, lockWaitMs = defaultLockWaitMs }: AtOptions,
): Promise<Value> {
  const until = clock.elapsed() + lockWaitMs
  let last: unknown
  try {
    for (let pauses = 0; ; pauses++) {
      try {
        return await attempt.run()
      } catch (cause) {
        if (!attempt.isLocked(cause) || cause instanceof NotRepeatableError) throw cause
        last = cause
      }
      if (clock.elapsed() >= until && pauses >= (attempt.retriesMin ?? 0)) {
        const text = `gave up after ${lockWaitMs} ms: ${messageOf(last)}`
        throw new TxError('row-locked', text, { cause: last })
      }
      await attempt.undo?.()
      const ms = backoffMs(backoff, pauses, jitterOf(clock))
      await (attempt.pause?.(ms, until) ?? clock.sleep(ms))
    }
  } catch (error) {
    const lacksCause = error instanceof NotRepeatableError && error.cause === undefined
    throw lacksCause ? new NotRepeatableError(error.effect, last) : error
  }
}
