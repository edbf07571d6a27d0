import type { Randomness } from '@lockstep/process'

/**
 * The number of bytes to draw at a time. One draw from the platform costs as much as several ids.
 */
const bytesAtOnce = 8192

/** Buffers random bytes, because drawing a few bytes from the platform is slow. Each byte is used once. */
export class RandomPool {
  /** The pool. `take(count)` says where the next bytes are. */
  readonly bytes: Uint8Array = new Uint8Array(bytesAtOnce)
  readonly #randomness: Randomness
  #next = bytesAtOnce

  constructor(randomness: Randomness) {
    this.#randomness = randomness
  }

  /** Takes `count` bytes, which must be few. Returns the index in `bytes` of the first one. */
  take(count: number): number {
    if (this.#next + count > bytesAtOnce) {
      this.#randomness.draw(this.bytes)
      this.#next = 0
    }
    const first = this.#next
    this.#next = first + count
    return first
  }

  /** Takes a number of 16 bits. */
  word(): number {
    const at = this.take(2)
    return (this.bytes[at]! << 8) | this.bytes[at + 1]!
  }
}
