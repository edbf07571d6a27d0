import { Annotation } from '../aop/annotation.ts'
import { isObject, methodsOf } from '../aop/methods.ts'
import { perClass } from '../aop/per-class.ts'
import { BeanPostProcessor } from '../ioc/bean-post-processor.ts'
import { type BeanDefinition, existing, noProperties } from '../ioc/definition.ts'
import type { Wanted } from '../ioc/dependency.ts'
import { type MethodMark, methodDecorator } from './method-decorator.ts'

/** The properties to inject, by bean or prototype. */
const injectionPoints = new WeakMap<object, Map<string, Wanted<unknown>>>()

function addInjectionPoint(
  owner: object,
  name: string | symbol,
  dependency: Wanted<unknown>,
): void {
  const all = injectionPoints.get(owner) ?? new Map<string, Wanted<unknown>>()
  injectionPoints.set(owner, all.set(String(name), dependency))
}

/** A decorator of fields, accessors and setters that hold a `T`. */
interface InjectionDecorator<T> {
  (
    value: unknown,
    context:
      | ClassFieldDecoratorContext<object, T>
      | ClassAccessorDecoratorContext<object, T>
      | ClassSetterDecoratorContext<object, T>,
  ): void
  (prototype: object, name: string | symbol, descriptor?: PropertyDescriptor): void
}

/** Injects a bean into a field, accessor or setter. `annotationConfig` must be in the container. */
export function Autowired<T>(dependency: Wanted<T>): InjectionDecorator<T> {
  return (first: unknown, second: unknown) => {
    if (typeof second !== 'object' || second === null) {
      addInjectionPoint(first as object, second as string | symbol, dependency)
      return
    }
    const context = second as ClassFieldDecoratorContext<object>
    const { name } = context
    if (context.private)
      throw new TypeError(`${String(name)} is private, so no container can fill it`)
    context.addInitializer(function () {
      addInjectionPoint(this, name, dependency)
    })
  }
}

const postConstruct = new Annotation<true>('PostConstruct')
const preDestroy = new Annotation<true>('PreDestroy')

/** Runs a method after injection and before `afterPropertiesSet`. Those of a base class run first. */
export const PostConstruct: MethodMark = methodDecorator(postConstruct, true)

/** Runs a method before a bean is destroyed. */
export const PreDestroy: MethodMark = methodDecorator(preDestroy, true)

/** Defines the post-processor that `Autowired`, `PostConstruct` and `PreDestroy` need. */
export function annotationConfig(): BeanDefinition {
  const initMethodsOf = perClass((bean, { initMethod }) =>
    annotatedMethodsOf(bean, postConstruct, ['afterPropertiesSet', initMethod]).toReversed().flat(),
  )
  const destroyMethodsOf = perClass((bean, { destroyMethod }) =>
    annotatedMethodsOf(bean, preDestroy, [destroyMethod]).flat(),
  )
  const processor: BeanPostProcessor = {
    postProcessProperties: (properties, bean) => {
      const autowired = autowiredOf(bean)
      return autowired === noProperties ? properties : { ...autowired, ...properties }
    },
    postProcessBeforeInitialization: (bean, definition) =>
      isObject(bean) ? callInOrder(bean, initMethodsOf(bean, definition)) : undefined,
    postProcessBeforeDestruction: (bean, definition) =>
      isObject(bean) ? callInOrder(bean, destroyMethodsOf(bean, definition)) : undefined,
    ignores: (bean) =>
      Object.keys(autowiredOf(bean)).length + annotatedMethodsOf(bean, postConstruct, []).length ===
      0,
  }
  const order = Number.MIN_SAFE_INTEGER
  return existing(BeanPostProcessor, processor, { name: 'annotationConfig', order })
}

/** A bean's `Autowired` properties. A subclass overrides its base class. */
function autowiredOf(bean: unknown): BeanDefinition['properties'] {
  const found: (readonly [name: string, dependency: Wanted<unknown>])[] = []
  let at = typeof bean === 'object' ? bean : null
  for (; at !== null; at = Object.getPrototypeOf(at) as object | null) {
    const dependency = injectionPoints.get(at)
    if (dependency !== undefined) found.unshift(...dependency)
  }
  return found.length === 0 ? noProperties : Object.fromEntries(found)
}

/**
 * The annotated methods of each class of a bean, the nearest class first. An overridden method counts where
 * it is declared first. `others` are excluded, because the container calls them anyway.
 */
function annotatedMethodsOf(
  bean: unknown,
  annotation: Annotation<true>,
  others: readonly unknown[],
): readonly (readonly string[])[] {
  if (!isObject(bean)) return []
  let marked = [...methodsOf(bean)].filter(
    (name) => annotation.of(bean, name) === true && !others.includes(name),
  )
  const byClass: (readonly string[])[] = []
  for (let at = bean; marked.length > 0; at = Object.getPrototypeOf(at) as object) {
    const ancestor = Object(Object.getPrototypeOf(at) ?? Object.create(null)) as object
    byClass.push(marked.filter((name) => !(name in ancestor)))
    marked = marked.filter((name) => name in ancestor)
  }
  return byClass
}

/** Calls methods sequentially. Returns a promise only if one of them does. */
function callInOrder(
  bean: object,
  names: readonly string[],
  from = 0,
): Promise<undefined> | undefined {
  for (const [at, name] of names.entries()) {
    if (at < from) continue
    const result = (Reflect.get(bean, name) as () => unknown).call(bean)
    if (result instanceof Promise) return result.then(() => callInOrder(bean, names, at + 1))
  }
  return undefined
}
