import type { NodeId } from '@lockstep/process'
import { drawAt } from '@lockstep/process/internal'

/** Random choices from a fixed seed, so that an answer always gets the same scenarios. */
export class Choices {
  readonly #seed: number
  #draws = 0

  constructor(seed: number) {
    this.#seed = seed
  }

  below(bound: number): number {
    return Math.floor(drawAt(this.#seed, this.#draws++) * bound)
  }

  seed(): number {
    return this.below(2 ** 32)
  }

  /** An integer from `min` to `max`, with the same chance for each order of magnitude. `0 < min <= max`. */
  scaled(min: number, max: number): number {
    let doublings = 1
    while (min * 2 ** doublings <= max) doublings++
    const from = min * 2 ** this.below(doublings)
    return from + this.below(Math.min(from, max - from + 1))
  }

  chance(share: number): boolean {
    return this.below(100) < share * 100
  }

  pick<Element>(all: readonly Element[]): Element {
    return all[this.below(all.length)] as Element
  }

  /** The largest minority of `nodes` that includes `first`, and otherwise only some of `others`. */
  minority(first: NodeId, nodes: readonly NodeId[], others = nodes): readonly NodeId[] {
    const rest = others.filter((id) => id !== first)
    return [first, ...this.some(rest, Math.ceil(nodes.length / 2) - 2)]
  }

  /** `count` different elements. */
  some<Element>(all: readonly Element[], count: number): readonly Element[] {
    const left = [...all]
    return Array.from({ length: count }).flatMap(() => left.splice(this.below(left.length), 1))
  }
}
