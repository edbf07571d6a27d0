/**
 * How far a recovered or restored store leaps ahead. Its predecessor went on after the survivor's last entry
 * or the backup, and an earlier restore may have done so too. Their revisions and lease IDs must not come
 * again: watchers would miss changes, and fencing tokens would fall.
 */
import type { Milliseconds } from '@lockstep/process'

/** The leap without a clock. */
const gap = 1_000_000_000
const originMs: Milliseconds = Date.UTC(2025, 0)
/** No store issues this many numbers in a millisecond, so none overtakes the clock. */
const numbersPerMs = 1000
/** A clock beyond the year 2090 is wrong, and would use up the 52 bits of a revision. */
const clockMax = 2 ** 51

/** A number above all that clusters have issued since `last`. `wallMs` is the time of the leap, or 0. */
export function leapFrom(last: number, wallMs: Milliseconds): number {
  const byClock = Math.floor(numbersPerMs * (wallMs - originMs))
  return byClock > last && byClock < clockMax ? byClock : last + gap
}

/**
 * The time to give to `refound`, so that the store leaps beyond `revision`, the highest that clients have seen.
 * It is later than `wallMs` if the store is ahead of the clock, as after a restore without one.
 */
export function leapTimeBeyond(revision: number, wallMs: Milliseconds): Milliseconds {
  return originMs + Math.ceil(leapFrom(revision, wallMs) / numbersPerMs)
}
