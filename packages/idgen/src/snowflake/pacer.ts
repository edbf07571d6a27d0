/**
 * Lets callers wait for the next id: `next` sleeps, and `nextSync` spins for a moment. Neither
 * waits too long.
 */
import {
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  type Signal,
  systemClock,
  throwIfAborted,
} from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { NextOptions } from '../generator.ts'
import { IdError } from '../id-error.ts'
import type { IdObserver } from '../observer.ts'
import type { ClockBack } from './clock-back.ts'
import type { MarkKeeper } from './mark-keeper.ts'
import type { SnowflakeSettings, WaitLimits } from './options.ts'
import type { Shortage, Ticks } from './ticks.ts'

/** The longest time that a synchronous caller spins. */
const spinMsMax = 1

/** The maximum clock reads per spin, so that a frozen clock cannot block the caller forever. */
const spinReadsMax = 200_000

/** A timer can fire before the wall clock shows its time, and a clock can stand still. */
const sleepsMax = 5

/** How far ahead of the clock `borrow` may run by default. */
const borrowableMs: Milliseconds = 1_000

/** Claims ids for callers, and waits if there are none. */
export class Pacer {
  readonly #ticks: Ticks
  readonly #clock: InterruptibleClock
  readonly #keeper: MarkKeeper | undefined
  readonly #waitLimits: WaitLimits
  readonly #observer: IdObserver | undefined

  constructor(ticks: Ticks, keeper: MarkKeeper | undefined, settings: SnowflakeSettings) {
    this.#ticks = ticks
    this.#clock = settings.clock
    this.#keeper = keeper
    this.#waitLimits = settings.waitLimits
    this.#observer = settings.observer
  }

  /**
   * Claims the next id at once, or after a short spin.
   *
   * @throws {IdError} if this takes longer.
   */
  claim(): void {
    const nowMs = this.#clock.wall()
    if (!this.#ticks.claim(nowMs, spinMsMax)) this.#spinAndClaim(nowMs)
  }

  /**
   * Claims the next id if one is available. With `mayWait`, it fails on a small rollback instead of using up
   * a turn.
   */
  tryClaim(mayWait: boolean): boolean {
    return this.#ticks.claim(this.#clock.wall(), mayWait ? this.#waitLimits.smallStepMs : 0)
  }

  /** Claims the next id as soon as there is one, and returns the result of `make`. */
  async next<Id>(make: () => Id, options: NextOptions = {}): Promise<Id> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    throwIfAborted(signal)
    while (!this.tryClaim(true)) await this.wait(signal)
    return make()
  }

  /**
   * Waits out the shortage that failed the last claim.
   *
   * @throws {IdError} if this would take longer than a caller may wait.
   */
  async wait(signal: Signal | undefined): Promise<void> {
    const { why, forMs } = this.#ticks.shortage
    const start = this.#clock.elapsed()
    if (forMs === undefined) {
      await orAborted(this.#keeper?.extend(this.#ticks.lastMs()) ?? Promise.resolve(), signal)
    } else {
      if (why === 'clock-behind' && forMs > this.#waitLimits.waitMaxMs) throw this.#refusal()
      await this.#clock.sleep(forMs, signal === undefined ? {} : { signal })
    }
    this.#observer?.waited?.(this.#clock.elapsed() - start, why)
    throwIfAborted(signal)
  }

  /** Waits until the clock shows `untilMs`. A clock that is behind by more than `aheadMs` has gone back. */
  async sleepUntil(untilMs: Milliseconds, aheadMs: Milliseconds): Promise<void> {
    for (let sleeps = 0; sleeps < sleepsMax; sleeps++) {
      const leftMs = untilMs - this.#clock.wall()
      if (leftMs <= 0 || leftMs > aheadMs) return
      // A generator that is only used through `nextSync` may have a clock that cannot sleep.
      await ('sleep' in this.#clock ? this.#clock : systemClock).sleep(leftMs)
    }
  }

  /** Claims a second time, after a spin if a spin can help. */
  #spinAndClaim(nowMs: Milliseconds): void {
    const { why, forMs = Number.POSITIVE_INFINITY } = this.#ticks.shortage
    if (forMs > spinMsMax) throw this.#refusal()
    const start = this.#clock.elapsed()
    const thenMs = this.#spin(nowMs, nowMs + forMs)
    this.#observer?.waited?.(this.#clock.elapsed() - start, why)
    if (!this.#ticks.claim(thenMs, 0)) throw this.#refusal()
  }

  /** Reads the clock until it shows `untilMs`. Returns the last reading. */
  #spin(fromMs: Milliseconds, untilMs: Milliseconds): Milliseconds {
    const end = this.#clock.elapsed() + spinMsMax
    let nowMs = fromMs
    for (let reads = 1; nowMs < untilMs && reads < spinReadsMax; reads++) {
      nowMs = this.#clock.wall()
      if (nowMs < fromMs) return nowMs
      if (reads % 16 === 0 && this.#clock.elapsed() > end) return this.#clock.wall()
    }
    return nowMs
  }

  #refusal(): IdError {
    const { why, forMs } = this.#ticks.shortage
    this.#observer?.refused?.(why)
    return shortageError({ why, forMs }, this.#waitLimits.policy)
  }
}

function shortageError({ why, forMs }: Shortage, policy: ClockBack['policy']): IdError {
  if (forMs === undefined) {
    const text = 'the high-water mark is not saved yet: use next(), which waits for it'
    return new IdError('unavailable', text)
  }
  const retryAfterMs = Math.ceil(forMs)
  const what =
    why === 'clock-behind' ? 'the clock is behind the last id' : 'all ids of this tick are taken'
  const text = `${what}: try again in ${retryAfterMs} ms${adviceFor({ why, forMs }, policy)}`
  return new IdError(why, text, { retryAfterMs })
}

/** Further advice for the error message. `borrow` is suggested only where its default limit would suffice. */
function adviceFor({ why, forMs = 0 }: Shortage, policy: ClockBack['policy']): string {
  if (forMs > borrowableMs) {
    return ', correct the clock, or use another worker id if an earlier reading of the clock was wrong'
  }
  if (why === 'exhausted') return ', use next(), which waits, or set clockBack to borrow'
  return policy === 'wait' || policy === 'throw' ? ', or set clockBack to borrow or reserve' : ''
}
