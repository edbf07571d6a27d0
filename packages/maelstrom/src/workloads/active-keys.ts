import type { RandomInt } from './workload.ts'

/** The keys that requests use. A key is retired after some writes, which keeps values short and checks fast. */
export class ActiveKeys {
  readonly #randomInt: RandomInt
  readonly #writesMax: number
  readonly #slots: { key: number; writes: number }[]
  #next: number

  constructor(randomInt: RandomInt, count: number, writesMax: number) {
    this.#randomInt = randomInt
    this.#writesMax = writesMax
    this.#slots = Array.from({ length: count }, (_, key) => ({ key, writes: 0 }))
    this.#next = count
  }

  get all(): readonly number[] {
    return this.#slots.map(({ key }) => key)
  }

  forRead(): number {
    return this.#draw().key
  }

  /** A key, and the number of this write to it, from 1. */
  forWrite(): readonly [key: number, write: number] {
    const slot = this.#draw()
    if (slot.writes === this.#writesMax) Object.assign(slot, { key: this.#next++, writes: 0 })
    return [slot.key, ++slot.writes]
  }

  /** The first keys are drawn more often, so that requests conflict. */
  #draw(): { key: number; writes: number } {
    const count = this.#slots.length
    return this.#slots[Math.min(this.#randomInt(count), this.#randomInt(count))]!
  }
}
