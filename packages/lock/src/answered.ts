import { type InterruptibleClock, type Milliseconds, orAborted, setAlarm } from '@lockstep/process'
import { LockError } from './lock-error.ts'

/**
 * Waits for the answer of a store. A store that hangs must not let its callers hang.
 *
 * @throws {LockError} `unavailable` if the store fails or does not answer within `answerMs`; or the
 * reason of the signal.
 */
export function answered<Answer>(
  answer: Promise<Answer>,
  clock: InterruptibleClock,
  answerMs: Milliseconds,
  signal?: AbortSignal,
): Promise<Answer> {
  let clearAlarm = (): void => undefined
  const inTime = new Promise<Answer>((resolve, reject) => {
    clearAlarm = setAlarm(clock, answerMs, () => reject(late(answerMs)))
    answer.then(resolve, (error: unknown) => reject(refusal(error)))
  })
  const waited = orAborted(inTime, signal)
  waited.then(clearAlarm, clearAlarm)
  return waited
}

function late(answerMs: Milliseconds): LockError {
  return new LockError('unavailable', `the store of the locks did not answer within ${answerMs} ms`)
}

function refusal(error: unknown): LockError {
  if (error instanceof LockError) return error
  const said = error instanceof Error ? error.message : String(error)
  return new LockError('unavailable', `the store of the locks failed: ${said}`, { cause: error })
}
