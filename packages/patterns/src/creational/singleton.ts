/**
 * Singleton: one instance is made once, even if many callers ask at the same time.
 *
 * ```text
 * caller ─┐
 * caller ─┼─▶ lazy(create) ── first ──▶ create() ──▶ instance
 * caller ─┘                └─ later ───────────────▶ instance
 * ```
 *
 * | form | when the instance is made | who shares it |
 * |---|---|---|
 * | `eager` | at once | all users of the returned function |
 * | `lazy` | on first use | the same |
 * | `once` | on first use, asynchronously | the same |
 * | `holder` | on first read of a property | all users of the object |
 * | `registered` | on first use | every copy of every module in the realm |
 *
 * In a plain module, `export const x = …` is an eager singleton already. Use these forms if the
 * creation is expensive, can fail, or is asynchronous. `singleton-class` prevents a second instance
 * of a class. `shared-once` initialises memory across threads.
 *
 * When not to use it: for state that tests or tenants must not share. Pass such objects as
 * parameters.
 *
 * Lockstep has the idea in `packages/raft/src/core/rules.ts`: the rules of the paper are one constant of
 * a module, so they are an eager singleton.
 */

/**
 * A singleton's factory requested its own instance.
 *
 * @example
 * ```ts
 * import { lazy, SingletonCycleError } from '@lockstep/patterns/creational/singleton'
 *
 * const egg: () => object = lazy(() => ({ from: egg() }))
 * try {
 *   egg()
 * } catch (error) {
 *   if (!(error instanceof SingletonCycleError)) throw error
 * }
 * ```
 */
export class SingletonCycleError extends Error {
  override readonly name = 'SingletonCycleError'

  constructor() {
    super('the creator of a singleton asks for this same singleton; break the cycle')
  }
}

/**
 * Creates the instance now and returns its accessor.
 *
 * @example
 * ```ts
 * import { eager } from '@lockstep/patterns/creational/singleton'
 *
 * const settings = eager(() => ({ port: 80 }))
 * if (settings() !== settings()) throw new Error('there is one instance')
 * ```
 */
export function eager<T>(create: () => T): () => T {
  const instance = create()
  return () => instance
}

/**
 * Creates the instance on first use. If the creation throws, the next call tries again.
 *
 * Throws `SingletonCycleError` if the creator asks for its own instance.
 *
 * @example
 * ```ts
 * import { lazy } from '@lockstep/patterns/creational/singleton'
 *
 * let made = 0
 * const table = lazy(() => ({ number: ++made }))
 * if (made !== 0 || table() !== table() || Number(made) !== 1)
 *   throw new Error('the first use makes the table')
 * ```
 */
export function lazy<T>(create: () => T): () => T {
  let state: 'empty' | 'creating' | 'created' = 'empty'
  let instance: T | undefined
  return () => {
    if (state === 'creating') throw new SingletonCycleError()
    if (state === 'empty') {
      state = 'creating'
      try {
        instance = create()
        state = 'created'
      } finally {
        if (state === 'creating') state = 'empty'
      }
    }
    return instance as T
  }
}

/**
 * Creates the instance asynchronously, once for all callers.
 *
 * The simple check `if (x === undefined) x = await create()` can make two instances:
 *
 * 1. Caller A finds nothing, calls `create` and waits.
 * 2. Caller B still finds nothing and calls `create` again.
 *
 * `once` keeps the promise and not the instance, so caller B finds the promise of A. If the creation fails,
 * all waiting callers see the error, and the next call tries again. A creator that awaits its own instance
 * waits for ever.
 *
 * @example
 * ```ts
 * import { once } from '@lockstep/patterns/creational/singleton'
 *
 * const connection = once(async () => ({ open: true }))
 * const [a, b] = await Promise.all([connection(), connection()])
 * if (a !== b) throw new Error('both callers share one connection')
 * ```
 */
export function once<T>(create: () => Promise<T>): () => Promise<T> {
  let pending: Promise<T> | undefined
  return () => {
    if (pending === undefined) {
      // `create` starts one microtask later. Then `pending` is set, and `create` cannot start itself again.
      pending = Promise.resolve()
        .then(create)
        .catch((error: unknown) => {
          pending = undefined
          throw error
        })
    }
    return pending
  }
}

/**
 * Adds a property to an object. The first read makes the value, and fixes it as plain data.
 *
 * Later reads check nothing. If the creation throws, the next read tries again. Throws `TypeError`
 * if the object already has a property of this name that cannot change.
 *
 * @example
 * ```ts
 * import { holder } from '@lockstep/patterns/creational/singleton'
 *
 * class Catalogue {}
 * const Holding = holder(Catalogue, 'instance', () => new Catalogue())
 * if (Holding.instance !== Holding.instance) throw new Error('there is one instance')
 * ```
 */
export function holder<O extends object, K extends string, T>(
  owner: O,
  key: K,
  create: () => T,
): O & { readonly [P in K]: T } {
  const getInstance = lazy(create)
  Object.defineProperty(owner, key, {
    configurable: true,
    enumerable: true,
    get() {
      const value = getInstance()
      const fixed = { value, writable: false, enumerable: true, configurable: false }
      Object.defineProperty(owner, key, fixed)
      return value
    },
  })
  return owner as O & { readonly [P in K]: T }
}

/** Returns the instance registered under a name, and creates it if there is none. */
type GetOrCreate = <T>(name: string, create: () => T) => T

const registryKey = Symbol.for('@lockstep/patterns/singletons')

/**
 * The registry of the whole realm. The first copy of this module makes it, and other code cannot
 * read it.
 */
function realmRegistry(): GetOrCreate {
  const realm = globalThis as { [registryKey]?: GetOrCreate }
  const present = realm[registryKey]
  if (present !== undefined) return present
  const accessors = new Map<string, () => unknown>()
  const getOrCreate: GetOrCreate = <T>(name: string, create: () => T): T => {
    const accessor = accessors.get(name) ?? lazy(create)
    accessors.set(name, accessor)
    try {
      return accessor() as T
    } catch (error) {
      // A failed creator is not kept, because the next caller may bring one that works.
      if (!(error instanceof SingletonCycleError)) accessors.delete(name)
      throw error
    }
  }
  Object.defineProperty(realm, registryKey, { value: Object.freeze(getOrCreate) })
  return getOrCreate
}

/**
 * Creates the instance of a name on first use, once for the whole realm.
 *
 * A module can be loaded twice: in two versions, by a `?query` import, or after its cache was cleared. Each
 * copy has its own variables, but all copies share this registry.
 *
 * Each worker thread is a realm of its own. The first creator of a name wins, so a name should begin with its
 * package.
 *
 * @example
 * ```ts
 * import { registered } from '@lockstep/patterns/creational/singleton'
 *
 * const here = registered('example/clock', () => ({ ticks: 0 }))
 * const there = registered('example/clock', () => ({ ticks: 0 }))
 * if (here() !== there()) throw new Error('the realm has one clock')
 * ```
 */
export function registered<T>(name: string, create: () => T): () => T {
  return () => realmRegistry()(name, create)
}
