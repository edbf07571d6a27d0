import type { Ticks } from './ticks.ts'

/** The indexes of the two 32-bit words of a 64-bit number, by this machine's endianness. */
const lowFirst = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1
const lowAt = lowFirst ? 0 : 1
const highAt = lowFirst ? 1 : 0

/**
 * Builds ids from two 32-bit words. The ids of one tick differ only in the low word, and writing it is
 * several times faster than bigint arithmetic.
 */
export class IdWords {
  readonly #ticks: Ticks
  readonly #id = new BigUint64Array(1)
  readonly #halves = new Uint32Array(this.#id.buffer)
  #low = 0
  #high = 0
  #tickCount = 0
  /** The low half of `#id` belongs to the id with this sequence number. */
  #written = 0

  constructor(ticks: Ticks) {
    this.#ticks = ticks
  }

  /**
   * Returns the last claimed id.
   *
   * It also writes the low half of the next id in advance. Reading both halves directly after a write stalls
   * the CPU.
   */
  id(): bigint {
    if (this.#tickCount !== this.#ticks.tickCount) this.#enterTick()
    const { sequence } = this.#ticks
    if (sequence !== this.#written) this.#halves[lowAt] = this.#low + sequence
    const id = this.#id[0]!
    this.#written = sequence + 1
    this.#halves[lowAt] = this.#low + this.#written
    return id
  }

  /** Returns the last claimed id as eight big-endian bytes. */
  bytes(): Uint8Array {
    if (this.#tickCount !== this.#ticks.tickCount) this.#enterTick()
    const low = this.#low + this.#ticks.sequence
    const high = this.#high
    const bytes = new Uint8Array(8)
    bytes[0] = high >>> 24
    bytes[1] = high >>> 16
    bytes[2] = high >>> 8
    bytes[3] = high
    bytes[4] = low >>> 24
    bytes[5] = low >>> 16
    bytes[6] = low >>> 8
    bytes[7] = low
    return bytes
  }

  /** Writes `count` ids of this tick into `ids`, beginning with `sequence`. */
  write(ids: BigUint64Array, from: number, sequence: number, count: number): void {
    if (this.#tickCount !== this.#ticks.tickCount) this.#enterTick()
    const halves = new Uint32Array(ids.buffer, ids.byteOffset + from * 8, count * 2)
    const high = this.#high
    const low = this.#low + sequence
    for (let at = 0; at < count; at++) {
      halves[at * 2 + lowAt] = low + at
      halves[at * 2 + highAt] = high
    }
  }

  #enterTick(): void {
    this.#id[0] = this.#ticks.firstId
    this.#low = this.#halves[lowAt]!
    this.#high = this.#halves[highAt]!
    this.#tickCount = this.#ticks.tickCount
    this.#written = 0
  }
}
