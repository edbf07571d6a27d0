import { drawAt, streamSeed } from '@lockstep/process/internal'

/**
 * Named random streams: the k-th draw is a pure function of the seed, the stream's name and k. A stream is
 * unaffected by extra draws elsewhere, an added node or a removed fault, and a replay can force any draw by
 * name.
 */
export class Draws {
  readonly #seed: number
  readonly #forced = new Map<string, Map<number, number>>()
  readonly #streams = new Map<string, Stream>()

  /** `forced` maps names such as `loss n3>n1#8` to the number that the draw shall give. */
  constructor(seed: number, forced: Readonly<Record<string, number>> = {}) {
    this.#seed = seed >>> 0
    for (const [name, value] of Object.entries(forced)) {
      const cut = name.lastIndexOf('#')
      const stream = name.slice(0, cut)
      const draws = this.#forced.get(stream) ?? new Map<number, number>()
      draws.set(Number(name.slice(cut + 1)), value)
      this.#forced.set(stream, draws)
    }
  }

  /** The stream of that name; the same object each time. */
  stream(name: string): Stream {
    let stream = this.#streams.get(name)
    if (stream === undefined) {
      stream = new Stream(name, streamSeed(this.#seed, name), this.#forced.get(name))
      this.#streams.set(name, stream)
    }
    return stream
  }

  /** The next draw of the stream of that name. */
  next(name: string): number {
    return this.stream(name).next()
  }
}

/** A named stream of random numbers. */
export class Stream {
  readonly name: string
  readonly #base: number
  readonly #forced: ReadonlyMap<number, number> | undefined
  #count = 0

  constructor(name: string, base: number, forced: ReadonlyMap<number, number> | undefined) {
    this.name = name
    this.#base = base
    this.#forced = forced
  }

  /** How many draws were taken; the next one is called `name#count`. */
  get count(): number {
    return this.#count
  }

  /** Returns a number in [0, 1). */
  next(): number {
    const k = this.#count++
    return this.#forced?.get(k) ?? drawAt(this.#base, k)
  }

  /** Returns true with that probability. A draw forced to 0 always does, even at probability 0. */
  chance(probability: number): boolean {
    if (this.#forced === undefined && probability === 0) {
      this.#count++
      return false
    }
    const drawn = this.next()
    return drawn < probability || (drawn === 0 && this.#forced?.get(this.#count - 1) === 0)
  }
}
