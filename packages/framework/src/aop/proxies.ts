import {
  type CallbackFilter,
  type InvocationHandler,
  proxied,
  targetOf,
} from '@lockstep/patterns/structural/proxy'
import { type Constructor, subclassProxy } from '@lockstep/patterns/structural/subclass-proxy'
import { BeanError } from '../ioc/bean-error.ts'
import { Annotation } from './annotation.ts'
import type { InterceptorChain } from './chain.ts'

/** The interceptor chains of the advised methods, by method name. */
export type Chains = ReadonlyMap<string, InterceptorChain>

/** Creates a proxy that routes calls to their chains, and otherwise looks like the target. */
type ProxyFactory = (target: object, chains: Chains) => object

/** Substitutes the proxy when a method returns `this`, so that a chained call keeps its advice. */
type ExposeResult = (result: unknown) => unknown

/** Marks a method that no subclass proxy may override: `final.on(Orders, 'place', true)`. */
export const final: Annotation<true> = new Annotation('final')

/**
 * Wraps a bean in a JavaScript `Proxy`.
 *
 * @throws {BeanError} `not-proxyable` if an advised method is a frozen own property.
 */
export const createInterfaceProxy: ProxyFactory = (target, chains) => {
  for (const method of chains.keys()) {
    const own = Object.getOwnPropertyDescriptor(target, method)
    if (own === undefined || own.configurable === true || own.writable === true) continue
    throw notProxyable(
      `the method ${method} is a frozen property of the object`,
      'do not freeze the object, or make the method a method of its class',
    )
  }
  const exposed: ExposeResult = (result) => (result === target ? proxy : result)
  const proxy = proxied(target, withoutAdvice(target, exposed), withAdvice(chains, exposed))
  return proxy
}

/**
 * Wraps a bean in an instance of a generated subclass. Its properties are those that the bean has now.
 *
 * @throws {BeanError} `not-proxyable` if a subclass cannot override an advised method.
 */
export const createSubclassProxy: ProxyFactory = (target, chains) => {
  const prototype = Object.getPrototypeOf(target) as object | null
  if (prototype === null || prototype === Object.prototype || targetOf(target) !== undefined) {
    throw notProxyable(
      'it is not an object of a class of its own',
      'let the auto-proxy creator use the kind interface',
    )
  }
  for (const method of chains.keys()) refuseFinal(target, method)
  const exposed: ExposeResult = (result) => (result === target ? proxy : result)
  const subclass = subclassProxy(
    prototype.constructor as Constructor<object, never[]>,
    withoutAdvice(target, exposed),
    withAdvice(chains, exposed),
  )
  // The constructor is skipped, because the target is already constructed.
  const proxy = Object.create(subclass.prototype as object) as object
  for (const key of propertiesOf(target)) {
    Object.defineProperty(proxy, key, {
      configurable: true,
      enumerable: Object.hasOwn(target, key),
      get: () => Reflect.get(target, key) as unknown,
      set: (value) => {
        Reflect.set(target, key, value)
      },
    })
  }
  return proxy
}

function withoutAdvice(target: object, exposed: ExposeResult): InvocationHandler {
  return ({ method, parameters }) =>
    exposed(Reflect.apply(Reflect.get(target, method) as () => unknown, target, parameters))
}

function withAdvice(
  chains: ReadonlyMap<PropertyKey, InterceptorChain>,
  exposed: ExposeResult,
): CallbackFilter {
  return (method) => {
    const chain = chains.get(method)
    return chain && ((...parameters) => exposed(chain.invoke(parameters)))
  }
}

/** The fields of an object, and the getters and setters of its classes. */
function propertiesOf(target: object): ReadonlySet<PropertyKey> {
  const found = new Set(Reflect.ownKeys(target))
  let at = Object.getPrototypeOf(target) as object
  for (; at !== Object.prototype; at = Object.getPrototypeOf(at) as object) {
    for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(at)))
      if (!('value' in property)) found.add(key)
  }
  return found
}

function refuseFinal(target: object, method: string): void {
  if (final.of(target, method) === true)
    throw notProxyable(
      `${method} is marked as final`,
      'leave it out of the pointcut, or use the kind interface',
    )
  if (Object.hasOwn(target, method)) {
    throw notProxyable(
      `${method} is a field with a function, which a subclass cannot override`,
      'make it a method of the class, or use the kind interface',
    )
  }
  let at = Object.getPrototypeOf(target) as object
  while (!Object.hasOwn(at, method)) at = Object.getPrototypeOf(at) as object
  const { configurable, writable } = Object.getOwnPropertyDescriptor(at, method) ?? {}
  if (configurable === true || writable === true) return
  throw notProxyable(
    `${method} is final, because its class is frozen`,
    'do not freeze the prototype, or leave the method out of the pointcut',
  )
}

function notProxyable(problem: string, remedy: string): BeanError {
  return new BeanError([], { code: 'not-proxyable', problem, remedy })
}
