/** Eviction decorators, which bound a cache's size. */
import { InvalidOptionError } from '@lockstep/process/async'
import type { Cache } from './cache.ts'

/** Keeps the `sizeMax` most recently used keys. @throws {InvalidOptionError} if `sizeMax` is below 1. */
export function lruCache<V>(delegate: Cache<V>, sizeMax: number): Cache<V> {
  return evicting(delegate, sizeMax, true)
}

/** Keeps the `sizeMax` most recently added keys. @throws {InvalidOptionError} if `sizeMax` is below 1. */
export function fifoCache<V>(delegate: Cache<V>, sizeMax: number): Cache<V> {
  return evicting(delegate, sizeMax, false)
}

function evicting<V>(delegate: Cache<V>, sizeMax: number, isRenewedByUse: boolean): Cache<V> {
  if (!(sizeMax >= 1)) throw new InvalidOptionError(`sizeMax must be at least 1, not ${sizeMax}`)
  // In insertion order. A key that is added again keeps its position.
  const keys = new Set<string>()
  return {
    get(key) {
      if (isRenewedByUse && keys.delete(key)) keys.add(key)
      return delegate.get(key)
    },
    async put(key, value) {
      if (isRenewedByUse) keys.delete(key)
      keys.add(key)
      const evicted = keys.size > sizeMax ? [keys.values().next().value as string] : []
      for (const old of evicted) keys.delete(old)
      await Promise.all([delegate.put(key, value), ...evicted.map((old) => delegate.remove(old))])
    },
    remove(key) {
      keys.delete(key)
      return delegate.remove(key)
    },
    clear() {
      keys.clear()
      return delegate.clear()
    },
  }
}

/**
 * Lets the garbage collector evict values. The values of the last `hardLinksMax` hits stay.
 *
 * JavaScript has no soft references, so this decorator also stands for the `SOFT` of MyBatis.
 */
export function weakCache<V>(
  delegate: Cache<WeakRef<readonly [V]>>,
  hardLinksMax: number,
): Cache<V> {
  // A weak reference needs an object, so each value is boxed.
  const hardLinks = new Set<readonly [V]>()
  const collected: string[] = []
  const registry = new FinalizationRegistry<string>((key) => collected.push(key))
  return {
    async get(key) {
      const box = (await delegate.get(key))?.deref()
      if (box === undefined) return undefined
      hardLinks.delete(box)
      const [eldest = box] = hardLinks.add(box)
      if (hardLinks.size > hardLinksMax) hardLinks.delete(eldest)
      return box[0]
    },
    async put(key, value) {
      const box = [value] as const
      registry.register(box, key)
      await delegate.put(key, new WeakRef(box))
      for (const old of collected.splice(0))
        if ((await delegate.get(old))?.deref() === undefined) await delegate.remove(old)
    },
    remove: (key) => delegate.remove(key),
    clear() {
      hardLinks.clear()
      return delegate.clear()
    },
  }
}
