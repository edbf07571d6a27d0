/**
 * How many entries a bucket has. Each is two numbers of four bytes, so a bucket fills one cache
 * line.
 */
const entries = 8
const bucketNumbers = 2 * entries
/** The load factor, in slots per bucket. A bucket that is not split yet has up to twice as many. */
const loadFactor = 3

/**
 * A lossy hash index from keys to the slots of their values. The caller verifies each hit, and falls back to
 * a slower lookup.
 *
 * So a full bucket may drop an entry. Keys that were chosen to collide cost no more than the fallback. The
 * table grows by one bucket at a time, which is split off another one. So no write waits for a rehash (linear
 * hashing: Litwin, 'Linear Hashing: A New Tool for File and Table Addressing', 1980).
 */
export class HashIndex {
  /**
   * Each entry is a hash, and a slot plus 1; 0 is a free entry. A segment has as many buckets as all segments
   * before it. So the table grows without a copy.
   */
  readonly #segments: Int32Array[] = [new Int32Array(bucketNumbers)]
  #buckets = 1
  /** The greatest power of two up to the number of buckets. */
  #baseBuckets = 1
  /** The number of slots that were seen so far. */
  #slots = 0
  readonly #isAt: (key: string, slot: number) => boolean

  /** `isAt` says whether the value of a key is in a slot. */
  constructor(isAt: (key: string, slot: number) => boolean) {
    this.#isAt = isAt
  }

  /** The slot of a key with this hash; `undefined` if the table does not know it. */
  find(key: string, hash: number): number | undefined {
    const bucket = this.#bucketOf(hash)
    const segment = this.#segmentOf(bucket)
    const begin = offsetOf(bucket)
    for (let at = begin; at < begin + bucketNumbers; at += 2) {
      if (segment[at] !== hash) continue
      const slot = (segment[at + 1] as number) - 1
      if (slot >= 0 && this.#isAt(key, slot)) return slot
    }
    return undefined
  }

  /** Reads from the hash's bucket, to load it into the CPU cache. */
  touch(hash: number): number {
    const bucket = this.#bucketOf(hash)
    return this.#segmentOf(bucket)[offsetOf(bucket)] as number
  }

  /** The slot of some key with this hash; 0 if none is known. */
  guess(hash: number): number {
    const bucket = this.#bucketOf(hash)
    const segment = this.#segmentOf(bucket)
    const begin = offsetOf(bucket)
    for (let at = begin; at < begin + bucketNumbers; at += 2) {
      if (segment[at] === hash && segment[at + 1] !== 0) return (segment[at + 1] as number) - 1
    }
    return 0
  }

  /** Adds the slot of a key with this hash, which is not in the table yet. */
  add(hash: number, slot: number): void {
    this.#put(this.#bucketOf(hash), hash, slot + 1)
    this.#slots = Math.max(this.#slots, slot + 1)
    if (this.#slots > this.#buckets * loadFactor) this.#split()
  }

  /** Removes the slot of a key with this hash. */
  delete(hash: number, slot: number): void {
    const bucket = this.#bucketOf(hash)
    const segment = this.#segmentOf(bucket)
    const begin = offsetOf(bucket)
    for (let at = begin; at < begin + bucketNumbers; at += 2) {
      if (segment[at] !== hash || segment[at + 1] !== slot + 1) continue
      segment[at + 1] = 0
      return
    }
  }

  /** Fills the first free entry of a bucket. In a full bucket it evicts an entry chosen by the slot. */
  #put(bucket: number, hash: number, stored: number): void {
    const segment = this.#segmentOf(bucket)
    const begin = offsetOf(bucket)
    let at = begin
    while (at < begin + bucketNumbers && segment[at + 1] !== 0) at += 2
    if (at === begin + bucketNumbers) at = begin + 2 * (stored % entries)
    segment[at] = hash
    segment[at + 1] = stored
  }

  /** Adds a bucket, and moves the entries to it that belong there now. */
  #split(): void {
    const to = this.#buckets++
    const from = to - this.#baseBuckets
    if (this.#buckets === 2 * this.#baseBuckets) this.#baseBuckets = this.#buckets
    if (from === 0) this.#segments.push(new Int32Array(to * bucketNumbers))
    const segment = this.#segmentOf(from)
    const begin = offsetOf(from)
    for (let at = begin; at < begin + bucketNumbers; at += 2) {
      const hash = segment[at] as number
      const stored = segment[at + 1] as number
      if (stored === 0 || this.#bucketOf(hash) !== to) continue
      segment[at + 1] = 0
      this.#put(to, hash, stored)
    }
  }

  #bucketOf(hash: number): number {
    // The low bits of the hash do not depend on the high bits of the string.
    const bucket = (hash ^ (hash >>> 16)) & (2 * this.#baseBuckets - 1)
    return bucket < this.#buckets ? bucket : bucket - this.#baseBuckets
  }

  #segmentOf(bucket: number): Int32Array {
    return this.#segments[32 - Math.clz32(bucket)] as Int32Array
  }
}

/** The offset of a bucket in its segment. A segment of n buckets starts with bucket n. */
function offsetOf(bucket: number): number {
  return bucket === 0 ? 0 : (bucket - (1 << (31 - Math.clz32(bucket)))) * bucketNumbers
}
