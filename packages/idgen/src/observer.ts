import type { Milliseconds } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import type { IdErrorCode } from './id-error.ts'

/** Why a caller had to wait. */
export type WaitReason = Extract<IdErrorCode, 'clock-behind' | 'exhausted' | 'unavailable'>

/**
 * Receives a generator's metrics. All hooks are optional.
 *
 * They are called synchronously and must return quickly. The generator continues if one throws.
 */
export interface IdObserver {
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

/** Wraps an observer so that its errors cannot reach the generator. `undefined` stays so, to save a call per id. */
export function guardedIdObserver(observer: IdObserver | undefined): IdObserver | undefined {
  return (
    observer &&
    guardedObserver(observer, [
      'issued',
      'waited',
      'refused',
      'turnedBack',
      'leased',
      'leaseLost',
      'loaded',
    ])
  )
}
