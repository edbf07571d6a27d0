/** The callbacks that the container finds on a bean by their names. */
import type { BeanFactory } from './bean-factory.ts'
import type { BeanDefinition } from './definition.ts'

/** Learns its own name. */
export interface BeanNameAware {
  setBeanName(name: string): void
}

/** Learns the factory that made it. */
export interface BeanFactoryAware {
  setBeanFactory(factory: BeanFactory): void
}

/** Does something after its properties are filled. */
export interface InitializingBean {
  afterPropertiesSet(): void | Promise<void>
}

/** A singleton that is not lazy, as others get it. */
export interface MadeSingleton {
  readonly definition: BeanDefinition
  readonly bean: unknown
}

/** Does something after all singletons are made. */
export interface SmartInitializingSingleton {
  afterSingletonsInstantiated(singletons?: readonly MadeSingleton[]): void | Promise<void>
}

/**
 * Calls a method if the bean has it. Returns what the method returns.
 *
 * A bean has a callback if it has a method of this name, because interfaces are gone at run time.
 */
export function callback(bean: unknown, name: PropertyKey, ...parameters: unknown[]): unknown {
  const method = methodOf(bean, name)
  return method === undefined ? undefined : Reflect.apply(method, bean, parameters)
}

/** Returns a method of a bean, or undefined. */
export function methodOf(
  bean: unknown,
  name: PropertyKey | undefined,
): (() => unknown) | undefined {
  if (name === undefined || typeof bean !== 'object' || bean === null) return undefined
  // The stand-in of a remote object may answer every name with a function, but it does not have them.
  // Beans have too many shapes for the caches of `in`, so `Reflect` is quicker.
  if (!Reflect.has(bean, name)) return undefined
  const value: unknown = Reflect.get(bean, name)
  return typeof value === 'function' ? (value as () => unknown) : undefined
}
