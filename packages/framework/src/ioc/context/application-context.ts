/**
 * An application context: one call starts the whole application, and another shuts it down.
 *
 * When not to use it: if you need only beans. `DefaultBeanFactory` has no events, messages or properties.
 *
 * Lockstep uses a facade here, over beans, events, messages and properties. `refresh` is a template method,
 * and the listeners are observers.
 */
import { checkOptions, option, type OptionRules } from '@lockstep/process/async'
import { attemptAll } from '../attempts.ts'
import { BeanError, destructionFailed } from '../bean-error.ts'
import type { BeanFactory } from '../bean-factory.ts'
import { BeanPostProcessor } from '../bean-post-processor.ts'
import { type BeanClass, type BeanType, Token } from '../bean-type.ts'
import { DefaultBeanFactory } from '../default-bean-factory.ts'
import { existing } from '../definition.ts'
import type { Scope } from '../scope.ts'
import { closerOf } from './closeable.ts'
import { closeablesOf, type Configuration, load } from './configuration.ts'
import { Environment, type PropertySource } from './environment.ts'
import { ApplicationEventPublisher, ApplicationListener, EventMulticaster } from './events.ts'
import { Lifecycle, LifecycleProcessor } from './lifecycle.ts'
import { type Messages, MessageSource } from './messages.ts'

/** Changes definitions before any other bean is created. */
export interface BeanFactoryPostProcessor {
  postProcessBeanFactory(factory: DefaultBeanFactory): void | Promise<void>
}

/** The token by which a context finds the beans that change its definitions. */
export const BeanFactoryPostProcessor: Token<BeanFactoryPostProcessor> = new Token(
  'BeanFactoryPostProcessor',
)

/** Published when all beans are created and started. */
export class ContextRefreshedEvent {
  readonly context: ApplicationContext

  constructor(context: ApplicationContext) {
    this.context = context
  }
}

/** Published before the context stops, while all beans still work. */
export class ContextClosedEvent {
  readonly context: ApplicationContext

  constructor(context: ApplicationContext) {
    this.context = context
  }
}

/** Options of an `ApplicationContext`. */
export interface ContextOptions extends Configuration {
  /** The parent context. Its beans, properties and messages are visible here, and it receives this one's events. */
  readonly parent?: ApplicationContext
  readonly profiles?: readonly string[]
  /** The first source that has a property wins. */
  readonly properties?: readonly PropertySource[]
  readonly messages?: Messages
  readonly scopes?: Readonly<Record<string, Scope>>
  /** Runs when the post-processors are ready, and no other bean is made yet. */
  readonly onRefresh?: (context: ApplicationContext) => void | Promise<void>
}

const contextRules: OptionRules<ContextOptions> = {
  beans: option.having('map'),
  imports: option.any,
  condition: option.callback,
  closes: option.having('map'),
  parent: option.having('getBean'),
  profiles: option.any,
  properties: option.any,
  messages: option.any,
  scopes: option.any,
  onRefresh: option.callback,
}

/**
 * An application's container: its beans, events, messages and properties.
 *
 * `refresh` starts it, and `close` shuts it down.
 */
export class ApplicationContext implements BeanFactory, ApplicationEventPublisher {
  readonly environment: Environment
  readonly #options: ContextOptions
  protected readonly beanFactory: DefaultBeanFactory
  readonly #messages: MessageSource
  readonly #events = new EventMulticaster()
  readonly #lifecycles = new LifecycleProcessor()
  readonly #closers: readonly (() => Promise<void>)[]
  #refreshing: Promise<void> | undefined
  #closing: Promise<void> | undefined

  constructor(options: ContextOptions) {
    checkOptions(options, contextRules)
    const { parent, profiles, properties } = options
    this.#options = options
    this.#closers = closeablesOf(options).map(closerOf).toReversed()
    this.environment = new Environment(profiles, properties, parent?.environment)
    this.beanFactory = new DefaultBeanFactory(parent?.beanFactory)
    this.#messages = new MessageSource(
      options.messages,
      parent === undefined ? undefined : parent.#messages,
    )
  }

  /**
   * Starts the application: creates and starts its beans.
   *
   * | step | what happens |
   * |---|---|
   * | `prepareRefresh` | a closed context refuses to start |
   * | `obtainFreshBeanFactory` | definitions are registered, and conditions evaluated |
   * | `prepareBeanFactory` | the context and its environment become beans |
   * | `postProcessBeanFactory` | scopes are registered |
   * | `invokeBeanFactoryPostProcessors` | beans may change definitions, or add some |
   * | `registerBeanPostProcessors` | bean post-processors are created |
   * | `initMessageSource` | the `MessageSource` becomes a bean |
   * | `initApplicationEventMulticaster` | the `ApplicationEventPublisher` becomes a bean |
   * | `onRefresh` | a hook runs before all other beans are created |
   * | `registerListeners` | events reach their listeners from now on |
   * | `finishBeanFactoryInitialization` | all singletons are created |
   * | `finishRefresh` | beans with a `Lifecycle` start, and `ContextRefreshedEvent` is published |
   *
   * A subclass may extend each step. If a step fails, everything already started is shut down, and the error
   * is thrown.
   */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#refresh()
    return this.#refreshing
  }

  async #refresh(): Promise<void> {
    try {
      this.prepareRefresh()
      this.obtainFreshBeanFactory()
      this.prepareBeanFactory()
      this.postProcessBeanFactory()
      await this.invokeBeanFactoryPostProcessors()
      await this.registerBeanPostProcessors()
      this.initMessageSource()
      this.initApplicationEventMulticaster()
      await this.onRefresh()
      await this.registerListeners()
      await this.finishBeanFactoryInitialization()
      await this.finishRefresh()
    } catch (error) {
      this.#closing ??= this.#shutDown([])
      // The first error explains the others.
      await this.#closing.catch(() => undefined)
      throw error
    }
  }

  /**
   * Shuts down: publishes `ContextClosedEvent`, stops lifecycle beans, destroys all beans, and closes what
   * `closes` lists.
   *
   * @throws {BeanError} `destruction-failed` after everything has ended.
   */
  close(): Promise<void> {
    this.#closing ??= attemptAll([() => this.publishEvent(new ContextClosedEvent(this))]).then(
      (errors) => this.#shutDown(errors),
    )
    return this.#closing
  }

  /** Lets `await using` close the context. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  getBean<T>(type: BeanType<T>, name?: string): T
  getBean(name: string): unknown
  getBean(...lookup: [lookup: never, name?: string]): unknown {
    return this.beanFactory.getBean(...lookup)
  }

  getBeanAsync<T>(type: BeanType<T>, name?: string): Promise<T>
  getBeanAsync(name: string): Promise<unknown>
  getBeanAsync(...lookup: [lookup: never, name?: string]): Promise<unknown> {
    return this.beanFactory.getBeanAsync(...lookup)
  }

  containsBean(lookup: string | BeanType<unknown>): boolean {
    return this.beanFactory.containsBean(lookup)
  }

  getBeanNamesForType(type: BeanType<unknown>): readonly string[] {
    return this.beanFactory.getBeanNamesForType(type)
  }

  /** Returns a localized message. @throws {BeanError} `no-such-message` */
  getMessage(code: string, locale: string, values: object = {}): string {
    return this.#messages.getMessage(code, locale, values)
  }

  /**
   * Listens to events of a class and its subclasses. Returns a function that unsubscribes.
   *
   * Listeners with a lower `order` are called first.
   */
  addApplicationListener<E extends object>(
    type: BeanClass<E>,
    listener: (event: E) => unknown,
    order = 0,
  ): () => void {
    return this.#events.listen(
      (event) => (event instanceof type ? listener(event) : undefined),
      order,
    )
  }

  async publishEvent(event: object): Promise<void> {
    await this.#events.publishEvent(event)
    await this.#options.parent?.publishEvent(event)
  }

  protected prepareRefresh(): void {
    this.#throwIfClosed()
  }

  protected obtainFreshBeanFactory(): void {
    const context = { environment: this.environment, beans: this.beanFactory }
    load(this.#options, context, (definitions) => this.beanFactory.register(...definitions))
  }

  protected prepareBeanFactory(): void {
    // The names are written out, because a bundler may give two classes the same short name.
    this.beanFactory.register(
      existing(ApplicationContext, this, { name: 'applicationContext' }),
      existing(Environment, this.environment, { name: 'environment' }),
    )
    this.beanFactory.addAwareMethod('setEnvironment', this.environment)
    this.beanFactory.addAwareMethod('setApplicationEventPublisher', this)
    this.beanFactory.addAwareMethod('setMessageSource', this.#messages)
    this.beanFactory.addAwareMethod('setApplicationContext', this)
  }

  protected postProcessBeanFactory(): void {
    for (const [name, scope] of Object.entries(this.#options.scopes ?? {}))
      this.beanFactory.registerScope(name, scope)
  }

  protected async invokeBeanFactoryPostProcessors(): Promise<void> {
    const done = new Set<string>()
    const next = (): string | undefined =>
      this.#namesFor(BeanFactoryPostProcessor).find((name) => !done.has(name))
    // A post-processor may define further ones.
    for (let name = next(); name !== undefined; name = next()) {
      done.add(name)
      const processor = await this.getBeanAsync(BeanFactoryPostProcessor, name)
      await processor.postProcessBeanFactory(this.beanFactory)
    }
  }

  protected async registerBeanPostProcessors(): Promise<void> {
    for (const name of this.#namesFor(BeanPostProcessor))
      this.beanFactory.addBeanPostProcessor(await this.getBeanAsync(BeanPostProcessor, name))
  }

  protected initMessageSource(): void {
    this.beanFactory.register(existing(MessageSource, this.#messages, { name: 'messageSource' }))
  }

  protected initApplicationEventMulticaster(): void {
    this.beanFactory.register(existing(ApplicationEventPublisher, this))
  }

  protected async onRefresh(): Promise<void> {
    await this.#options.onRefresh?.(this)
  }

  protected async registerListeners(): Promise<void> {
    for (const { name, order } of this.beanFactory.definitionsFor(ApplicationListener)) {
      // Only the bean knows its event type, so the first event resolves the bean.
      let eventType: ApplicationListener['eventType'] = Object
      this.#events.listen(async (event) => {
        if (!(event instanceof eventType)) return
        const listener = await this.getBeanAsync(ApplicationListener, name)
        eventType = listener.eventType
        if (event instanceof eventType) await listener.onApplicationEvent(event)
      }, order)
    }
    await this.#events.open()
  }

  protected async finishBeanFactoryInitialization(): Promise<void> {
    await this.beanFactory.makeSingletons()
  }

  protected async finishRefresh(): Promise<void> {
    const beans = new Map<string, Lifecycle>()
    for (const name of this.#namesFor(Lifecycle))
      beans.set(name, await this.getBeanAsync(Lifecycle, name))
    const names = this.beanFactory.inOrderOfUse([...beans.keys()])
    await this.#lifecycles.startAll(names.flatMap((name) => beans.get(name) ?? []))
    this.#throwIfClosed()
    await this.publishEvent(new ContextRefreshedEvent(this))
  }

  /** The names of this context's beans, without those of its ancestors. */
  #namesFor(type: BeanType<unknown>): readonly string[] {
    return this.beanFactory.definitionsFor(type).map(({ name }) => name)
  }

  #throwIfClosed(): void {
    if (this.#closing === undefined) return
    throw new BeanError(['the context'], {
      code: 'closed',
      problem: 'it was closed before it had started',
      remedy: 'make a new one',
    })
  }

  async #shutDown(errors: readonly unknown[]): Promise<void> {
    const all = [
      ...errors,
      ...(await this.#lifecycles.stopAll()),
      ...(await attemptAll([() => this.beanFactory.close(), ...this.#closers])),
    ]
    if (all.length > 0) throw destructionFailed('the context', all)
  }
}
