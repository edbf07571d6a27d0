import { type InterruptibleClock, type Milliseconds, withFact } from '@lockstep/process'
import type { DeadlineOptions } from '@lockstep/process/async'
import { IdError } from './id-error.ts'

/** A deadline for a store request, which fails with `unavailable`. `problem` says what timed out. */
export function storeDeadline(
  clock: InterruptibleClock,
  timeoutMs: Milliseconds,
  problem: string,
): DeadlineOptions {
  const late = (): IdError =>
    withFact(new IdError('unavailable', `${problem} within ${timeoutMs} ms`), {
      say: 'error.late',
      ms: timeoutMs,
    })
  return { clock, timeoutMs, late, background: true }
}
