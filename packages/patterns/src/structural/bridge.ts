/**
 * Bridge: an interface and its implementation vary independently of each other.
 *
 * ```text
 * ExpiringCache ─┐            ┌─ Map
 * LoadingCache ──┴▶ Storage ◁─┼─ RecentStorage
 *                             └─ …
 * ```
 *
 * A cache has two sides. One side is its behaviour: entries expire, or missing values are loaded. The other
 * side is its storage: a map, a bounded map, or a remote store. A class for each pair would need n × m
 * classes. Here n caches use a `Storage`, and m storages know nothing about caches.
 *
 * When not to use it: while one side has only one form. Split the two when the second form comes.
 *
 * Lockstep has the idea in `packages/process/src/context.ts`: any protocol on one side, any runtime on the
 * other.
 */
import { checkBound } from '../bound.ts'

/** The implementation side: a key-value store. */
export interface Storage<V> {
  get(key: string): V | undefined
  set(key: string, value: V): void
  /** Returns whether the key was there. */
  delete(key: string): boolean
}

/**
 * An LRU store of at most `sizeMax` entries. All calls are O(1).
 *
 * Throws `RangeError` if `sizeMax` is below 1.
 *
 * @example
 * ```ts
 * import { RecentStorage } from '@lockstep/patterns/structural/bridge'
 *
 * const recent = new RecentStorage<number>(2)
 * recent.set('a', 1)
 * recent.set('b', 2)
 * recent.get('a')
 * recent.set('c', 3)
 * if (recent.get('b') !== undefined || recent.get('a') !== 1)
 *   throw new Error('b was used least recently')
 * ```
 */
export class RecentStorage<V> implements Storage<V> {
  readonly #sizeMax: number
  // A map iterates in the order of insertion. A used entry is inserted again, so the first entry is
  // always the oldest.
  readonly #entries = new Map<string, V>()

  constructor(sizeMax: number) {
    checkBound('sizeMax', sizeMax, 1)
    this.#sizeMax = sizeMax
  }

  get(key: string): V | undefined {
    const value = this.#entries.get(key)
    if (value !== undefined) this.set(key, value)
    return value
  }

  set(key: string, value: V): void {
    this.#entries.delete(key)
    this.#entries.set(key, value)
    if (this.#entries.size <= this.#sizeMax) return
    const [oldest] = this.#entries.keys()
    if (oldest !== undefined) this.#entries.delete(oldest)
  }

  delete(key: string): boolean {
    return this.#entries.delete(key)
  }
}

/** A value with its time of expiry. */
export interface CacheEntry<V> {
  readonly value: V
  /** In the unit of the clock. The entry is valid before this time, and not at it. */
  readonly expiresAt: number
  /** @deprecated Use `expiresAt`. Only an entry that an earlier release stored has this instead. */
  readonly until?: number
}

/**
 * A cache whose entries expire. It works with any storage and any clock.
 *
 * A `Map` can be the storage.
 *
 * @example
 * ```ts
 * import { ExpiringCache } from '@lockstep/patterns/structural/bridge'
 *
 * let now = 0
 * const cache = new ExpiringCache<string>(new Map(), { lifetime: 10, clock: () => now })
 * cache.set('a', 'x')
 * now = 9
 * if (cache.get('a') !== 'x') throw new Error('the entry lives until 10')
 * now = 10
 * if (cache.get('a') !== undefined) throw new Error('the entry expires at 10')
 * ```
 */
export class ExpiringCache<V> {
  readonly #storage: Storage<CacheEntry<V>>
  readonly #lifetime: number
  readonly #clock: () => number

  constructor(
    storage: Storage<CacheEntry<V>>,
    options: { readonly lifetime: number; readonly clock: () => number },
  ) {
    this.#storage = storage
    this.#lifetime = options.lifetime
    this.#clock = options.clock
  }

  /** Returns the value, if there is one that has not expired. */
  get(key: string): V | undefined {
    const entry = this.#storage.get(key)
    if (entry === undefined) return undefined
    if (this.#clock() < (entry.until ?? entry.expiresAt)) return entry.value
    this.#storage.delete(key)
    return undefined
  }

  set(key: string, value: V): void {
    this.#storage.set(key, { value, expiresAt: this.#clock() + this.#lifetime })
  }
}

/**
 * A cache that loads missing values. It works with any storage, but cannot hold undefined.
 *
 * `load` may return a promise. Then callers share it, and a promise that rejects is dropped.
 *
 * @example
 * ```ts
 * import { LoadingCache, RecentStorage } from '@lockstep/patterns/structural/bridge'
 *
 * let loads = 0
 * const lengths = new LoadingCache(new RecentStorage<number>(8), (key) => (loads++, key.length))
 * if (lengths.get('abc') + lengths.get('abc') !== 6 || loads !== 1)
 *   throw new Error('one load is enough')
 * ```
 */
export class LoadingCache<V extends object | string | number | bigint | boolean | null> {
  readonly #storage: Storage<V>
  readonly #load: (key: string) => V

  constructor(storage: Storage<V>, load: (key: string) => V) {
    this.#storage = storage
    this.#load = load
  }

  /** Returns the value, and loads it if it is missing. If loading throws, nothing is stored. */
  get(key: string): V {
    const cached = this.#storage.get(key)
    if (cached !== undefined) return cached
    const loaded = this.#load(key)
    this.#storage.set(key, loaded)
    if (loaded instanceof Promise) {
      loaded.catch(() => {
        // The value may have been reloaded in the meantime.
        if (this.#storage.get(key) === loaded) this.#storage.delete(key)
      })
    }
    return loaded
  }

  /** Invalidates a value, so that the next call loads it again. */
  forget(key: string): void {
    this.#storage.delete(key)
  }
}

/** @deprecated Use `CacheEntry`. */
export type Expiring<V> = CacheEntry<V>
