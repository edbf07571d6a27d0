import type { AppliedLimits } from './config.ts'
import type { History } from './history.ts'
import type { Change } from './key-value.ts'
import { type Keys, kvsOf } from './keys.ts'
import { inBytes, inCharacters, type Unit } from './size.ts'

/** The approximate sizes of a store's current key-value pairs and of its history. */
export interface StoreBytes {
  readonly keys: number
  readonly history: number
}

/** The size of a store's keys, in the unit of its log's version. */
export class Usage {
  readonly #keys: Keys
  readonly #history: History
  #unit: Unit = inBytes
  #keyBytes: number | undefined = 0

  constructor(keys: Keys, history: History) {
    this.#keys = keys
    this.#history = history
  }

  get unit(): Unit {
    return this.#unit
  }

  /** Counted once after `reset`, and kept up to date from then on. */
  get keyBytes(): number {
    if (this.#keyBytes === undefined) {
      this.#keyBytes = 0
      for (const kv of kvsOf(this.#keys.table)) this.#keyBytes += this.#unit.ofKv(kv)
    }
    return this.#keyBytes
  }

  /** Counts keys and history anew if these limits have another unit. */
  useLimits({ countsCharacters }: AppliedLimits): void {
    const unit = countsCharacters === true ? inCharacters : inBytes
    if (unit === this.#unit) return
    this.#unit = unit
    this.#history.countIn(unit)
    this.reset()
  }

  /** The keys were replaced. */
  reset(): void {
    this.#keyBytes = undefined
  }

  count({ before, after }: Change): void {
    if (this.#keyBytes === undefined) return
    if (before !== null) this.#keyBytes -= this.#unit.ofKv(before)
    if (after !== null) this.#keyBytes += this.#unit.ofKv(after)
  }
}
