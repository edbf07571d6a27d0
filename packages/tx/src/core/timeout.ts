import type { InterruptibleClock, Milliseconds, Signal } from '@lockstep/process'
import { Deadline, option, type OptionRule } from '@lockstep/process/async'
import { TxError } from './tx-error.ts'

export const timeoutRule: OptionRule = option.duration()

/** The error for an invalid transaction timeout, if it is invalid. */
export function invalidTimeoutError(timeoutMs: Milliseconds | undefined): TxError | undefined {
  const expected = timeoutRule(timeoutMs)
  if (expected === undefined) return undefined
  return new TxError('invalid-option', `timeoutMs must be ${expected}, not ${timeoutMs}`)
}

export function timedOut(timeoutMs: Milliseconds, transaction?: string, cause?: unknown): TxError {
  const text = `the transaction took longer than ${timeoutMs} ms, so everything was rolled back`
  return new TxError('timed-out', text, { cause, transaction })
}

/** The deadline for a transaction's decision. The caller's signal may abort it early. */
export function deadlineOf(
  clock: InterruptibleClock,
  timeoutMs: Milliseconds,
  signal?: Signal,
  transaction?: string,
): Deadline {
  const late = (): TxError => timedOut(timeoutMs, transaction)
  return new Deadline({ timeoutMs, clock, signal, late, background: true })
}
