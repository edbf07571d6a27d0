/** Whether this machine is little-endian, which determines the offsets of a 64-bit number's halves. */
const isLittleEndian = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1
const lowAt = isLittleEndian ? 0 : 1
const highAt = isLittleEndian ? 1 : 0

/** A number that was added more than once. */
export interface Overlap {
  readonly id: bigint
  /** The sources that issued the number, once for each time. */
  readonly by: readonly number[]
}

/**
 * A collection of 64-bit numbers, stored as intervals of consecutive ones.
 *
 * Generators count upwards. So a hundred million of their ids need only about ten thousand
 * intervals. Numbers without any order need 20 bytes each.
 */
export class Intervals {
  /** The number of added numbers. */
  count = 0
  #used = 0
  #starts = new BigUint64Array(64)
  /** The last number of each interval. */
  #lasts = new BigUint64Array(64)
  #sources = new Int32Array(64)

  /** Adds a source's numbers, in the order in which it issued them. */
  add(by: number, ids: BigUint64Array): void {
    if (ids.length === 0) return
    const halves = new Uint32Array(ids.buffer, ids.byteOffset, ids.length * 2)
    this.count += ids.length
    let from = 0
    for (let at = 1; at < ids.length; at++) {
      const low = halves[at * 2 + lowAt]!
      const isNext =
        low !== 0 &&
        low === halves[at * 2 - 2 + lowAt]! + 1 &&
        halves[at * 2 + highAt] === halves[at * 2 - 2 + highAt]
      if (isNext) continue
      this.#push(by, ids[from]!, ids[at - 1]!)
      from = at
    }
    this.#push(by, ids[from]!, ids[ids.length - 1]!)
  }

  /** Returns the number of duplicates. */
  duplicates(): number {
    const { starts, lasts } = this.#sorted()
    let distinct = 0n
    let blockStart = 0
    for (let index = 0; index < starts.length; index++) {
      // Overlapping intervals form one block. Each number of the block counts once.
      const endsBlock = index + 1 >= starts.length || starts[index + 1]! > lasts[index]!
      if (!endsBlock) continue
      distinct += lasts[index]! - starts[blockStart]! + 1n
      blockStart = index + 1
    }
    return this.count - Number(distinct)
  }

  /** Returns the lowest number that was added more than once. */
  firstOverlap(): Overlap | undefined {
    const { starts, lasts } = this.#sorted()
    for (let at = 1; at < starts.length; at++) {
      if (starts[at]! <= lasts[at - 1]!)
        return { id: starts[at]!, by: this.#sourcesOf(starts[at]!) }
    }
    return undefined
  }

  /**
   * Returns all starts and all ends, each sorted. The n-th start and the n-th end may come from
   * different intervals. Only the number of open intervals matters.
   */
  #sorted(): { readonly starts: BigUint64Array; readonly lasts: BigUint64Array } {
    return {
      starts: this.#starts.slice(0, this.#used).sort(),
      lasts: this.#lasts.slice(0, this.#used).sort(),
    }
  }

  #sourcesOf(id: bigint): number[] {
    const sources: number[] = []
    for (let at = 0; at < this.#used; at++) {
      if (this.#starts[at]! <= id && id <= this.#lasts[at]!) sources.push(this.#sources[at]!)
    }
    return sources
  }

  #push(by: number, start: bigint, last: bigint): void {
    const before = this.#used - 1
    if (before >= 0 && this.#sources[before] === by && this.#lasts[before]! + 1n === start) {
      this.#lasts[before] = last
      return
    }
    if (this.#used === this.#starts.length) this.#grow()
    this.#starts[this.#used] = start
    this.#lasts[this.#used] = last
    this.#sources[this.#used++] = by
  }

  #grow(): void {
    const length = this.#starts.length * 2
    const starts = new BigUint64Array(length)
    const lasts = new BigUint64Array(length)
    const by = new Int32Array(length)
    starts.set(this.#starts)
    lasts.set(this.#lasts)
    by.set(this.#sources)
    this.#starts = starts
    this.#lasts = lasts
    this.#sources = by
  }
}
