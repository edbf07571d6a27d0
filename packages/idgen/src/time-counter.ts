/**
 * The timestamp and counter of time-ordered ids, as in RFC 9562, section 6.2, method 1.
 *
 * The pair (time, counter) is monotonic. A new time comes from the clock. If the clock stands still or goes
 * back, the counter is incremented instead.
 *
 * If the clock is behind by more than ten seconds, its earlier time was wrong. Then the ids follow it back.
 * Otherwise one wrong reading would stay in all later ids.
 */
import {
  type InterruptibleClock,
  type Milliseconds,
  type Randomness,
  systemClock,
  systemRandomness,
} from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { IdError } from './id-error.ts'
import { guardedIdObserver, type IdObserver } from './observer.ts'
import { checkIdOptions } from './options.ts'
import { RandomPool } from './random-pool.ts'
import { replacedRules } from './replaced-rules.ts'

/** The decisions that keep such ids in order. A flaw replaces one of them. */
export interface CounterRules {
  /** Whether the counter may be reseeded, which requires an unused timestamp. */
  isNewTime(nowMs: number, lastMs: number): boolean
  /** Whether the counter is at its maximum, so that another increment would overflow. */
  isFull(counter: number, counterMax: number): boolean
  /** Whether the last timestamp was wrong, so that ids restart from the clock's time. */
  wasWrong(nowMs: number, lastMs: number): boolean
}

/** A healthy clock is corrected by less than this. */
const behindMaxMs: Milliseconds = 10_000

/** The correct rules. */
export const soundCounter: CounterRules = {
  isNewTime: (nowMs, lastMs) => nowMs > lastMs,
  isFull: (counter, counterMax) => counter >= counterMax,
  wasWrong: (nowMs, lastMs) => lastMs - nowMs > behindMaxMs,
}

/** The time of an id has 48 bits, which last until the year 10889. */
const timeMax = 2 ** 48 - 1

/** The options that ULIDs and UUIDs of version 7 share. */
export interface TimeOrderedOptions {
  /** Default: the clock of this machine. */
  readonly clock?: InterruptibleClock
  /** Default: the platform's secure source. */
  readonly randomness?: Randomness
  readonly observer?: IdObserver
  /** Default: the correct rules. Labs replace them. */
  readonly [replacedRules]?: CounterRules
}

/** The state of a time-ordered generator: the time and the counter of its last id. */
export class TimeCounter {
  timeMs: Milliseconds = Number.NEGATIVE_INFINITY
  counter = 0
  readonly pool: RandomPool
  readonly observer: IdObserver | undefined
  readonly clock: InterruptibleClock
  readonly #counterMax: number
  readonly #seed: (pool: RandomPool) => number
  readonly #rules: CounterRules

  /**
   * `seed` returns the first counter of a new time. This is a random number below half of
   * `counterMax`, so that the counter has room to grow.
   */
  constructor(options: TimeOrderedOptions, counterMax: number, seed: (pool: RandomPool) => number) {
    checkIdOptions(options, {
      clock: option.having('wall'),
      randomness: option.having('draw'),
      observer: option.any,
    })
    this.pool = new RandomPool(options.randomness ?? systemRandomness)
    this.observer = guardedIdObserver(options.observer)
    this.clock = options.clock ?? systemClock
    this.#counterMax = counterMax
    this.#seed = seed
    this.#rules = options[replacedRules] ?? soundCounter
  }

  /**
   * Advances to the next id. Returns true if its timestamp changed. If the counter is full, the time is the
   * next millisecond, ahead of the clock.
   *
   * @throws {IdError} `time-exhausted` or `clock-behind` if the time of the clock does not fit into 48 bits.
   */
  next(nowMs: Milliseconds): boolean {
    if (this.#rules.isNewTime(nowMs, this.timeMs)) return this.#begin(Math.floor(nowMs))
    if (this.#rules.wasWrong(nowMs, this.timeMs)) {
      this.observer?.turnedBack?.(this.timeMs - nowMs)
      return this.#begin(Math.floor(nowMs))
    }
    if (this.#rules.isFull(this.counter, this.#counterMax)) return this.#begin(this.timeMs + 1)
    this.counter++
    return false
  }

  #begin(timeMs: Milliseconds): boolean {
    if (timeMs > timeMax) {
      throw new IdError('time-exhausted', 'the clock is after the year 10889: correct the clock')
    }
    if (timeMs < 0) throw new IdError('clock-behind', 'the clock is before 1970: correct the clock')
    this.timeMs = timeMs
    this.counter = this.#seed(this.pool)
    return true
  }
}
