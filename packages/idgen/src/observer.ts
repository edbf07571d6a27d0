import type { Milliseconds } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import { reportTo } from '@lockstep/process/internal'
import type { Observer } from '@lockstep/process/observe'
import { type IdErrorCode, idErrorCodes } from './id-error.ts'

/** Why a caller had to wait. */
export type WaitReason = Extract<IdErrorCode, 'clock-behind' | 'exhausted' | 'unavailable'>

/**
 * An `Observer`, or hooks that receive a generator's metrics. All hooks are optional.
 *
 * They are called synchronously and must return quickly. The generator continues if one throws.
 */
export interface IdObserver extends Partial<Observer> {
  /** This many ids were issued. Reports may be batched and delayed. */
  issued?(count: number): void
  /** A caller had to wait this long. */
  waited?(forMs: Milliseconds, why: WaitReason): void
  /** A caller got an `IdError`. */
  refused?(code: IdErrorCode): void
  /**
   * The clock had jumped ahead by this much, and ids follow its correction. They are unique, but later ids
   * sort before earlier ones.
   */
  turnedBack?(byMs: Milliseconds): void
  /** A `LeasedSnowflake` acquired this worker id. */
  leased?(workerId: number): void
  /** The lease store reports that a `LeasedSnowflake` has lost this worker id. The generator requests another. */
  leaseLost?(workerId: number): void
  /** A request to the store completed with this latency. */
  loaded?(afterMs: Milliseconds): void
}

/**
 * Wraps an observer so that its errors cannot reach the generator, and so that each hook is also an event.
 * `undefined` stays so, to save a call per id.
 */
export function guardedIdObserver(observer: IdObserver | undefined): IdObserver | undefined {
  if (observer === undefined) return undefined
  const hooks = guardedObserver<Omit<IdObserver, 'onEvent'>>(observer, [
    'issued',
    'waited',
    'refused',
    'turnedBack',
    'leased',
    'leaseLost',
    'loaded',
  ])
  const report = reportTo(observer, 'idgen')
  if (report === undefined) return hooks
  for (const outcome of idErrorCodes) report.declare('refused', { outcome, hasError: false })
  report.declare('turned-back', { hasError: false })
  // `LeasedWorker` reports the events of leases.
  return {
    ...hooks,
    issued: (count) => {
      hooks.issued(count)
      report('issued', 'debug', { count })
    },
    waited: (durationMs, outcome) => {
      hooks.waited(durationMs, outcome)
      report('waited', 'debug', { durationMs, outcome })
    },
    refused: (outcome) => {
      hooks.refused(outcome)
      report('refused', 'debug', { outcome })
    },
    turnedBack: (durationMs) => {
      hooks.turnedBack(durationMs)
      report('turned-back', 'warn', { durationMs })
    },
    loaded: (durationMs) => {
      hooks.loaded(durationMs)
      report('loaded', 'debug', { durationMs })
    },
  }
}
