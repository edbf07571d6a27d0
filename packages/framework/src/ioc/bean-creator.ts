/**
 * The bean lifecycle: instantiation, population, initialization and destruction.
 *
 * ```text
 * post-processors: before instantiation        may return a substitute
 * constructor or factory                       with its dependencies
 * post-processors: merged definition
 *                                              from here on, a cycle gets an early reference
 * post-processors: after instantiation, properties
 * properties                                   fields and setters
 * setBeanName, and the other aware methods
 * post-processors: before initialization
 * afterPropertiesSet, initMethod
 * post-processors: after initialization        may return a proxy
 * …
 * post-processors: before destruction
 * Symbol.asyncDispose or Symbol.dispose, destroyMethod
 * ```
 *
 * When not to use it: if the constructor can do all the work. Then nobody ever sees an unfinished object.
 *
 * Lockstep uses a template method here. `createBean` fixes Spring's order, and post-processors and callbacks
 * are its hooks.
 */
import { attemptAll } from './attempts.ts'
import { BeanError, destructionFailed } from './bean-error.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import type { BeanType } from './bean-type.ts'
import { callIfPresent, methodOf } from './callbacks.ts'
import type { Creation } from './creation.ts'
import { type BeanDefinition, noProperties } from './definition.ts'
import { Dependency, type Injector, type Wanted } from './dependency.ts'
import { SyncDeferred, isThenable, awaitIfThenable, type Steps } from './steps.ts'

/** The container's services for bean creation. */
interface CreatorServices {
  /** The aware methods after `setBeanName`, each with the value that it gets. */
  readonly awareMethods: ReadonlyMap<string, unknown>
  readonly postProcessors: readonly BeanPostProcessor[]
  /** Resolves a dependency of the bean in creation. Returns a `SyncDeferred` if it is not ready. */
  readonly find: (
    lookup: string | BeanType<unknown>,
    creation: Creation,
    property?: string,
  ) => unknown
  readonly injectorFor: (creation: Creation) => Injector
  /** Is called with each initialized prototype: the raw object, not its proxy. */
  readonly onPrototypeCreated: (definition: BeanDefinition, bean: unknown) => void
}

/** The methods of a post-processor that may replace a bean. */
type InitializationHook = 'postProcessBeforeInitialization' | 'postProcessAfterInitialization'

/** Creates beans. The methods are named as in Spring. */
export class BeanCreator {
  readonly #services: CreatorServices

  constructor(services: CreatorServices) {
    this.#services = services
  }

  /** Creates a bean, and returns the exposed object, which may be a proxy. */
  *createBean(creation: Creation): Steps<unknown> {
    const { definition } = creation
    const services = this.#services
    const { postProcessors } = services
    const substitute =
      definition.dependsOn.length > 0 ||
      postProcessors.some((one) => one.postProcessBeforeInstantiation !== undefined)
        ? yield* beforeInstantiation(creation, services)
        : undefined
    const bean = substitute ?? (yield* this.createBeanInstance(creation))
    if (definition.origin === 'existing') return bean
    if (substitute !== undefined || definition.origin === 'product')
      return yield* applyPostProcessors(
        bean,
        'postProcessAfterInitialization',
        definition,
        services,
      )
    if (postProcessors.some((one) => one.postProcessMergedBeanDefinition !== undefined))
      yield* postProcessMerged(definition, bean, services)
    creation.addSingletonFactory(() => this.getEarlyBeanReference(definition, bean))
    if (postProcessors.length > 0 || definition.properties !== noProperties)
      yield* this.populateBean(creation, bean)
    const finished = yield* this.initializeBean(definition, bean)
    if (creation.store === undefined) services.onPrototypeCreated(definition, bean)
    else creation.dispose = disposalOf(bean, definition, services)
    return exposedObject(creation, bean, finished)
  }

  protected *createBeanInstance(creation: Creation): Steps<unknown> {
    const { definition } = creation
    const dependencies: unknown[] = []
    for (const dependency of definition.dependencies) {
      if (typeof dependency === 'function') {
        // Most dependencies are finished beans of a class, which need no steps of their own.
        const bean = this.#services.find(dependency, creation)
        dependencies.push(bean instanceof SyncDeferred ? yield bean : bean)
      } else dependencies.push(yield* resolveDependency(dependency, creation, this.#services))
    }
    const instance = definition.create(...dependencies)
    const bean = isThenable(instance) ? yield instance : instance
    if (bean !== undefined && bean !== null) return bean
    throw new BeanError([], {
      code: 'creation-failed',
      problem: `its factory returned ${String(bean)}`,
      remedy: 'return a bean, or do not register it and inject it with optional(…)',
    })
  }

  protected getEarlyBeanReference(definition: BeanDefinition, bean: unknown): unknown {
    return this.#services.postProcessors.reduce(
      (reference, processor) =>
        processor.getEarlyBeanReference?.(reference, definition) ?? reference,
      bean,
    )
  }

  protected *populateBean(creation: Creation, bean: unknown): Steps<void> {
    const { definition } = creation
    const { postProcessors } = this.#services
    for (const processor of postProcessors) {
      const result = processor.postProcessAfterInstantiation?.(bean, definition)
      if ((isThenable(result) ? yield result : result) === false) return
    }
    let { properties } = definition
    for (const processor of postProcessors) {
      const result = processor.postProcessProperties?.(properties, bean, definition)
      const others = isThenable(result) ? yield result : result
      properties = (others as BeanDefinition['properties'] | undefined) ?? properties
    }
    for (const [name, dependency] of Object.entries(properties)) {
      const value = yield* resolveDependency(dependency, creation, this.#services, name)
      Reflect.set(bean as object, name, value)
    }
  }

  protected *initializeBean(definition: BeanDefinition, bean: unknown): Steps<unknown> {
    this.invokeAwareMethods(definition, bean)
    const hasProcessors = this.#services.postProcessors.length > 0
    const processed = hasProcessors
      ? yield* applyPostProcessors(
          bean,
          'postProcessBeforeInitialization',
          definition,
          this.#services,
        )
      : bean
    yield* this.invokeInitMethods(definition, processed)
    return hasProcessors
      ? yield* applyPostProcessors(
          processed,
          'postProcessAfterInitialization',
          definition,
          this.#services,
        )
      : processed
  }

  protected invokeAwareMethods({ name }: BeanDefinition, bean: unknown): void {
    callIfPresent(bean, 'setBeanName', name)
    for (const [method, value] of this.#services.awareMethods) callIfPresent(bean, method, value)
  }

  protected *invokeInitMethods({ initMethod }: BeanDefinition, bean: unknown): Steps<void> {
    const own = methodOf(bean, 'afterPropertiesSet')
    if (own !== undefined) yield* awaitIfThenable(own.call(bean))
    const named = methodOf(bean, initMethod)
    if (named !== undefined && named !== own) yield* awaitIfThenable(named.call(bean))
  }
}

/** Waits for the beans of `dependsOn`. Returns the substitute of a post-processor, if one has any. */
function* beforeInstantiation(creation: Creation, services: CreatorServices): Steps<unknown> {
  const { definition } = creation
  for (const name of definition.dependsOn) yield* resolveDependency(name, creation, services)
  if (definition.origin !== 'made') return undefined
  for (const processor of services.postProcessors) {
    const substitute = yield* awaitIfThenable(
      processor.postProcessBeforeInstantiation?.(definition),
    )
    if (substitute !== undefined) return substitute
  }
  return undefined
}

function* postProcessMerged(
  definition: BeanDefinition,
  bean: unknown,
  services: CreatorServices,
): Steps<void> {
  for (const processor of services.postProcessors)
    yield* awaitIfThenable(processor.postProcessMergedBeanDefinition?.(definition, bean))
}

/** Finds a dependency, and waits for it. */
function* resolveDependency(
  dependency: string | Wanted<unknown>,
  creation: Creation,
  services: CreatorServices,
  property?: string,
): Steps<unknown> {
  if (typeof dependency === 'object' && dependency instanceof Dependency)
    return yield* dependency.resolve(services.injectorFor(creation))
  const bean = services.find(dependency, creation, property)
  return bean instanceof SyncDeferred ? yield bean : bean
}

/** Passes the bean through all post-processors. Each of them may return another object. */
function* applyPostProcessors(
  bean: unknown,
  step: InitializationHook,
  definition: BeanDefinition,
  { postProcessors }: CreatorServices,
): Steps<unknown> {
  let current = bean
  for (const processor of postProcessors) {
    const result = processor[step]?.(current, definition)
    current = (isThenable(result) ? yield result : result) ?? current
  }
  return current
}

/** Chooses the object to expose. If some beans already hold the early reference, all others must get it too. */
function exposedObject(creation: Creation, bean: unknown, finished: unknown): unknown {
  const { earlyReference: early, definition } = creation
  if (early === undefined || early === finished) return finished
  if (finished === bean) return early
  throw new BeanError([], {
    code: 'raw-version',
    problem: `a post-processor replaced it, but ${creation.holders.join(', ')} already hold the raw object`,
    remedy: `let the post-processor return its object from getEarlyBeanReference, or inject it with lazy(${definition.types[0]?.name})`,
  })
}

/** Returns a bean's destruction callback, or undefined if it needs none. */
function disposalOf(
  bean: unknown,
  definition: BeanDefinition,
  { postProcessors }: CreatorServices,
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
