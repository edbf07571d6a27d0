import type { SyncDeferred, Steps } from './steps.ts'

/** The result of a lookup: the bean, the `SyncDeferred` to wait for, or nothing. */
export type FoundBean = { readonly bean: unknown } | { readonly deferred: SyncDeferred } | undefined

/**
 * Lets `work` read beans as the properties of one object. Only the beans that it reads are created.
 *
 * If a bean is not ready, `work` is rerun once it is.
 */
export function* readBeans<T>(
  find: (name: string) => FoundBean,
  work: (beans: object) => T,
): Steps<T> {
  const known = new Map<PropertyKey, unknown>()
  for (;;) {
    let missing: { readonly name: PropertyKey; readonly deferred: SyncDeferred } | undefined
    const getOwnPropertyDescriptor = (
      _: object,
      name: PropertyKey,
    ): PropertyDescriptor | undefined => {
      const found = known.has(name) ? { bean: known.get(name) } : find(String(name))
      if (found === undefined) return undefined
      if ('bean' in found)
        return { value: found.bean, configurable: true, enumerable: true, writable: true }
      missing = { name, deferred: found.deferred }
      throw new Error(`the bean ${String(name)} is not ready`)
    }
    try {
      return work(new Proxy({}, { getOwnPropertyDescriptor }))
    } catch (error) {
      if (missing === undefined) throw error
    }
    known.set(missing.name, yield missing.deferred)
  }
}
