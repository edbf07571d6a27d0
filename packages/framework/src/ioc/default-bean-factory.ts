/**
 * Dependency injection: a bean declares its dependencies, and the factory finds or creates them.
 *
 * When not to use it: for a few dozen objects. Call their constructors in one function.
 *
 * Lockstep uses a factory method here: `getBean`. The singletons are in a registry, and a factory delegates
 * unknown beans to its parent.
 */
import { withoutGlobalTransaction } from '@lockstep/process/internal'
import { BeanError } from './bean-error.ts'
import type { BeanFactory } from './bean-factory.ts'
import { BeanCreator } from './bean-creator.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import { BeanStore } from './bean-store.ts'
import { type BeanType, isA } from './bean-type.ts'
import { callIfPresent, type MadeSingleton } from './callbacks.ts'
import { cycleError, Creation, runningCreation } from './creation.ts'
import type { BeanDefinition } from './definition.ts'
import type { Injector } from './dependency.ts'
import { type FoundBean, readBeans } from './read-beans.ts'
import { BeanRegistry, chooseFor, noSuchBean } from './registry.ts'
import type { Scope } from './scope.ts'
import { Shortcuts } from './shortcuts.ts'
import { drive, SyncDeferred, awaitable, type Steps } from './steps.ts'

/** A lookup by name or type. A type may be qualified by a name. */
type Lookup = readonly [lookup: string | BeanType<unknown>, name?: string | undefined]

/**
 * Creates beans from their definitions, and caches the scoped ones.
 *
 * Concurrent callers of one bean get the same bean, and it is created once. Two beans that are created at the
 * same time may wait for each other's dependencies. Only a true cycle is refused.
 */
export class DefaultBeanFactory implements BeanFactory {
  readonly #parent: DefaultBeanFactory | undefined
  readonly #registry = new BeanRegistry()
  readonly #singletons = new BeanStore()
  readonly #scopes = new Map<string, Scope>()
  readonly #postProcessors: BeanPostProcessor[] = []
  readonly #awareMethods = new Map<string, unknown>([['setBeanFactory', this]])
  readonly #shortcuts: Shortcuts
  /** While any bean is in creation it may be the caller, so lookups must record dependencies. */
  #inCreationCount = 0
  protected readonly creator: BeanCreator

  /** Lookups that fail here are delegated to `parent`. */
  constructor(parent?: DefaultBeanFactory) {
    this.#parent = parent
    this.creator = new BeanCreator({
      awareMethods: this.#awareMethods,
      postProcessors: this.#postProcessors,
      find: (lookup, creation, property) => this.#inject([lookup], creation, property),
      injectorFor: (creation) => this.#injectorFor(creation),
      onPrototypeCreated: (definition, bean) => this.#shortcuts.inspectPrototype(definition, bean),
    })
    this.#shortcuts = new Shortcuts({
      find: (lookup) => this.#find([lookup]),
      singletons: this.#singletons,
      awareMethods: this.#awareMethods,
      postProcessors: this.#postProcessors,
    })
  }

  /** The definitions of this factory, in the order of their registration. */
  get definitions(): readonly BeanDefinition[] {
    return this.#registry.definitions
  }

  /** The definitions of this factory that a search by type finds, in their order. */
  definitionsFor(type: BeanType<unknown>): readonly BeanDefinition[] {
    return this.#registry.candidatesFor(type)
  }

  /** Adds definitions. Nothing is created yet. @throws {BeanError} `taken-name` */
  register(...definitions: readonly BeanDefinition[]): void {
    this.#shortcuts.invalidate()
    for (const definition of definitions) this.#registry.register(definition)
  }

  /** Replaces the definition with the same name. A bean that is created already stays as it is. */
  replace(definition: BeanDefinition): void {
    this.#shortcuts.invalidate()
    this.#registry.replace(definition)
  }

  /** Registers a scope, so that definitions can name it. */
  registerScope(name: string, scope: Scope): void {
    this.#scopes.set(name, scope)
  }

  /** Appends a post-processor. It applies to every bean that is created from now on. */
  addBeanPostProcessor(processor: BeanPostProcessor): void {
    this.#shortcuts.invalidate()
    this.#postProcessors.push(processor)
  }

  /** Calls this method with `value` on each later bean that has it, before initialization. */
  addAwareMethod(method: string, value: unknown): void {
    this.#shortcuts.invalidate()
    this.#awareMethods.set(method, value)
  }

  getBean<T>(type: BeanType<T>, name?: string): T
  getBean(name: string): unknown
  getBean(lookup: Lookup[0], name?: string): unknown {
    if (this.#inCreationCount > 0 || name !== undefined)
      return this.#getSync([lookup, name], runningCreation.getStore())
    return this.#shortcuts.get(lookup) ?? this.#getAndCache(lookup)
  }

  getBeanAsync<T>(type: BeanType<T>, name?: string): Promise<T>
  getBeanAsync(name: string): Promise<unknown>
  getBeanAsync(...lookup: Lookup): Promise<unknown> {
    return this.#getAsync(lookup, runningCreation.getStore())
  }

  containsBean(lookup: string | BeanType<unknown>): boolean {
    const isHere =
      typeof lookup === 'string'
        ? this.#registry.find(lookup) !== undefined
        : this.#registry.candidatesFor(lookup).length > 0
    return isHere || (this.#parent?.containsBean(lookup) ?? false)
  }

  getBeanNamesForType(type: BeanType<unknown>): readonly string[] {
    const own = this.definitionsFor(type).map(({ name }) => name)
    const inherited = this.#parent?.getBeanNamesForType(type) ?? []
    return [...own, ...inherited.filter((name) => this.#registry.find(name) === undefined)]
  }

  /**
   * Creates all eager singletons, in registration order.
   *
   * Then it calls `afterSingletonsInstantiated` of each.
   */
  async makeSingletons(): Promise<void> {
    const eager = this.definitions.filter(({ scope, isLazy }) => scope === 'singleton' && !isLazy)
    const made: MadeSingleton[] = []
    for (const definition of eager)
      made.push({ definition, bean: await this.getBeanAsync(definition.name) })
    for (const { bean } of made) await callIfPresent(bean, 'afterSingletonsInstantiated', made)
  }

  /** Sorts the names of singletons so that each comes after those that it uses, directly or not. */
  inOrderOfUse(names: readonly string[]): readonly string[] {
    return this.#singletons.inOrderOfUse(names)
  }

  /**
   * Destroys all singletons. Waits for beans that are still being created.
   *
   * @throws {BeanError} `destruction-failed` after all callbacks have run. `in-creation` if a bean that is
   * being created would wait for itself.
   */
  async close(): Promise<void> {
    const running = runningCreation.getStore()
    if (running?.isInProgress === true) {
      throw new BeanError([running.definition.name], {
        code: 'in-creation',
        problem: 'it closes its container while it is being created',
        remedy: 'do this after the start, as in a listener of ContextRefreshedEvent',
      })
    }
    this.#shortcuts.close()
    await this.#singletons.close()
  }

  /** Returns a bean, or throws because the caller cannot wait. */
  #getSync(lookup: Lookup, requester: Creation | undefined): unknown {
    const bean = this.#resolve(lookup, requester)
    if (!(bean instanceof SyncDeferred)) return bean
    throw new BeanError([textOf(lookup)], {
      code: 'asynchronous',
      problem: 'it is still being created',
      remedy: 'wait for it with getBeanAsync',
    })
  }

  /** Takes the slow path, and caches a shortcut for the next lookup. */
  #getAndCache(lookup: Lookup[0]): unknown {
    const bean = this.#getSync([lookup], runningCreation.getStore())
    this.#shortcuts.cache(lookup)
    return bean
  }

  async #getAsync(lookup: Lookup, requester: Creation | undefined): Promise<unknown> {
    return awaitable(this.#resolve(lookup, requester))
  }

  /** Returns a bean, or a `SyncDeferred` if it is not ready. */
  #resolve(lookup: Lookup, requester: Creation | undefined): unknown {
    const definition = this.#find(lookup)
    if (definition === undefined) return this.#parentFor(lookup).#resolve(lookup, requester)
    return this.doGetBean(definition, requester)
  }

  /** Like `#resolve`, for a dependency that the bean of `creation` will keep. */
  #inject(lookup: Lookup, creation: Creation, property?: string): unknown {
    const definition = this.#find(lookup, property)
    if (definition === undefined) return this.#parentFor(lookup).#inject(lookup, creation, property)
    refuseNarrowerScope(definition, creation.holder)
    return this.doGetBean(definition, creation)
  }

  #parentFor([lookup, name]: Lookup): DefaultBeanFactory {
    if (this.#parent === undefined) throw noSuchBean(name ?? lookup)
    return this.#parent
  }

  #find([lookup, name]: Lookup, property?: string): BeanDefinition | undefined {
    if (typeof lookup === 'string') return this.#registry.find(lookup)
    if (name === undefined) return chooseFor(lookup, this.#registry.candidatesFor(lookup), property)
    const definition = this.#registry.find(name)
    if (definition === undefined || definition.types.some((type) => isA(type, lookup)))
      return definition
    throw new BeanError([name], {
      code: 'wrong-type',
      problem: `it is a ${definition.types.map((type) => type.name).join(', ')}, not a ${lookup.name}`,
      remedy: 'ask for another name, or let its definition provide the type',
    })
  }

  protected doGetBean(definition: BeanDefinition, requester: Creation | undefined): unknown {
    const { name } = definition
    const store = this.#storeOf(definition)
    const holder = requester?.holder
    if (store !== undefined && store === holder?.store) store.noteUse(name, holder.definition.name)
    const known = store === undefined ? undefined : this.getSingleton(name, store, requester)
    return known ?? this.#begin(definition, store, requester).resolveFor(requester)
  }

  /** Looks for the finished bean of a scope, and then for its early reference or its `SyncDeferred`. */
  protected getSingleton(name: string, store: BeanStore, requester: Creation | undefined): unknown {
    return store.get(name) ?? store.creationOf(name)?.resolveFor(requester)
  }

  /** Returns where the bean of a definition lives, or undefined for a prototype. */
  #storeOf({ name, scope }: BeanDefinition): BeanStore | undefined {
    if (scope === 'singleton') return this.#singletons
    if (scope === 'prototype') return undefined
    const store = this.#scopes.get(scope)?.current()
    if (store !== undefined) return store
    throw new BeanError([name], {
      code: 'inactive-scope',
      problem: this.#scopes.has(scope)
        ? `this code does not run in a ${scope}`
        : `the scope ${scope} is not registered`,
      remedy: this.#scopes.has(scope)
        ? 'request it while the scope is active'
        : 'register the scope first',
    })
  }

  #begin(
    definition: BeanDefinition,
    store: BeanStore | undefined,
    requester: Creation | undefined,
  ): Creation {
    if (store === undefined) rejectPrototypeCycle(definition, requester)
    const creation = new Creation(definition, store, requester)
    store?.begin(creation)
    requester?.waitFor(creation)
    this.#inCreationCount += 1
    // A singleton outlives the global transaction that happens to need it first, and so do its timers.
    const isSingleton = definition.scope === 'singleton'
    drive(this.creator.createBean(creation), {
      enter: (step) =>
        runningCreation.run(creation, isSingleton ? () => withoutGlobalTransaction(step) : step),
      onValue: (bean) => this.#finish(creation, bean),
      onError: (error) => this.#fail(creation, error),
    })
    return creation
  }

  #finish(creation: Creation, bean: unknown): void {
    let ended: readonly Creation[]
    try {
      ended = creation.finish(bean)
    } catch (error) {
      return this.#fail(creation, error)
    }
    for (const one of ended) one.store?.keep(one)
    this.#notify(creation, ended)
  }

  #fail(creation: Creation, error: unknown): void {
    const ended = creation.fail(error)
    for (const one of [creation, ...ended]) one.store?.forget(one)
    this.#notify(creation, ended)
  }

  #notify(creation: Creation, ended: readonly Creation[]): void {
    this.#inCreationCount -= 1
    for (const one of ended) one.resumeWaiters()
    if (!ended.includes(creation)) creation.resumeWaiters()
  }

  #injectorFor(creation: Creation): Injector {
    const inject = (...lookup: Lookup): unknown => this.#inject(lookup, creation)
    const find = (name: string): FoundBean => {
      if (!this.containsBean(name)) return undefined
      const bean = inject(name)
      return bean instanceof SyncDeferred ? { deferred: bean } : { bean }
    }
    return {
      *get<T>(type: BeanType<T>, name?: string): Steps<T> {
        const bean = inject(type, name)
        return (bean instanceof SyncDeferred ? yield bean : bean) as T
      },
      has: (type, name) => this.containsBean(name ?? type),
      namesOf: (type) => this.getBeanNamesForType(type),
      definitionsOf: (type) => this.definitionsFor(type),
      read: (work) => readBeans(find, work),
      later: this.#factoryFor(creation),
    }
  }

  /** A view of this factory for a bean's later lookups, which records them for the destruction order. */
  #factoryFor(creation: Creation): BeanFactory {
    return {
      getBean: (...lookup: Lookup) => this.#getSync(lookup, creation) as never,
      getBeanAsync: (...lookup: Lookup) => this.#getAsync(lookup, creation) as Promise<never>,
      containsBean: (lookup) => this.containsBean(lookup),
      getBeanNamesForType: (type) => this.getBeanNamesForType(type),
    }
  }
}

function textOf([lookup, name]: Lookup): string {
  return name ?? (typeof lookup === 'string' ? lookup : lookup.name)
}

/** Rejects a cycle of prototypes, which would recurse forever. */
function rejectPrototypeCycle(definition: BeanDefinition, requester: Creation | undefined): void {
  const isInChain = (one: Creation | undefined): one is Creation =>
    one?.isInProgress === true && one.store === undefined
  let first = requester
  while (isInChain(first) && first.definition !== definition) first = first.owner
  if (!isInChain(first)) return
  const path: Creation[] = []
  for (let at = requester; at !== first; at = at?.owner) if (at !== undefined) path.unshift(at)
  throw cycleError([first, ...path])
}

/** A singleton would keep the bean of one request for all other requests. */
function refuseNarrowerScope({ name, scope }: BeanDefinition, holder: Creation | undefined): void {
  if (scope === 'singleton' || scope === 'prototype') return
  if (holder?.definition.scope !== 'singleton') return
  throw new BeanError([name], {
    code: 'narrower-scope',
    problem: `the singleton ${holder.definition.name} would keep it after its ${scope} has ended`,
    remedy: 'inject it with lazy(…) or provider(…)',
  })
}
