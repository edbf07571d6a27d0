/**
 * ULIDs: a time of 48 bits and 80 random bits.
 *
 * The second ULID of a millisecond is the first one plus one, and so on. So the ids of one
 * generator sort by their creation, unless the clock goes back by more than ten seconds.
 *
 * An attacker who knows one ULID can guess the next one of the same millisecond. In a UUID of
 * version 7, 48 bits are random in each id.
 */
import type { NextOptions, SyncIdGenerator } from '../generator.ts'
import { batchNow, nextNow } from '../instant-ids.ts'
import type { RandomPool } from '../random-pool.ts'
import { TimeCounter, type TimeOrderedOptions } from '../time-counter.ts'
import { digitPairs } from './text.ts'

/** The options of a ULID generator. */
export interface UlidOptions extends TimeOrderedOptions {}

/**
 * The last 40 bits are a counter. The 40 random bits before it stay the same within a millisecond.
 */
const counterMax = 2 ** 40 - 1

/** Generates monotonic ULIDs. */
export class Ulid implements SyncIdGenerator<string> {
  readonly #state: TimeCounter
  /** The first 18 digits: the time and 40 random bits. */
  #millisecond = ''
  /** The first 22 digits, and the upper 20 bits of the counter that they contain. */
  #head = ''
  #high = -1

  constructor(options: UlidOptions = {}) {
    this.#state = new TimeCounter(
      options,
      counterMax,
      (pool) => random20(pool) * 2 ** 20 + random20(pool),
    )
  }

  nextSync(): string {
    const id = this.#make()
    this.#state.observer?.issued?.(1)
    return id
  }

  next(options?: NextOptions): Promise<string> {
    return nextNow(() => this.nextSync(), options)
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly string[]> {
    return batchNow(() => this.#make(), this.#state.observer, count, options)
  }

  #make(): string {
    const state = this.#state
    if (state.next(state.clock.wall())) this.#begin(state.timeMs)
    const high = Math.floor(state.counter / 2 ** 20)
    if (high !== this.#high) {
      this.#head = this.#millisecond + digitsOf(high)
      this.#high = high
    }
    const low = state.counter - high * 2 ** 20
    return this.#head + digitPairs[low >>> 10]! + digitPairs[low & 1023]!
  }

  #begin(timeMs: number): void {
    // Ten digits have 50 bits, and the time has 48.
    const time =
      digitPairs[Math.floor(timeMs / 2 ** 40)]! +
      digitsOf(Math.floor(timeMs / 2 ** 20) % 2 ** 20) +
      digitsOf(timeMs % 2 ** 20)
    const { pool } = this.#state
    this.#millisecond = time + digitsOf(random20(pool)) + digitsOf(random20(pool))
    this.#high = -1
  }
}

/** Writes twenty bits as four digits. */
function digitsOf(bits: number): string {
  return digitPairs[bits >>> 10]! + digitPairs[bits & 1023]!
}

function random20(pool: RandomPool): number {
  return ((pool.word() & 0xf) << 16) | pool.word()
}
