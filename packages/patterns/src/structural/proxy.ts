/**
 * Proxy, interface-style: an object stands in front of another one and sees every call first.
 *
 * ```text
 * caller ──▶ proxy ──▶ handler(invocation) ── proceed() ──▶ target
 * ```
 *
 * `proxied(target, handler)` gives each method call to the handler. An `Invocation` has the method,
 * its parameters, and `proceed`, which calls the target. Methods run with the target as `this`, so
 * private fields work.
 *
 * `virtual` makes its target on first use, and `forwarding` finds it anew at each use. `guarded`
 * allows only some methods. `remote` has no target and sends each call elsewhere.
 *
 * When not to use it: for a single function, use a decorator. In hot loops, a call through a proxy
 * costs about ten times a plain call. Calls of the target on itself bypass the proxy. A subclass
 * proxy sees them.
 *
 * Lockstep uses it in its container: for lazy dependencies (`packages/framework/src/ioc/dependency.ts`),
 * advice (`packages/framework/src/aop/proxies.ts`) and added methods
 * (`packages/framework/src/aop/introduction.ts`).
 */
import { isAllowing } from '../callback-results.ts'

/** One call on its way to the target. */
export interface Invocation {
  readonly method: PropertyKey
  readonly parameters: readonly unknown[]
  /** Calls the target and returns its result. New parameters replace the original ones. */
  readonly proceed: (...parameters: readonly unknown[]) => unknown
}

/** Handles a call in place of the target. */
export type InvocationHandler = (invocation: Invocation) => unknown

/**
 * Chooses once what runs in place of each method, as CGLIB's filter does. A call then needs no
 * `Invocation`. With `undefined`, the calls of this method go to the handler.
 */
export type CallbackFilter = (
  method: PropertyKey,
) => ((...parameters: unknown[]) => unknown) | undefined

type Method = (...parameters: unknown[]) => unknown

/** A target's method and the wrapper that the proxy returns for it. */
interface WrappedMethod {
  readonly key: PropertyKey
  readonly method: Method
  readonly wrapper: Method
}

const targets = new WeakMap<object, object>()

/**
 * Returns a proxy of `target` whose method calls go to the handler.
 *
 * Reads and writes of properties go to the target. Reading a method twice gives the same function.
 * The result of the handler must fit the method, because types cannot check it.
 *
 * @example
 * ```ts
 * import { proxied } from '@lockstep/patterns/structural/proxy'
 *
 * const calls: PropertyKey[] = []
 * const list = proxied(new Set([1]), ({ method, proceed }) => {
 *   calls.push(method)
 *   return proceed()
 * })
 * if (!list.has(1) || list.size !== 1 || calls.join() !== 'has')
 *   throw new Error('the handler sees one call')
 * ```
 */
export function proxied<T extends object>(
  target: T,
  handler: InvocationHandler,
  filter?: CallbackFilter,
): T {
  const proxy = createProxy(() => target, handler, target, filter)
  targets.set(proxy, target)
  return proxy
}

/**
 * Returns the object behind a proxy of `proxied`, one layer down. Returns undefined for other
 * objects.
 *
 * @example
 * ```ts
 * import { proxied, targetOf } from '@lockstep/patterns/structural/proxy'
 *
 * const target = { greet: () => 'hello' }
 * if (targetOf(proxied(target, ({ proceed }) => proceed())) !== target)
 *   throw new Error('the target is known')
 * ```
 */
export function targetOf<T extends object>(proxy: T): T | undefined {
  return targets.get(proxy) as T | undefined
}

/**
 * Returns a proxy that makes its target once, on first use.
 *
 * If the creation throws, the next use tries again.
 *
 * @example
 * ```ts
 * import { virtual } from '@lockstep/patterns/structural/proxy'
 *
 * let made = 0
 * const table = virtual(() => new Map([['made', ++made]]))
 * if (made !== 0 || table.get('made') !== 1 || table.size !== 1)
 *   throw new Error('the first use makes the target')
 * ```
 */
export function virtual<T extends object>(create: () => T): T {
  let target: T | undefined
  return createProxy(
    () => (target ??= create()),
    ({ proceed }) => proceed(),
  )
}

/**
 * Returns a proxy that resolves its target at every use, because the target may change.
 *
 * @example
 * ```ts
 * import { forwarding } from '@lockstep/patterns/structural/proxy'
 *
 * let current = new Set(['a'])
 * const letters = forwarding(() => current)
 * current = new Set(['b'])
 * if (letters.has('a') || !letters.has('b')) throw new Error('the new set answers')
 * ```
 */
export function forwarding<T extends object>(find: () => T): T {
  return createProxy(find, ({ proceed }) => proceed())
}

/**
 * A guard refused the call.
 *
 * @example
 * ```ts
 * import { AccessError, guarded } from '@lockstep/patterns/structural/proxy'
 *
 * const users = guarded(new Set(['ada']), (method) => method === 'has')
 * try {
 *   users.clear()
 *   throw new Error('the guard let clear through')
 * } catch (error) {
 *   if (!(error instanceof AccessError) || error.method !== 'clear') throw error
 * }
 * ```
 */
export class AccessError extends Error {
  override readonly name = 'AccessError'
  readonly method: PropertyKey

  constructor(method: PropertyKey) {
    super(`${String(method)} is not allowed here`)
    this.method = method
  }
}

/**
 * Returns a proxy that calls the target only if `allows` returns true. Otherwise it throws
 * `AccessError`.
 *
 * A promise from `allows` is a `TypeError`. It guards method calls. Data properties stay open.
 *
 * @example
 * ```ts
 * import { guarded } from '@lockstep/patterns/structural/proxy'
 *
 * const readOnly = guarded(new Map([['a', 1]]), (method) => method === 'get')
 * if (readOnly.get('a') !== 1) throw new Error('get is allowed')
 * ```
 */
export function guarded<T extends object>(
  target: T,
  allows: (method: PropertyKey, parameters: readonly unknown[]) => boolean,
): T {
  return proxied(target, ({ method, parameters, proceed }) => {
    if (!isAllowing(allows(method, parameters))) throw new AccessError(method)
    return proceed()
  })
}

/** The methods of `T`, each with a promise of its result. */
export type RemoteObject<T> = {
  readonly [K in keyof T as T[K] extends (...parameters: never[]) => unknown
    ? K
    : never]: T[K] extends (...parameters: infer P) => infer R
    ? (...parameters: P) => Promise<Awaited<R>>
    : never
}

/**
 * Returns a proxy for an object elsewhere. `send` gets each call and returns the result.
 *
 * The proxy has no `then`, so an async function can return it.
 *
 * @example
 * ```ts
 * import { remote } from '@lockstep/patterns/structural/proxy'
 *
 * const sum = { add: (a: number, b: number) => a + b }
 * const there = remote<typeof sum>(async (method, [a, b]) => sum[method as 'add'](a as 1, b as 2))
 * if ((await there.add(1, 2)) !== 3) throw new Error('the sum is 3')
 * ```
 */
export function remote<T extends object>(
  send: (method: string, parameters: readonly unknown[]) => Promise<unknown>,
): RemoteObject<T> {
  const methods = new Map<string, unknown>()
  return new Proxy({} as RemoteObject<T>, {
    get: (_, key) => {
      if (typeof key !== 'string' || key === 'then') return undefined
      const known = methods.get(key)
      if (known !== undefined) return known
      const method = (...parameters: unknown[]) => send(key, parameters)
      methods.set(key, method)
      return method
    },
  })
}

/** `shape` is the `Proxy`'s nominal target, against which the engine checks its invariants. */
function createProxy<T extends object>(
  target: () => T,
  handler: InvocationHandler,
  shape: object = {},
  filter?: CallbackFilter,
): T {
  // By name, because one function can have two names, and the handler must get the right one.
  const methods = new Map<PropertyKey, WrappedMethod>()
  // Caches the last lookup, because loops call one method repeatedly.
  let last: WrappedMethod | undefined
  const wrapped = (key: PropertyKey, method: Method): WrappedMethod => {
    const known = methods.get(key)
    if (known?.method === method) return known
    const handled = (...parameters: unknown[]): unknown =>
      handler({
        method: key,
        parameters,
        proceed: (...others) =>
          Reflect.apply(method, target(), others.length > 0 ? others : parameters),
      })
    const made = { key, method, wrapper: filter?.(key) ?? handled }
    methods.set(key, made)
    return made
  }
  return new Proxy(shape as T, {
    get: (_, key) => {
      const value = (target() as Readonly<Record<PropertyKey, unknown>>)[key]
      if (typeof value !== 'function' || key === 'constructor') return value
      if (last === undefined || last.method !== value || last.key !== key)
        last = wrapped(key, value as Method)
      return last.wrapper
    },
    set: (_, key, value) => Reflect.set(target(), key, value, target()),
    has: (_, key) => Reflect.has(target(), key),
    getPrototypeOf: () => Reflect.getPrototypeOf(target()),
  })
}

/** @deprecated Use `RemoteObject`. */
export type Remote<T> = RemoteObject<T>
