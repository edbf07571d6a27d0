/** Implements `next` and `nextBatch` for generators that never have to wait. */
import { throwIfAborted } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { checkBatch, type NextOptions } from './generator.ts'
import type { IdObserver } from './observer.ts'

/** Returns the next id, unless the signal was aborted. */
export async function nextNow(nextSync: () => string, options: NextOptions = {}): Promise<string> {
  warnOfMisspelling(options, ['signal'])
  const { signal } = options
  throwIfAborted(signal)
  return nextSync()
}

/** Returns `count` ids and reports them to the observer together. */
export async function batchNow(
  make: () => string,
  observer: IdObserver | undefined,
  count: number,
  options: NextOptions = {},
): Promise<readonly string[]> {
  warnOfMisspelling(options, ['signal'])
  const { signal } = options
  checkBatch(count)
  throwIfAborted(signal)
  const ids = Array.from({ length: count }, make)
  observer?.issued?.(count)
  return ids
}
