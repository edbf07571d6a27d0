import { mix } from './hash.ts'

/**
 * The set of linearized operations, with one bit for each operation. The operations with a known
 * outcome come first, in the order of their calls. The operations with an unknown outcome follow in
 * new words.
 *
 * The linearized operations with a known outcome are almost a prefix of all of them. So only a few
 * words are neither full nor empty, and `updateWindow` finds these. Two sets differ only if their windows
 * differ.
 */
export class LinearizedSet {
  readonly words: Uint32Array
  readonly knownWords: number
  /** A hash of the operations in the set that have a known outcome. */
  hash = 0
  /** A hash of the operations in the set that have an unknown outcome. */
  unknownHash = 0
  /** Set by `updateWindow`: all words before `from` are full, and all known words from `to` on are empty. */
  from = 0
  to = 0
  readonly #known: number
  #knownCount = 0

  constructor(known: number, unknown: number) {
    this.#known = known
    this.knownWords = (known + 31) >>> 5
    this.words = new Uint32Array(this.knownWords + ((unknown + 31) >>> 5))
  }

  has(operation: number): boolean {
    const bit = this.#bit(operation)
    return (this.words[bit >>> 5]! & (1 << (bit & 31))) !== 0
  }

  add(operation: number): void {
    this.#flip(operation)
    if (operation < this.#known) this.#knownCount++
  }

  delete(operation: number): void {
    this.#flip(operation)
    if (operation < this.#known) this.#knownCount--
  }

  /** Computes `from` and `to`. Every operation before `lowest` must be in the set. */
  updateWindow(lowest: number): void {
    let from = lowest >>> 5
    while (from < this.knownWords && this.words[from] === 0xffffffff) from++
    let to = from
    for (let left = this.#knownCount - from * 32; left > 0; to++) left -= popCount(this.words[to]!)
    this.from = from
    this.to = to
  }

  #bit(operation: number): number {
    return operation < this.#known ? operation : operation - this.#known + this.knownWords * 32
  }

  #flip(operation: number): void {
    const bit = this.#bit(operation)
    this.words[bit >>> 5]! ^= 1 << (bit & 31)
    if (operation < this.#known) this.hash ^= mix(operation + 1)
    else this.unknownHash ^= mix(operation + 1)
  }
}

function popCount(word: number): number {
  let bits = word - ((word >>> 1) & 0x55555555)
  bits = (bits & 0x33333333) + ((bits >>> 2) & 0x33333333)
  return Math.imul((bits + (bits >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24
}
