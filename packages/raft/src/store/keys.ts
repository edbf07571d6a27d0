import { hashOf } from '../core/hash.ts'
import { Hints } from './hints.ts'
import type { KeyValue } from './key-value.ts'
import { valueLength } from './packed-value.ts'
import { pairsOf, type Tree, TreeMap } from '../core/tree.ts'
import { type Vector, valueAt, VectorList } from './vector.ts'

/** About this many keys fit into a processor's caches. */
const keysInCaches = 5000

/** All keys with their values as plain data. */
export interface KeyTable {
  readonly size: number
  /** The place of each key's value. */
  readonly order: Tree<string, number>
  /** The values, in no particular order. */
  readonly values: Vector<KeyValue>
}

/**
 * The keys in their order, and their values beside them.
 *
 * Most writes are of existing keys. They do not change the order: the hash of the key leads to the
 * place of its value, where the value is replaced. That takes the same number of steps for any
 * number of keys. Each step waits longer for memory once the keys no longer fit into the caches.
 *
 * Only a new or a removed key walks down the tree, and so does the first use of a key after
 * `restore`.
 */
export class Keys {
  readonly #order: TreeMap<string, number> = new TreeMap()
  readonly #values: VectorList<KeyValue> = new VectorList()
  readonly #prefetchesFrom: number
  #hints = this.#noHints()
  /** The sum of what `prefetch` read. Without it a compiler may leave the reading out. */
  #looked = 0

  /** With fewer keys than `prefetchesFrom`, prefetching is not worth its cost. */
  constructor(prefetchesFrom: number = keysInCaches) {
    this.#prefetchesFrom = prefetchesFrom
  }

  get size(): number {
    return this.#values.size
  }

  /** The keys as they are now, to look at. Later changes show in them. */
  get table(): KeyTable {
    return { size: this.size, order: this.#order.root, values: this.#values.vector }
  }

  /** The keys as they are now. What is returned never changes. */
  save(): KeyTable {
    return { size: this.size, order: this.#order.save(), values: this.#values.save() }
  }

  /** Goes on from keys that were saved. */
  restore({ order, values }: KeyTable): void {
    this.#order.restore(order)
    this.#values.restore(values)
    this.#hints = this.#noHints()
  }

  get(key: string): KeyValue | undefined {
    const place = this.#placeOf(key, hashOf(key))
    return place === undefined ? undefined : this.#values.at(place)
  }

  /**
   * Reads what the next operations need, and changes nothing. It takes each step for all keys before
   * the next step. So the processor waits for memory once for several keys, and not for each in
   * turn (group prefetching: Chen et al., 'Improving Hash Join Performance through Prefetching',
   * 2004).
   */
  prefetch(keys: readonly string[]): void {
    if (this.size < this.#prefetchesFrom || keys.length < 2) return
    const hashes = keys.map(hashOf)
    let looked = this.#looked
    for (const hash of hashes) looked += this.#hints.look(hash)
    const kvs: KeyValue[] = []
    for (const hash of hashes) {
      const kv = this.#values.at(this.#hints.guess(hash))
      if (kv !== undefined) kvs.push(kv)
    }
    for (const { version } of kvs) looked += version
    for (const kv of kvs) looked += kv.key.length + valueLength(kv)
    this.#looked = looked | 0
  }

  /** Writes a key, and returns its old state. */
  set(kv: KeyValue): KeyValue | undefined {
    const { key } = kv
    const hash = hashOf(key)
    const hinted = this.#hints.find(key, hash)
    if (hinted !== undefined) return this.#values.set(hinted, kv)
    const next = this.#values.size
    const place = this.#order.add(key, next)
    this.#hints.add(hash, place)
    if (place < next) return this.#values.set(place, kv)
    this.#values.push(kv)
    return undefined
  }

  /** Removes a key, and returns its old state. The last value moves to its place. */
  delete(key: string): KeyValue | undefined {
    const hash = hashOf(key)
    const place = this.#placeOf(key, hash)
    if (place === undefined) return undefined
    this.#order.delete(key)
    this.#hints.delete(hash, place)
    const last = this.#values.pop() as KeyValue
    const from = this.#values.size
    if (place === from) return last
    const moved = hashOf(last.key)
    this.#order.set(last.key, place)
    this.#hints.delete(moved, from)
    this.#hints.add(moved, place)
    return this.#values.set(place, last)
  }

  #placeOf(key: string, hash: number): number | undefined {
    const hinted = this.#hints.find(key, hash)
    if (hinted !== undefined) return hinted
    const place = this.#order.get(key)
    if (place !== undefined) this.#hints.add(hash, place)
    return place
  }

  #noHints(): Hints {
    return new Hints((key, place) => this.#values.at(place)?.key === key)
  }
}

/**
 * The keys with their values in the keys' order, without the first `skip` ones, in O(log n) to the
 * first.
 */
export function* kvsOf({ order, values }: KeyTable, skip = 0): Generator<KeyValue> {
  for (const [, place] of pairsOf(order, skip)) yield valueAt(values, place)
}

/** Looks keys up in a table, each in O(log n). */
export function kvIn({ order, values }: KeyTable): (key: string) => KeyValue | undefined {
  const places = new TreeMap<string, number>()
  places.restore(order)
  return (key) => {
    const place = places.get(key)
    return place === undefined ? undefined : valueAt(values, place)
  }
}

/** The first keys in their order with their values, at most so many. */
export function firstKvs(keys: KeyTable, keysMax: number): readonly KeyValue[] {
  const kvs: KeyValue[] = []
  for (const kv of kvsOf(keys)) {
    if (kvs.length >= keysMax) break
    kvs.push(kv)
  }
  return kvs
}
