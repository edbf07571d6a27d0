/** Crash-loop protection: a step that kills its process, as by exhausting memory, would kill each new owner too. */
import type { Milliseconds } from '@lockstep/process'
import type { SagaFailure } from './row.ts'

/** A saga is parked when this many of its owners in a row have vanished before it made progress. */
export const crashesMax = 5

/** The `due` of such a saga. Any request to it, such as `retryNow`, makes it due again. */
export const parkedDue: Milliseconds = Number.MAX_SAFE_INTEGER - 1

/** The count is stored as a failure, which earlier releases can read too. */
const error = 'the process that ran this step has ended, or lost its lease'

export function isCrash(failure: SagaFailure | undefined): failure is SagaFailure {
  return failure?.error === error
}

/** The failure of a saga after one more takeover. */
export function afterCrash(failure: SagaFailure | undefined, step: string): SagaFailure {
  return { step, error, attempts: isCrash(failure) ? failure.attempts + 1 : 1 }
}
