import { type Clock, type Milliseconds, systemClock } from '@lockstep/process'
import { backoffMs, type BackoffOptions, messageOf } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { clockRule, anyDuration, checkTxOptions } from '../core/options.ts'
import { TxError } from '../core/tx-error.ts'

/** Options of an AT resource. */
export interface AtOptions {
  /** How long a statement waits for a row that another transaction has changed. Default: 1 s. */
  readonly lockWaitMs?: Milliseconds
  readonly clock?: Clock
}

export const defaultLockWaitMs: Milliseconds = 1_000

/** @throws {TxError} `invalid-option`. */
export function checkAtOptions(options: AtOptions): void {
  checkTxOptions(options, { lockWaitMs: anyDuration, clock: clockRule })
}

/** A retryable statement. */
export interface Attempt<Value> {
  run(): Promise<Value>
  /** Whether the statement failed because another transaction has changed a row and has not ended. */
  isLocked(error: unknown): boolean
  /** Rolls the statement back and frees its database locks, which the other transaction may need. */
  undo?(): Promise<void>
}

/** Whether an error says that another transaction has a global lock. */
export function isRowLocked(error: unknown): boolean {
  return error instanceof TxError && error.code === 'row-locked'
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
  for (let pauses = 0; ; pauses++) {
    try {
      return await attempt.run()
    } catch (cause) {
      if (!attempt.isLocked(cause)) throw cause
      if (clock.elapsed() >= until) {
        const text = `gave up after ${lockWaitMs} ms: ${messageOf(cause)}`
        throw new TxError('row-locked', text, { cause })
      }
      await attempt.undo?.()
      await clock.sleep(backoffMs(backoff, pauses, jitterOf(clock)))
    }
  }
}
