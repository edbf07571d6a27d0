/**
 * UUID version 7: a time in milliseconds, followed by random bits (RFC 9562, section 5.7).
 *
 * The first 26 bits after the time are a counter. It starts at a random number and grows with each id of the
 * same millisecond (section 6.2, method 1). So the ids of one generator sort by their creation, unless the
 * clock goes back by more than ten seconds.
 *
 * The other 48 bits are random in every id. So ids of several generators are unique with high probability,
 * like those of version 4. The same holds for ids before and after a restart.
 */
import type { NextOptions, SyncIdGenerator } from '../generator.ts'
import { batchNow, nextNow } from '../instant-ids.ts'
import type { RandomPool } from '../random-pool.ts'
import { TimeCounter, type TimeOrderedOptions } from '../time-counter.ts'
import { hex } from './hex.ts'

/** The options of a generator of time-ordered UUIDs. */
export interface UuidV7Options extends TimeOrderedOptions {}

const counterMax = 2 ** 26 - 1

/** Generates monotonic UUIDs (version 7) as strings. */
export class UuidV7 implements SyncIdGenerator<string> {
  readonly #state: TimeCounter
  /** The formatted timestamp, cached for its millisecond. */
  #time = ''

  constructor(options: UuidV7Options = {}) {
    // The highest bit starts at 0, as RFC 9562 recommends. So a millisecond always has room for 33
    // million ids.
    const seed = (pool: RandomPool): number => ((pool.word() & 0x1ff) << 16) | pool.word()
    this.#state = new TimeCounter(options, counterMax, seed)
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
    if (state.next(state.clock.wall())) this.#time = formatTime(state.timeMs)
    const { counter, pool } = state
    const { bytes } = pool
    const at = pool.take(6)
    return (
      this.#time +
      hex[0x70 | (counter >>> 22)]! +
      hex[(counter >>> 14) & 0xff]! +
      '-' +
      hex[0x80 | ((counter >>> 8) & 0x3f)]! +
      hex[counter & 0xff]! +
      '-' +
      hex[bytes[at]!]! +
      hex[bytes[at + 1]!]! +
      hex[bytes[at + 2]!]! +
      hex[bytes[at + 3]!]! +
      hex[bytes[at + 4]!]! +
      hex[bytes[at + 5]!]!
    )
  }
}

/** Writes the time as the first fourteen characters. */
function formatTime(timeMs: number): string {
  const digits = timeMs.toString(16).padStart(12, '0')
  return `${digits.slice(0, 8)}-${digits.slice(8)}-`
}
