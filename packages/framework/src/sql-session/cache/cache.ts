import type { Row } from '../data-source.ts'

/**
 * A key-value cache that may evict any entry at any time.
 *
 * `put`, `remove` and `clear` must take effect in the order of their calls. Otherwise an old value could
 * survive a later `clear`.
 */
export interface Cache<V> {
  get(key: string): Promise<V | undefined>
  put(key: string, value: V): Promise<void>
  remove(key: string): Promise<void>
  clear(): Promise<void>
}

/** The second-level cache of a namespace. Every `Cache` of rows is one. */
export interface SharedCache extends Pick<Cache<readonly Row[]>, 'put' | 'clear'> {
  /** `reader` identifies the calling session. With `mayWait: false`, it must not wait for another session. */
  get(
    key: string,
    reader: object,
    options?: { readonly mayWait: boolean },
  ): Promise<readonly Row[] | undefined>
  /** Is called at the end of the transaction in which `reader` missed the key. */
  release?(key: string, reader: object): void
}

/** Keeps every value in memory. Decorators add a limit. */
export function perpetualCache<V>(): Cache<V> {
  const values = new Map<string, V>()
  return {
    get: async (key) => values.get(key),
    put: async (key, value) => void values.set(key, value),
    remove: async (key) => void values.delete(key),
    clear: async () => values.clear(),
  }
}
