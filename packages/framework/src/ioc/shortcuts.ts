import { BeanError } from './bean-error.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import type { BeanStore } from './bean-store.ts'
import type { BeanType } from './bean-type.ts'
import { methodOf } from './callbacks.ts'
import { type BeanDefinition, noProperties } from './definition.ts'
import { Dependency } from './dependency.ts'

type Lookup = string | BeanType<unknown>

/** A fast path to a bean, without a lookup or a `Creation`. */
interface Shortcut {
  readonly singleton: unknown
  readonly construct: (() => unknown) | undefined
}

/** The members of a factory that shortcuts use. */
interface Factory {
  readonly find: (lookup: Lookup) => BeanDefinition | undefined
  readonly singletons: BeanStore
  readonly awareMethods: ReadonlyMap<string, unknown>
  readonly postProcessors: readonly BeanPostProcessor[]
}

/** The post-processor methods that creating a prototype calls. */
const hooks = [
  'postProcessBeforeInstantiation',
  'postProcessMergedBeanDefinition',
  'postProcessAfterInstantiation',
  'postProcessProperties',
  'postProcessBeforeInitialization',
  'postProcessAfterInitialization',
] as const

/**
 * Caches a factory's lookups, as Spring caches a resolved constructor.
 *
 * A finished singleton has a shortcut. A prototype has one if it needs only its constructor, every
 * post-processor ignores it, and all its dependencies have one. The first request takes the slow path, which
 * detects cycles and errors.
 */
export class Shortcuts {
  readonly #byLookup = new Map<Lookup, Shortcut>()
  /** Whether the prototypes of a definition need only their constructor. */
  readonly #isConstructorOnly = new Map<BeanDefinition, boolean>()
  readonly #factory: Factory
  #isClosed = false

  constructor(factory: Factory) {
    this.#factory = factory
  }

  /** Returns the bean, or undefined if no shortcut is known. */
  get(lookup: Lookup): unknown {
    const shortcut = this.#byLookup.get(lookup)
    return shortcut === undefined ? undefined : beanOf(shortcut)
  }

  /** Decides from a definition's first prototype whether its constructor is enough. */
  inspectPrototype(definition: BeanDefinition, bean: unknown): void {
    if (definition.isConstructed && !this.#isConstructorOnly.has(definition))
      this.#isConstructorOnly.set(definition, isConstructorOnly(definition, bean, this.#factory))
  }

  /** Caches a shortcut, if there is one, for a lookup that has just succeeded. */
  cache(lookup: Lookup): Shortcut | undefined {
    const definition = this.#isClosed ? undefined : this.#factory.find(lookup)
    const shortcut = definition === undefined ? undefined : this.#shortcutTo(definition)
    if (shortcut !== undefined) this.#byLookup.set(lookup, shortcut)
    return shortcut
  }

  /** Invalidates the cache, because lookups may now resolve differently. */
  invalidate(): void {
    if (this.#byLookup.size + this.#isConstructorOnly.size === 0) return
    this.#byLookup.clear()
    this.#isConstructorOnly.clear()
  }

  /** Clears and disables the cache. */
  close(): void {
    this.#isClosed = true
    this.invalidate()
  }

  #shortcutTo(definition: BeanDefinition): Shortcut | undefined {
    if (definition.scope === 'singleton') {
      const bean = this.#factory.singletons.get(definition.name)
      return bean === undefined ? undefined : { singleton: bean, construct: undefined }
    }
    if (this.#isConstructorOnly.get(definition) !== true) return undefined
    const dependencies = definition.dependencies.map((dependency) =>
      dependency instanceof Dependency
        ? undefined
        : (this.#byLookup.get(dependency) ?? this.cache(dependency)),
    )
    return dependencies.every((dependency) => dependency !== undefined)
      ? { singleton: undefined, construct: constructorOf(definition, dependencies) }
      : undefined
  }
}

function isConstructorOnly(definition: BeanDefinition, bean: unknown, factory: Factory): boolean {
  const { dependsOn, properties, initMethod } = definition
  if (dependsOn.length > 0 || properties !== noProperties) return false
  const callbacks = [
    'setBeanName',
    ...factory.awareMethods.keys(),
    'afterPropertiesSet',
    initMethod,
  ]
  return (
    callbacks.every((name) => methodOf(bean, name) === undefined) &&
    factory.postProcessors.every(
      (one) => one.ignores?.(bean, definition) ?? hooks.every((hook) => one[hook] === undefined),
    )
  )
}

function beanOf({ singleton, construct }: Shortcut): unknown {
  return construct === undefined ? singleton : construct()
}

function constructorOf(
  { name, create }: BeanDefinition,
  dependencies: readonly Shortcut[],
): () => unknown {
  const [first, second, third] = dependencies
  return () => {
    try {
      // An argument array would cost as much as most constructors.
      if (first === undefined) return create()
      if (second === undefined) return create(beanOf(first))
      if (third === undefined) return create(beanOf(first), beanOf(second))
      return create(...dependencies.map(beanOf))
    } catch (error) {
      throw BeanError.in(name, error)
    }
  }
}
