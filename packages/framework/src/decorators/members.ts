import { Annotation } from '../aop/annotation.ts'
import { isObject, methodsOf } from '../aop/methods.ts'
import { perClass } from '../aop/per-class.ts'
import { BeanPostProcessor } from '../ioc/bean-post-processor.ts'
import { type BeanDefinition, existing, noProperties } from '../ioc/definition.ts'
import type { Wanted } from '../ioc/dependency.ts'
import { type MethodMark, markBy } from './method-mark.ts'

/** Beans and prototypes, with the properties that the container fills. */
const wantedBy = new WeakMap<object, Map<string, Wanted<unknown>>>()

function note(owner: object, name: string | symbol, wanted: Wanted<unknown>): void {
  const all = wantedBy.get(owner) ?? new Map<string, Wanted<unknown>>()
  wantedBy.set(owner, all.set(String(name), wanted))
}

/** A decorator of fields, accessors and setters that hold a `T`. */
interface PropertyMark<T> {
  (
    value: unknown,
    context:
      | ClassFieldDecoratorContext<object, T>
      | ClassAccessorDecoratorContext<object, T>
      | ClassSetterDecoratorContext<object, T>,
  ): void
  (prototype: object, name: string | symbol, descriptor?: PropertyDescriptor): void
}

/** Fills a field, an accessor or a setter with a bean. `annotationConfig` must be in the container. */
export function Autowired<T>(wanted: Wanted<T>): PropertyMark<T> {
  return (first: unknown, second: unknown) => {
    if (typeof second !== 'object' || second === null) {
      note(first as object, second as string | symbol, wanted)
      return
    }
    const context = second as ClassFieldDecoratorContext<object>
    const { name } = context
    if (context.private)
      throw new TypeError(`${String(name)} is private, so no container can fill it`)
    context.addInitializer(function () {
      note(this, name, wanted)
    })
  }
}

const postConstruct = new Annotation<true>('PostConstruct')
const preDestroy = new Annotation<true>('PreDestroy')

/** Runs a method when the properties of a bean are filled, before `afterPropertiesSet`. A base class's run first. */
export const PostConstruct: MethodMark = markBy(postConstruct, true)

/** Runs a method before a bean is destroyed. */
export const PreDestroy: MethodMark = markBy(preDestroy, true)

/** Defines the post-processor that `Autowired`, `PostConstruct` and `PreDestroy` need. */
export function annotationConfig(): BeanDefinition {
  const firstOf = perClass((bean, { initMethod }) =>
    markedOf(bean, postConstruct, ['afterPropertiesSet', initMethod]).toReversed().flat(),
  )
  const lastOf = perClass((bean, { destroyMethod }) =>
    markedOf(bean, preDestroy, [destroyMethod]).flat(),
  )
  const processor: BeanPostProcessor = {
    postProcessProperties: (properties, bean) => {
      const autowired = autowiredOf(bean)
      return autowired === noProperties ? properties : { ...autowired, ...properties }
    },
    postProcessBeforeInitialization: (bean, definition) =>
      isObject(bean) ? callInTurn(bean, firstOf(bean, definition)) : undefined,
    postProcessBeforeDestruction: (bean, definition) =>
      isObject(bean) ? callInTurn(bean, lastOf(bean, definition)) : undefined,
    ignores: (bean) =>
      Object.keys(autowiredOf(bean)).length + markedOf(bean, postConstruct, []).length === 0,
  }
  const order = Number.MIN_SAFE_INTEGER
  return existing(BeanPostProcessor, processor, { name: 'annotationConfig', order })
}

/** The properties that decorators have noted for a bean. Those of the nearest class count. */
function autowiredOf(bean: unknown): BeanDefinition['properties'] {
  const found: (readonly [name: string, wanted: Wanted<unknown>])[] = []
  let at = typeof bean === 'object' ? bean : null
  for (; at !== null; at = Object.getPrototypeOf(at) as object | null) {
    const wanted = wantedBy.get(at)
    if (wanted !== undefined) found.unshift(...wanted)
  }
  return found.length === 0 ? noProperties : Object.fromEntries(found)
}

/**
 * The marked methods of each class of a bean, the nearest class first. An overridden method counts where it
 * is declared first. The container calls the methods of `others` anyway.
 */
function markedOf(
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
    const above = Object(Object.getPrototypeOf(at) ?? Object.create(null)) as object
    byClass.push(marked.filter((name) => !(name in above)))
    marked = marked.filter((name) => name in above)
  }
  return byClass
}

/** Calls methods one after the other. Returns a promise only if one of them does. */
function callInTurn(bean: unknown, marked: readonly string[]): Promise<undefined> | undefined {
  const callFrom = (first: number): Promise<undefined> | undefined => {
    for (const [at, name] of marked.entries()) {
      if (at < first) continue
      const result = (Reflect.get(bean as object, name) as () => unknown).call(bean)
      if (result instanceof Promise) return result.then(() => callFrom(at + 1))
    }
    return undefined
  }
  return callFrom(0)
}
