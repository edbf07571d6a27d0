import { orAborted, type Signal, throwIfAborted } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { IdError } from './id-error.ts'
import type { IdObserver } from './observer.ts'

/** Options of `next` and `nextBatch`. */
export interface NextOptions {
  /** Aborts the wait. The call then rejects with the signal's reason and takes no id. */
  readonly signal?: Signal
}

/** Generates ids that never repeat. Every generator of this package has this interface. */
export interface IdGenerator<Id> {
  /**
   * Returns the next id. Waits if the generator has none at the moment.
   *
   * @throws {IdError} if waiting would not help, or would take too long.
   */
  next(options?: NextOptions): Promise<Id>
  /**
   * Returns `count` ids in the order of their creation.
   *
   * @throws {IdError} if the generator cannot issue all of them. Those already allocated are discarded.
   */
  nextBatch(count: number, options?: NextOptions): Promise<readonly Id[]>
}

/** Generates ids without a network round trip. */
export interface SyncIdGenerator<Id> extends IdGenerator<Id> {
  /**
   * Returns the next id at once.
   *
   * @throws {IdError} if `next` would wait. `retryAfterMs` says for how long.
   */
  nextSync(): Id
}

/** The maximum batch size. Building a larger array would block the event loop for too long. */
export const batchMax = 1_000_000

/** The largest numeric id: the largest value of a signed 64-bit column. */
export const idMax: bigint = 2n ** 63n - 1n

/**
 * Checks the size of a batch.
 *
 * @throws {IdError} `invalid-option` unless `count` is an integer from 0 to `batchMax`.
 */
export function checkBatch(count: number): void {
  if (Number.isInteger(count) && count >= 0 && count <= batchMax) return
  const text = `a batch must have 0 to ${batchMax} ids, not ${count}: ask for several batches`
  throw new IdError('invalid-option', text)
}

/** Implements `nextBatch` for a generator that takes each batch from its store. */
export async function batchFromStore(
  take: () => Promise<readonly bigint[]>,
  observer: IdObserver | undefined,
  count: number,
  options: NextOptions = {},
): Promise<readonly bigint[]> {
  warnOfMisspelling(options, ['signal'])
  const { signal } = options
  checkBatch(count)
  throwIfAborted(signal)
  if (count === 0) return []
  try {
    const ids = await orAborted(take(), signal)
    observer?.issued?.(count)
    return ids
  } catch (error) {
    if (error instanceof IdError) observer?.refused?.(error.code)
    throw error
  }
}
