/**
 * The life of a bean: the container makes it, fills it, initializes it, and destroys it at the end.
 *
 * ```text
 * post-processors: before instantiation        may give a substitute
 * constructor or factory                       with its dependencies
 * post-processors: merged definition
 *                                              from here on, a circle gets an early reference
 * post-processors: after instantiation, properties
 * properties                                   fields and setters
 * setBeanName, and the other aware methods
 * post-processors: before initialization
 * afterPropertiesSet, initMethod
 * post-processors: after initialization        may give a proxy
 * …
 * post-processors: before destruction
 * Symbol.asyncDispose or Symbol.dispose, destroyMethod
 * ```
 *
 * When not to use it: if the constructor can do all the work. Then nobody ever sees an unfinished object.
 *
 * Lockstep has a template method here. `createBean` fixes the order of Spring, and post-processors and
 * callbacks fill its gaps.
 */
import { attemptAll } from './attempts.ts'
import { BeanError, destructionFailed } from './bean-error.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import type { BeanType } from './bean-type.ts'
import { callback, methodOf } from './callbacks.ts'
import type { Creation } from './creation.ts'
import { type BeanDefinition, noProperties } from './definition.ts'
import { Dependency, type Injector, type Wanted } from './dependency.ts'
import { Ending, isThenable, ready, type Steps } from './steps.ts'

/** What the container lends to the making of a bean. */
interface Tools {
  /** The aware methods after `setBeanName`, each with the value that it gets. */
  readonly awareMethods: ReadonlyMap<string, unknown>
  readonly postProcessors: readonly BeanPostProcessor[]
  /** Finds a bean for the one that is being made. Returns an `Ending` if it is not ready. */
  readonly find: (
    asked: string | BeanType<unknown>,
    creation: Creation,
    property?: string,
  ) => unknown
  readonly injectorFor: (creation: Creation) => Injector
  /** Hears of a prototype that is initialized. It gets the object itself, and not its proxy. */
  readonly notePrototype: (definition: BeanDefinition, bean: unknown) => void
}

/** The methods of a post-processor that may replace a bean. */
type Replacing = 'postProcessBeforeInitialization' | 'postProcessAfterInitialization'

/** Makes beans. Its steps have the names that they have in Spring. */
export class BeanCreator {
  readonly #tools: Tools

  constructor(tools: Tools) {
    this.#tools = tools
  }

  /** Makes the bean of a creation. Returns the object that others get, which may be a proxy. */
  *createBean(creation: Creation): Steps<unknown> {
    const { definition } = creation
    const tools = this.#tools
    const { postProcessors } = tools
    const substitute =
      definition.dependsOn.length > 0 ||
      postProcessors.some((one) => one.postProcessBeforeInstantiation !== undefined)
        ? yield* beforeInstantiation(creation, tools)
        : undefined
    const bean = substitute ?? (yield* this.createBeanInstance(creation))
    if (definition.origin === 'existing') return bean
    if (substitute !== undefined || definition.origin === 'product')
      return yield* replaced(bean, 'postProcessAfterInitialization', definition, tools)
    if (postProcessors.some((one) => one.postProcessMergedBeanDefinition !== undefined))
      yield* showMerged(definition, bean, tools)
    creation.addSingletonFactory(() => this.getEarlyBeanReference(definition, bean))
    if (postProcessors.length > 0 || definition.properties !== noProperties)
      yield* this.populateBean(creation, bean)
    const finished = yield* this.initializeBean(definition, bean)
    if (creation.home === undefined) tools.notePrototype(definition, bean)
    else creation.dispose = disposalOf(bean, definition, tools)
    return shownToAll(creation, bean, finished)
  }

  protected *createBeanInstance(creation: Creation): Steps<unknown> {
    const { definition } = creation
    const dependencies: unknown[] = []
    for (const wanted of definition.dependencies) {
      if (typeof wanted === 'function') {
        // Most dependencies are finished beans of a class, which need no steps of their own.
        const bean = this.#tools.find(wanted, creation)
        dependencies.push(bean instanceof Ending ? yield bean : bean)
      } else dependencies.push(yield* found(wanted, creation, this.#tools))
    }
    const made = definition.create(...dependencies)
    const bean = isThenable(made) ? yield made : made
    if (bean !== undefined && bean !== null) return bean
    throw new BeanError([], {
      code: 'creation-failed',
      problem: `its factory returned ${String(bean)}`,
      remedy: 'return a bean, or let users ask by optional(…) and do not register it',
    })
  }

  protected getEarlyBeanReference(definition: BeanDefinition, bean: unknown): unknown {
    return this.#tools.postProcessors.reduce(
      (reference, processor) =>
        processor.getEarlyBeanReference?.(reference, definition) ?? reference,
      bean,
    )
  }

  protected *populateBean(creation: Creation, bean: unknown): Steps<void> {
    const { definition } = creation
    const { postProcessors } = this.#tools
    for (const processor of postProcessors) {
      const answer = processor.postProcessAfterInstantiation?.(bean, definition)
      if ((isThenable(answer) ? yield answer : answer) === false) return
    }
    let { properties } = definition
    for (const processor of postProcessors) {
      const answer = processor.postProcessProperties?.(properties, bean, definition)
      const others = isThenable(answer) ? yield answer : answer
      properties = (others as BeanDefinition['properties'] | undefined) ?? properties
    }
    for (const [name, wanted] of Object.entries(properties)) {
      const value = yield* found(wanted, creation, this.#tools, name)
      Reflect.set(bean as object, name, value)
    }
  }

  protected *initializeBean(definition: BeanDefinition, bean: unknown): Steps<unknown> {
    this.invokeAwareMethods(definition, bean)
    const isWatched = this.#tools.postProcessors.length > 0
    const known = isWatched
      ? yield* replaced(bean, 'postProcessBeforeInitialization', definition, this.#tools)
      : bean
    yield* this.invokeInitMethods(definition, known)
    return isWatched
      ? yield* replaced(known, 'postProcessAfterInitialization', definition, this.#tools)
      : known
  }

  protected invokeAwareMethods({ name }: BeanDefinition, bean: unknown): void {
    callback(bean, 'setBeanName', name)
    for (const [method, value] of this.#tools.awareMethods) callback(bean, method, value)
  }

  protected *invokeInitMethods({ initMethod }: BeanDefinition, bean: unknown): Steps<void> {
    const own = methodOf(bean, 'afterPropertiesSet')
    if (own !== undefined) yield* ready(own.call(bean))
    const named = methodOf(bean, initMethod)
    if (named !== undefined && named !== own) yield* ready(named.call(bean))
  }
}

/** Waits for the beans of `dependsOn`. Returns the substitute of a post-processor, if one has any. */
function* beforeInstantiation(creation: Creation, tools: Tools): Steps<unknown> {
  const { definition } = creation
  for (const name of definition.dependsOn) yield* found(name, creation, tools)
  if (definition.origin !== 'made') return undefined
  for (const processor of tools.postProcessors) {
    const substitute = yield* ready(processor.postProcessBeforeInstantiation?.(definition))
    if (substitute !== undefined) return substitute
  }
  return undefined
}

function* showMerged(definition: BeanDefinition, bean: unknown, tools: Tools): Steps<void> {
  for (const processor of tools.postProcessors)
    yield* ready(processor.postProcessMergedBeanDefinition?.(definition, bean))
}

/** Finds a dependency, and waits for it. */
function* found(
  wanted: string | Wanted<unknown>,
  creation: Creation,
  tools: Tools,
  property?: string,
): Steps<unknown> {
  if (typeof wanted === 'object' && wanted instanceof Dependency)
    return yield* wanted.resolve(tools.injectorFor(creation))
  const bean = tools.find(wanted, creation, property)
  return bean instanceof Ending ? yield bean : bean
}

/** Hands the bean through all post-processors. Each of them may return another object. */
function* replaced(
  bean: unknown,
  step: Replacing,
  definition: BeanDefinition,
  { postProcessors }: Tools,
): Steps<unknown> {
  let current = bean
  for (const processor of postProcessors) {
    const answer = processor[step]?.(current, definition)
    current = (isThenable(answer) ? yield answer : answer) ?? current
  }
  return current
}

/**
 * Chooses the object that everybody gets. If beans hold the early reference already, all others must
 * get the same.
 */
function shownToAll(creation: Creation, bean: unknown, finished: unknown): unknown {
  const { earlyReference: early, definition } = creation
  if (early === undefined || early === finished) return finished
  if (finished === bean) return early
  throw new BeanError([], {
    code: 'raw-version',
    problem: `a post-processor replaced it, but ${creation.holders.join(', ')} hold the object of before`,
    remedy: `let the post-processor return its object from getEarlyBeanReference, or ask by lazy(${definition.types[0]?.name})`,
  })
}

/** Returns what ends the life of a bean, or undefined if nothing needs to be done. */
function disposalOf(
  bean: unknown,
  definition: BeanDefinition,
  { postProcessors }: Tools,
): (() => Promise<void>) | undefined {
  const processors = postProcessors.filter((one) => one.postProcessBeforeDestruction !== undefined)
  const own = methodOf(bean, Symbol.asyncDispose) ?? methodOf(bean, Symbol.dispose)
  const named = methodOf(bean, definition.destroyMethod)
  if (processors.length === 0 && (own ?? named) === undefined) return undefined
  return async () => {
    const errors = await attemptAll([
      ...processors.map((one) => () => one.postProcessBeforeDestruction?.(bean, definition)),
      ...Array.from(new Set([own, named]), (method) => () => method?.call(bean)),
    ])
    if (errors.length > 0) throw destructionFailed(definition.name, errors)
  }
}
