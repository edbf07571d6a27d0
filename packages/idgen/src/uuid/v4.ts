/**
 * UUID version 4: 122 random bits (RFC 9562, section 5.4).
 *
 * Uniqueness is probabilistic: among 10^12 ids, the probability of a collision is 10^-13.
 *
 * They have no order. As keys of a B-tree they touch all pages, but ids of version 7 touch only the last
 * ones.
 */
import { type Randomness, systemRandomness } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { NextOptions, SyncIdGenerator } from '../generator.ts'
import { batchNow, nextNow } from '../instant-ids.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'
import { RandomPool } from '../random-pool.ts'
import { hex } from './hex.ts'

/** The options of a generator of random UUIDs. */
export interface UuidV4Options {
  /** Default: the platform's secure source. */
  readonly randomness?: Randomness
  readonly observer?: IdObserver
}

/** Generates random UUIDs (version 4) as strings. */
export class UuidV4 implements SyncIdGenerator<string> {
  readonly #pool: RandomPool
  readonly #observer: IdObserver | undefined
  readonly #bytes: Uint8Array

  constructor(options: UuidV4Options = {}) {
    checkIdOptions(options, { randomness: option.having('draw'), observer: option.any })
    const { randomness = systemRandomness, observer } = options
    this.#observer = guardedIdObserver(observer)
    this.#pool = new RandomPool(randomness)
    this.#bytes = this.#pool.bytes
  }

  nextSync(): string {
    const id = this.#make()
    this.#observer?.issued?.(1)
    return id
  }

  next(options?: NextOptions): Promise<string> {
    return nextNow(() => this.nextSync(), options)
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly string[]> {
    return batchNow(() => this.#make(), this.#observer, count, options)
  }

  #make(): string {
    const bytes = this.#bytes
    const at = this.#pool.take(16)
    const time =
      hex[bytes[at]!]! + hex[bytes[at + 1]!]! + hex[bytes[at + 2]!]! + hex[bytes[at + 3]!]!
    const version = hex[(bytes[at + 6]! & 0x0f) | 0x40]!
    const variant = hex[(bytes[at + 8]! & 0x3f) | 0x80]!
    return (
      time +
      '-' +
      hex[bytes[at + 4]!]! +
      hex[bytes[at + 5]!]! +
      '-' +
      version +
      hex[bytes[at + 7]!]! +
      '-' +
      variant +
      hex[bytes[at + 9]!]! +
      '-' +
      hex[bytes[at + 10]!]! +
      hex[bytes[at + 11]!]! +
      hex[bytes[at + 12]!]! +
      hex[bytes[at + 13]!]! +
      hex[bytes[at + 14]!]! +
      hex[bytes[at + 15]!]!
    )
  }
}
