/** The callbacks that the container finds on a bean by their names. */
import type { BeanFactory } from './bean-factory.ts'
import type { BeanDefinition } from './definition.ts'

/** A bean that receives its own name. */
export interface BeanNameAware {
  setBeanName(name: string): void
}

/** A bean that receives its factory. */
export interface BeanFactoryAware {
  setBeanFactory(factory: BeanFactory): void
}

/** A bean that initializes itself after its properties are injected. */
export interface InitializingBean {
  afterPropertiesSet(): void | Promise<void>
}

/** An eager singleton, as it is exposed to other beans. */
export interface MadeSingleton {
  readonly definition: BeanDefinition
  readonly bean: unknown
}

/** A bean that is called after all singletons are created. */
export interface SmartInitializingSingleton {
  afterSingletonsInstantiated(singletons?: readonly MadeSingleton[]): void | Promise<void>
}

/**
 * Calls a method if the bean has it. Returns what the method returns.
 *
 * A bean has a callback if it has a method of this name, because interfaces are erased at run time.
 */
export function callIfPresent(bean: unknown, name: PropertyKey, ...parameters: unknown[]): unknown {
  const method = methodOf(bean, name)
  return method === undefined ? undefined : Reflect.apply(method, bean, parameters)
}

/** Returns a method of a bean, or undefined. */
export function methodOf(
  bean: unknown,
  name: PropertyKey | undefined,
): (() => unknown) | undefined {
  if (name === undefined || typeof bean !== 'object' || bean === null) return undefined
  // A remote object's proxy may return a function for any name, so check `has` first. Beans have too many
  // shapes for the inline caches of `in`, so `Reflect` is faster.
  if (!Reflect.has(bean, name)) return undefined
  const value: unknown = Reflect.get(bean, name)
  return typeof value === 'function' ? (value as () => unknown) : undefined
}
