import { drawAt, streamSeed } from '@lockstep/process/internal'

/** Seeded random streams, one per label. The k-th draw of a label is a pure function of seed, name, label and k. */
export class Draws {
  readonly #seed: number
  readonly #name: string
  readonly #streams = new Map<string, { readonly base: number; taken: number }>()

  constructor(seed: number, name: string) {
    this.#seed = seed
    this.#name = name
  }

  /** Draws a number in [0, 1). */
  next(label: string): number {
    let stream = this.#streams.get(label)
    if (stream === undefined) {
      stream = { base: streamSeed(this.#seed, `${this.#name}/${label}`), taken: 0 }
      this.#streams.set(label, stream)
    }
    return drawAt(stream.base, stream.taken++)
  }
}
