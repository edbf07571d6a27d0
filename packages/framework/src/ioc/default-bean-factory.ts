/**
 * Dependency injection: a bean says what it needs, and the factory finds or makes these beans.
 *
 * When not to use it: for a few dozen objects. Call their constructors in one function.
 *
 * Lockstep has a factory method here: `getBean`. The singletons stand in a registry, and a factory
 * delegates unknown beans to its parent.
 */
import { leavingGlobalTransaction } from '@lockstep/process/internal'
import { BeanError } from './bean-error.ts'
import type { BeanFactory } from './bean-factory.ts'
import { BeanCreator } from './bean-life.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import { BeanStore } from './bean-store.ts'
import { type BeanType, isA } from './bean-type.ts'
import { callback, type MadeSingleton } from './callbacks.ts'
import { circleOf, Creation, runningCreation } from './creation.ts'
import type { BeanDefinition } from './definition.ts'
import type { Injector } from './dependency.ts'
import { type FoundBean, readBeans } from './read-beans.ts'
import { BeanRegistry, chooseFor, noSuchBean } from './registry.ts'
import type { Scope } from './scope.ts'
import { Shortcuts } from './shortcuts.ts'
import { drive, Ending, awaitable, type Steps } from './steps.ts'

/** A type or a name, and for a type a name too, if several beans have the type. */
type Asked = readonly [asked: string | BeanType<unknown>, name?: string | undefined]

/**
 * Makes beans by their definitions, and keeps those that have a scope.
 *
 * Concurrent callers of one bean get the same bean, and it is made once. Two beans that are made at
 * the same time may wait for each other's dependencies. Only a true circle is refused.
 */
export class DefaultBeanFactory implements BeanFactory {
  readonly #parent: DefaultBeanFactory | undefined
  readonly #registry = new BeanRegistry()
  readonly #singletons = new BeanStore()
  readonly #scopes = new Map<string, Scope>()
  readonly #postProcessors: BeanPostProcessor[] = []
  readonly #awareMethods = new Map<string, unknown>([['setBeanFactory', this]])
  readonly #shortcuts: Shortcuts
  /** While a bean is being made, it may be the caller. Then the factory must note what it gets. */
  #makingCount = 0
  protected readonly creator: BeanCreator

  /** A factory looks into `parent` for everything that it does not have itself. */
  constructor(parent?: DefaultBeanFactory) {
    this.#parent = parent
    this.creator = new BeanCreator({
      awareMethods: this.#awareMethods,
      postProcessors: this.#postProcessors,
      find: (asked, creation, property) => this.#inject([asked], creation, property),
      injectorFor: (creation) => this.#injectorFor(creation),
      notePrototype: (definition, bean) => this.#shortcuts.note(definition, bean),
    })
    this.#shortcuts = new Shortcuts({
      find: (asked) => this.#find([asked]),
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

  /** Adds definitions. Nothing is made yet. @throws {BeanError} `taken-name` */
  register(...definitions: readonly BeanDefinition[]): void {
    this.#shortcuts.forget()
    for (const definition of definitions) this.#registry.register(definition)
  }

  /** Replaces the definition with the same name. A bean that is made already stays as it is. */
  replace(definition: BeanDefinition): void {
    this.#shortcuts.forget()
    this.#registry.replace(definition)
  }

  /** Makes a scope known, so that definitions can name it. */
  registerScope(name: string, scope: Scope): void {
    this.#scopes.set(name, scope)
  }

  /** Adds a post-processor behind all others. It sees every bean that is made from now on. */
  addBeanPostProcessor(processor: BeanPostProcessor): void {
    this.#shortcuts.forget()
    this.#postProcessors.push(processor)
  }

  /** Each later bean that has this method gets `value` by it, before its initialization. */
  addAwareMethod(method: string, value: unknown): void {
    this.#shortcuts.forget()
    this.#awareMethods.set(method, value)
  }

  getBean<T>(type: BeanType<T>, name?: string): T
  getBean(name: string): unknown
  getBean(asked: Asked[0], name?: string): unknown {
    if (this.#makingCount > 0 || name !== undefined)
      return this.#now([asked, name], runningCreation.getStore())
    return this.#shortcuts.give(asked) ?? this.#learning(asked)
  }

  getBeanAsync<T>(type: BeanType<T>, name?: string): Promise<T>
  getBeanAsync(name: string): Promise<unknown>
  getBeanAsync(...asked: Asked): Promise<unknown> {
    return this.#soon(asked, runningCreation.getStore())
  }

  containsBean(asked: string | BeanType<unknown>): boolean {
    const isHere =
      typeof asked === 'string'
        ? this.#registry.find(asked) !== undefined
        : this.#registry.candidatesFor(asked).length > 0
    return isHere || (this.#parent?.containsBean(asked) ?? false)
  }

  getBeanNamesForType(type: BeanType<unknown>): readonly string[] {
    const here = this.definitionsFor(type).map(({ name }) => name)
    const above = this.#parent?.getBeanNamesForType(type) ?? []
    return [...here, ...above.filter((name) => this.#registry.find(name) === undefined)]
  }

  /**
   * Makes all singletons that are not lazy, in the order of their registration.
   *
   * Then it calls `afterSingletonsInstantiated` of each.
   */
  async makeSingletons(): Promise<void> {
    const eager = this.definitions.filter(({ scope, isLazy }) => scope === 'singleton' && !isLazy)
    const made: MadeSingleton[] = []
    for (const definition of eager)
      made.push({ definition, bean: await this.getBeanAsync(definition.name) })
    for (const { bean } of made) await callback(bean, 'afterSingletonsInstantiated', made)
  }

  /** Sorts the names of singletons so that each comes after those that it uses, directly or not. */
  inOrderOfUse(names: readonly string[]): readonly string[] {
    return this.#singletons.inOrderOfUse(names)
  }

  /**
   * Destroys all singletons. Waits for beans that are still being made.
   *
   * @throws {BeanError} `destruction-failed` after all callbacks have run. `in-creation` if a bean that is
   * being made would wait for its own end.
   */
  async close(): Promise<void> {
    const running = runningCreation.getStore()
    if (running?.isMaking === true) {
      throw new BeanError([running.definition.name], {
        code: 'in-creation',
        problem: 'it closes its container while it is being made',
        remedy: 'do this after the start, as in a listener of ContextRefreshedEvent',
      })
    }
    this.#shortcuts.close()
    await this.#singletons.close()
  }

  /** Returns a bean, or throws because the caller cannot wait. */
  #now(asked: Asked, asker: Creation | undefined): unknown {
    const bean = this.#give(asked, asker)
    if (!(bean instanceof Ending)) return bean
    throw new BeanError([textOf(asked)], {
      code: 'asynchronous',
      problem: 'it is still being made',
      remedy: 'wait for it by getBeanAsync',
    })
  }

  /** Takes the long way, and looks for a shortcut for the next time. */
  #learning(asked: Asked[0]): unknown {
    const bean = this.#now([asked], runningCreation.getStore())
    this.#shortcuts.learn(asked)
    return bean
  }

  async #soon(asked: Asked, asker: Creation | undefined): Promise<unknown> {
    return awaitable(this.#give(asked, asker))
  }

  /** Returns a bean, or an `Ending` if it is not ready. */
  #give(asked: Asked, asker: Creation | undefined): unknown {
    const definition = this.#find(asked)
    if (definition === undefined) return this.#above(asked).#give(asked, asker)
    return this.doGetBean(definition, asker)
  }

  /** Does the same for a dependency that the bean of `creation` will keep. */
  #inject(asked: Asked, creation: Creation, property?: string): unknown {
    const definition = this.#find(asked, property)
    if (definition === undefined) return this.#above(asked).#inject(asked, creation, property)
    refuseNarrowerScope(definition, creation.holder)
    return this.doGetBean(definition, creation)
  }

  #above([asked, name]: Asked): DefaultBeanFactory {
    if (this.#parent === undefined) throw noSuchBean(name ?? asked)
    return this.#parent
  }

  #find([asked, name]: Asked, property?: string): BeanDefinition | undefined {
    if (typeof asked === 'string') return this.#registry.find(asked)
    if (name === undefined) return chooseFor(asked, this.#registry.candidatesFor(asked), property)
    const definition = this.#registry.find(name)
    if (definition === undefined || definition.types.some((type) => isA(type, asked)))
      return definition
    throw new BeanError([name], {
      code: 'wrong-type',
      problem: `it is a ${definition.types.map((type) => type.name).join(', ')}, not a ${asked.name}`,
      remedy: 'ask for another name, or let its definition provide the type',
    })
  }

  protected doGetBean(definition: BeanDefinition, asker: Creation | undefined): unknown {
    const { name } = definition
    const store = this.#storeOf(definition)
    const holder = asker?.holder
    if (store !== undefined && store === holder?.home) store.noteUse(name, holder.definition.name)
    const known = store === undefined ? undefined : this.getSingleton(name, store, asker)
    return known ?? this.#begin(definition, store, asker).giveTo(asker)
  }

  /** Looks for the finished bean of a scope, and then for its early reference or its `Ending`. */
  protected getSingleton(name: string, store: BeanStore, asker: Creation | undefined): unknown {
    return store.get(name) ?? store.creationOf(name)?.giveTo(asker)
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
        : `nobody has registered the scope ${scope}`,
      remedy: this.#scopes.has(scope)
        ? 'ask for it within the work of the scope'
        : 'register the scope first',
    })
  }

  #begin(
    definition: BeanDefinition,
    store: BeanStore | undefined,
    asker: Creation | undefined,
  ): Creation {
    if (store === undefined) refuseEndlessChain(definition, asker)
    const creation = new Creation(definition, store, asker)
    store?.begin(creation)
    asker?.waitFor(creation)
    this.#makingCount += 1
    // A singleton outlives the global transaction that happens to need it first, and so do its timers.
    const isSingleton = definition.scope === 'singleton'
    drive(this.creator.createBean(creation), {
      enter: (part) =>
        runningCreation.run(creation, isSingleton ? () => leavingGlobalTransaction(part) : part),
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
    for (const one of ended) one.home?.keep(one)
    this.#tell(creation, ended)
  }

  #fail(creation: Creation, error: unknown): void {
    const ended = creation.fail(error)
    for (const one of [creation, ...ended]) one.home?.forget(one)
    this.#tell(creation, ended)
  }

  #tell(creation: Creation, ended: readonly Creation[]): void {
    this.#makingCount -= 1
    for (const one of ended) one.tell()
    if (!ended.includes(creation)) creation.tell()
  }

  #injectorFor(creation: Creation): Injector {
    const inject = (...asked: Asked): unknown => this.#inject(asked, creation)
    const find = (name: string): FoundBean => {
      if (!this.containsBean(name)) return undefined
      const bean = inject(name)
      return bean instanceof Ending ? { ending: bean } : { bean }
    }
    return {
      *get<T>(type: BeanType<T>, name?: string): Steps<T> {
        const bean = inject(type, name)
        return (bean instanceof Ending ? yield bean : bean) as T
      },
      has: (type, name) => this.containsBean(name ?? type),
      namesOf: (type) => this.getBeanNamesForType(type),
      read: (work) => readBeans(find, work),
      later: this.#laterFor(creation),
    }
  }

  /** This factory as a finished bean uses it, so that the bean is destroyed before what it got. */
  #laterFor(creation: Creation): BeanFactory {
    return {
      getBean: (...asked: Asked) => this.#now(asked, creation) as never,
      getBeanAsync: (...asked: Asked) => this.#soon(asked, creation) as Promise<never>,
      containsBean: (asked) => this.containsBean(asked),
      getBeanNamesForType: (type) => this.getBeanNamesForType(type),
    }
  }
}

function textOf([asked, name]: Asked): string {
  return name ?? (typeof asked === 'string' ? asked : asked.name)
}

/** Each new prototype would ask for another one of its own kind, without end. */
function refuseEndlessChain(definition: BeanDefinition, asker: Creation | undefined): void {
  const isInChain = (one: Creation | undefined): one is Creation =>
    one?.isMaking === true && one.home === undefined
  let first = asker
  while (isInChain(first) && first.definition !== definition) first = first.owner
  if (!isInChain(first)) return
  const way: Creation[] = []
  for (let at = asker; at !== first; at = at?.owner) if (at !== undefined) way.unshift(at)
  throw circleOf([first, ...way])
}

/** A singleton would keep the bean of one request for all other requests. */
function refuseNarrowerScope({ name, scope }: BeanDefinition, holder: Creation | undefined): void {
  if (scope === 'singleton' || scope === 'prototype') return
  if (holder?.definition.scope !== 'singleton') return
  throw new BeanError([name], {
    code: 'narrower-scope',
    problem: `the singleton ${holder.definition.name} would keep it after its ${scope} has ended`,
    remedy: 'ask for it by lazy(…) or provider(…)',
  })
}
