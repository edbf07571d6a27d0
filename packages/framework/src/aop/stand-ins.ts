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

/** The chains of the methods that have advice, by the names of the methods. */
export type Chains = ReadonlyMap<string, InterceptorChain>

/** Returns an object that hands calls to their chains, and otherwise looks like the target. */
type StandIn = (target: object, chains: Chains) => object

/** Gives the proxy for a method that returns `this`, so that a chained call keeps its advice. */
type Shown = (result: unknown) => unknown

/** Marks a method that no subclass proxy may replace: `final.on(Orders, 'place', true)`. */
export const final: Annotation<true> = new Annotation('final')

/**
 * Stands in front of a bean as a `Proxy` of JavaScript.
 *
 * @throws {BeanError} `not-proxyable` if a method with advice is fixed on the object itself.
 */
export const interfaceStandIn: StandIn = (target, chains) => {
  for (const method of chains.keys()) {
    const own = Object.getOwnPropertyDescriptor(target, method)
    if (own === undefined || own.configurable === true || own.writable === true) continue
    throw notProxyable(
      `the method ${method} is a frozen property of the object`,
      'do not freeze the object, or make the method a method of its class',
    )
  }
  const shown: Shown = (result) => (result === target ? standIn : result)
  const standIn = proxied(target, withoutAdvice(target, shown), withAdvice(chains, shown))
  return standIn
}

/**
 * Stands in front of a bean as a plain object of a subclass. Its properties are those that the bean has
 * now.
 *
 * @throws {BeanError} `not-proxyable` if a subclass cannot replace a method with advice.
 */
export const subclassStandIn: StandIn = (target, chains) => {
  const prototype = Object.getPrototypeOf(target) as object | null
  if (prototype === null || prototype === Object.prototype || targetOf(target) !== undefined) {
    throw notProxyable(
      'it is not an object of a class of its own',
      'let the auto-proxy creator use the kind interface',
    )
  }
  for (const method of chains.keys()) refuseFinal(target, method)
  const shown: Shown = (result) => (result === target ? standIn : result)
  const subclass = subclassProxy(
    prototype.constructor as Constructor<object, never[]>,
    withoutAdvice(target, shown),
    withAdvice(chains, shown),
  )
  // The constructor does not run again, because the target has done its work already.
  const standIn = Object.create(subclass.prototype as object) as object
  for (const key of propertiesOf(target)) {
    Object.defineProperty(standIn, key, {
      configurable: true,
      enumerable: Object.hasOwn(target, key),
      get: () => Reflect.get(target, key) as unknown,
      set: (value) => {
        Reflect.set(target, key, value)
      },
    })
  }
  return standIn
}

function withoutAdvice(target: object, shown: Shown): InvocationHandler {
  return ({ method, parameters }) =>
    shown(Reflect.apply(Reflect.get(target, method) as () => unknown, target, parameters))
}

function withAdvice(
  chains: ReadonlyMap<PropertyKey, InterceptorChain>,
  shown: Shown,
): CallbackFilter {
  return (method) => {
    const chain = chains.get(method)
    return chain && ((...parameters) => shown(chain.invoke(parameters)))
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
      `${method} is a field with a function, and a subclass has no part in it`,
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
