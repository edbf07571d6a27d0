import { inBase62 } from './forms.ts'

/** A number format whose low digits come from a lookup table. */
interface Notation {
  /** The last digits of every number below `table.length`, with leading zeros. */
  readonly table: readonly string[]
  /** Formats the high digits. */
  head(number: bigint): string
  /** Formats a number that has no high digits. */
  withoutHead(number: number): string
}

let decimalDigits: Notation | undefined
let base62Digits: Notation | undefined

/**
 * Decimal, with three digits from the table. A longer table would not stay in the processor's
 * cache.
 */
export function decimalNotation(): Notation {
  decimalDigits ??= {
    table: Array.from({ length: 1000 }, (_, number) => String(number).padStart(3, '0')),
    head: String,
    withoutHead: String,
  }
  return decimalDigits
}

/** Eleven digits of base 62, with two digits from the table. */
export function base62Notation(): Notation {
  base62Digits ??= {
    table: Array.from({ length: 62 * 62 }, (_, number) => inBase62(BigInt(number), 2)),
    head: (number) => inBase62(number, 9),
    withoutHead: (number) => inBase62(BigInt(number), 11),
  }
  return base62Digits
}

/**
 * Formats the ids of one tick as strings.
 *
 * They differ only in their low digits, so the prefix is cached until those wrap around.
 */
export class TickFormatter {
  readonly #notation: Notation
  readonly #size: number
  /** The first id of the tick is `#head * #size + #rest`. */
  #head = 0n
  #rest = 0
  /** How often the low digits have wrapped in this tick, and the current prefix. */
  #block = -1
  #prefix = ''

  constructor(notation: Notation) {
    this.#notation = notation
    this.#size = notation.table.length
  }

  /** Starts a tick with the given first id. */
  begin(firstId: bigint): void {
    const size = BigInt(this.#size)
    this.#head = firstId / size
    this.#rest = Number(firstId % size)
    this.#block = -1
  }

  text(sequence: number): string {
    const number = this.#rest + sequence
    const block = Math.trunc(number / this.#size)
    if (block !== this.#block) this.#enterBlock(block)
    const last = number - block * this.#size
    if (this.#prefix === '') return this.#notation.withoutHead(last)
    return this.#prefix + this.#notation.table[last]!
  }

  #enterBlock(block: number): void {
    const head = this.#head + BigInt(block)
    this.#prefix = head === 0n ? '' : this.#notation.head(head)
    this.#block = block
  }
}
