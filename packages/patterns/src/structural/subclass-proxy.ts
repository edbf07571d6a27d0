/**
 * Proxy, subclass-style: a class made at run time passes all its method calls through a handler.
 *
 * ```text
 * new Seen(…) ──▶ method ──▶ handler ──▶ super.method
 *                   this.other() ──▶ handler ──▶ super.other
 * ```
 *
 * An interface-style proxy stands in front of an object. This proxy is the object: `new` makes a
 * real instance with its own private fields. The handler also sees calls of the object on itself,
 * such as `this.other()`. Aspects need those calls.
 *
 * When not to use it: if the instance exists already, use `proxied` of `structural/proxy`. Methods
 * kept in fields (`go = () => …`) are not seen.
 *
 * Lockstep uses it in `packages/framework/src/aop/proxies.ts`, for beans with advice.
 */
import type { CallbackFilter, InvocationHandler } from './proxy.ts'

/** A class with a public constructor. */
export type Constructor<T extends object, P extends readonly unknown[]> = new (
  ...parameters: P
) => T

type Method = (...parameters: unknown[]) => unknown

/**
 * Returns a subclass of `Class` that passes every method call to the handler, inherited methods
 * too.
 *
 * Getters, setters and the methods of `Object.prototype` stay as they are.
 *
 * @example
 * ```ts
 * import { subclassProxy } from '@lockstep/patterns/structural/subclass-proxy'
 *
 * class Greeter {
 *   #name = 'Ada'
 *   greet(): string {
 *     return `hello ${this.name()}`
 *   }
 *   name(): string {
 *     return this.#name
 *   }
 * }
 * const seen: PropertyKey[] = []
 * const Watched = subclassProxy(Greeter, ({ method, proceed }) => {
 *   seen.push(method)
 *   return proceed()
 * })
 * if (new Watched().greet() !== 'hello Ada' || seen.join() !== 'greet,name')
 *   throw new Error('both calls pass the handler')
 * ```
 */
export function subclassProxy<T extends object, P extends readonly unknown[]>(
  Class: Constructor<T, P>,
  handler: InvocationHandler,
  filter?: CallbackFilter,
): Constructor<T, P> {
  const Base = Class as unknown as Constructor<object, readonly unknown[]>
  const Proxied = class extends Base {}
  Object.defineProperty(Proxied, 'name', { value: Class.name, configurable: true })
  for (const [key, method] of methodsOf(Class.prototype as object))
    Object.defineProperty(Proxied.prototype, key, {
      value: filter?.(key) ?? intercepted(key, method, handler),
      writable: true,
      configurable: true,
    })
  return Proxied as unknown as Constructor<T, P>
}

function intercepted(key: PropertyKey, method: Method, handler: InvocationHandler): Method {
  return function (this: unknown, ...parameters: unknown[]): unknown {
    return handler({
      method: key,
      parameters,
      proceed: (...others) => Reflect.apply(method, this, others.length > 0 ? others : parameters),
    })
  }
}

/** Collects the methods along the chain of prototypes. For equal names, the nearest one counts. */
function methodsOf(prototype: object): Map<PropertyKey, Method> {
  const methods = new Map<PropertyKey, Method>()
  const seen = new Set<PropertyKey>(['constructor'])
  let at: object | null = prototype
  while (at !== null && at !== Object.prototype) {
    for (const key of Reflect.ownKeys(at)) {
      if (seen.has(key)) continue
      seen.add(key)
      const value: unknown = Object.getOwnPropertyDescriptor(at, key)?.value
      if (typeof value === 'function') methods.set(key, value as Method)
    }
    at = Object.getPrototypeOf(at) as object | null
  }
  return methods
}
