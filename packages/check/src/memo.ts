import { mix } from './hash.ts'
import type { LinearizedSet } from './linearized-set.ts'
import type { Model } from './model.ts'

/** Limits the subsumption checks per configuration, because a long search has many similar ones. */
const comparedMax = 16

/**
 * Remembers the configurations that a search has tried. A configuration is a set of linearized
 * operations with the state after them.
 *
 * A new configuration need not be tried if an old one covers it. An old one covers a new one if
 * three things hold:
 *
 * - both have the same state;
 * - both contain the same operations with a known outcome;
 * - the old one used no operation with an unknown outcome that the new one did not use.
 *
 * Then everything that is possible from the new one is possible from the old one too.
 *
 * An equal configuration is always found. If operations with an unknown outcome differ, only the latest
 * 16 are compared: to look at all of them took longer than the search that this saves.
 *
 * The words of all entries are in one typed array. Millions of small objects would need several times
 * the memory.
 */
export class Memo<State> {
  size = 0
  readonly #model: Pick<Model<unknown, unknown, State>, 'equal' | 'hash'>
  /** By state and all linearized operations. */
  readonly #equal = new HashChains()
  /** By state and the operations with a known outcome. */
  readonly #byKnown = new HashChains()
  readonly #states: State[] = []
  /** All entries, each as its window's start, length and words, then the words of unknown operations. */
  #words = new Uint32Array(256)
  #wordsUsed = 0
  /** Where the words of each entry begin. */
  readonly #starts: number[] = []

  constructor(model: Pick<Model<unknown, unknown, State>, 'equal' | 'hash'>) {
    this.#model = model
  }

  /** Adds a configuration, or returns false if an earlier one covers it. Call `updateWindow` on the set first. */
  isNew(set: LinearizedSet, state: State): boolean {
    const knownHash = mix(set.hash ^ mix(this.#model.hash(state) + 1))
    const equal = mix(knownHash ^ set.unknownHash)
    if (this.#isCovered(this.#equal, equal, Number.POSITIVE_INFINITY, set, state)) return false
    if (set.words.length > set.knownWords) {
      if (this.#isCovered(this.#byKnown, knownHash, comparedMax, set, state)) return false
      this.#byKnown.add(knownHash)
    }
    this.#equal.add(equal)
    this.size++
    this.#states.push(state)
    this.#starts.push(this.#wordsUsed)
    this.#store(set)
    return true
  }

  #isCovered(
    chains: HashChains,
    hash: number,
    limit: number,
    set: LinearizedSet,
    state: State,
  ): boolean {
    let compared = 0
    for (let entry = chains.latest(hash); entry !== -1; entry = chains.before(entry)) {
      if (this.#covers(entry, set, state)) return true
      if (++compared === limit) return false
    }
    return false
  }

  #covers(entry: number, set: LinearizedSet, state: State): boolean {
    let at = this.#starts[entry]!
    if (this.#words[at++] !== set.from || this.#words[at++] !== set.to - set.from) return false
    const { words, knownWords } = set
    for (let word = set.from; word < set.to; word++) {
      if (this.#words[at++] !== words[word]) return false
    }
    for (let word = knownWords; word < words.length; word++) {
      if ((this.#words[at++]! & ~words[word]!) !== 0) return false
    }
    return this.#model.equal(this.#states[entry]!, state)
  }

  #store({ words, knownWords, from, to }: LinearizedSet): void {
    const needed = this.#wordsUsed + 2 + (to - from) + (words.length - knownWords)
    if (needed > this.#words.length) {
      const larger = new Uint32Array(Math.max(needed, this.#words.length * 2))
      larger.set(this.#words)
      this.#words = larger
    }
    let at = this.#wordsUsed
    this.#words[at++] = from
    this.#words[at++] = to - from
    for (let word = from; word < to; word++) this.#words[at++] = words[word]!
    for (let word = knownWords; word < words.length; word++) this.#words[at++] = words[word]!
    this.#wordsUsed = at
  }
}

/** A chained hash table of entry numbers, which finds the latest entry first. */
class HashChains {
  #size = 0
  #buckets = new Int32Array(64).fill(-1)
  /** For each entry: the one before it in its bucket, and its hash. */
  #next = new Int32Array(64)
  #hashes = new Int32Array(64)

  /** Returns the latest entry with this hash, or -1. */
  latest(hash: number): number {
    return this.#find(this.#buckets[hash & (this.#buckets.length - 1)]!, hash)
  }

  /** Returns the entry before this one that has the same hash, or -1. */
  before(entry: number): number {
    return this.#find(this.#next[entry]!, this.#hashes[entry]!)
  }

  add(hash: number): void {
    if (this.#size === this.#next.length) this.#grow()
    const entry = this.#size++
    const bucket = hash & (this.#buckets.length - 1)
    this.#next[entry] = this.#buckets[bucket]!
    this.#buckets[bucket] = entry
    this.#hashes[entry] = hash
  }

  #find(from: number, hash: number): number {
    let entry = from
    while (entry !== -1 && this.#hashes[entry] !== hash) entry = this.#next[entry]!
    return entry
  }

  #grow(): void {
    const length = this.#next.length * 2
    const next = new Int32Array(length)
    const hashes = new Int32Array(length)
    hashes.set(this.#hashes)
    const buckets = new Int32Array(length).fill(-1)
    for (let entry = 0; entry < this.#size; entry++) {
      const bucket = hashes[entry]! & (length - 1)
      next[entry] = buckets[bucket]!
      buckets[bucket] = entry
    }
    this.#buckets = buckets
    this.#next = next
    this.#hashes = hashes
  }
}
