import { BeanError } from './bean-error.ts'
import type { BeanPostProcessor } from './bean-post-processor.ts'
import type { BeanStore } from './bean-store.ts'
import type { BeanType } from './bean-type.ts'
import { methodOf } from './callbacks.ts'
import { type BeanDefinition, noProperties } from './definition.ts'
import { Dependency } from './dependency.ts'

type Asked = string | BeanType<unknown>

/** Gives a bean without a search, and without a `Creation`. */
interface Shortcut {
  readonly singleton: unknown
  readonly construct: (() => unknown) | undefined
}

/** What a factory lets its shortcuts see. */
interface Factory {
  readonly find: (asked: Asked) => BeanDefinition | undefined
  readonly singletons: BeanStore
  readonly awareMethods: ReadonlyMap<string, unknown>
  readonly postProcessors: readonly BeanPostProcessor[]
}

/** The methods of a post-processor that the making of a prototype calls. */
const hooks = [
  'postProcessBeforeInstantiation',
  'postProcessMergedBeanDefinition',
  'postProcessAfterInstantiation',
  'postProcessProperties',
  'postProcessBeforeInitialization',
  'postProcessAfterInitialization',
] as const

/**
 * Remembers how a factory has answered, as Spring remembers a resolved constructor.
 *
 * A finished singleton has a shortcut. A prototype has one if it needs only its constructor, every
 * post-processor ignores it, and all its dependencies have one. The first request takes the long way,
 * which finds circles and mistakes.
 */
export class Shortcuts {
  readonly #known = new Map<Asked, Shortcut>()
  /** Whether the prototypes of a definition need only their constructor. */
  readonly #plain = new Map<BeanDefinition, boolean>()
  readonly #factory: Factory
  #isClosed = false

  constructor(factory: Factory) {
    this.#factory = factory
  }

  /** Returns the bean, or undefined if no shortcut is known. */
  give(asked: Asked): unknown {
    const shortcut = this.#known.get(asked)
    return shortcut === undefined ? undefined : beanBy(shortcut)
  }

  /** Judges the prototypes of a definition by the first of them. */
  note(definition: BeanDefinition, bean: unknown): void {
    if (definition.isConstructed && !this.#plain.has(definition))
      this.#plain.set(definition, isPlain(definition, bean, this.#factory))
  }

  /** Looks for a shortcut for a request that has just succeeded. */
  learn(asked: Asked): Shortcut | undefined {
    const definition = this.#isClosed ? undefined : this.#factory.find(asked)
    const shortcut = definition === undefined ? undefined : this.#shortcutTo(definition)
    if (shortcut !== undefined) this.#known.set(asked, shortcut)
    return shortcut
  }

  /** Forgets everything, because the factory may answer otherwise from now on. */
  forget(): void {
    if (this.#known.size + this.#plain.size === 0) return
    this.#known.clear()
    this.#plain.clear()
  }

  /** Forgets everything, and learns nothing more. */
  close(): void {
    this.#isClosed = true
    this.forget()
  }

  #shortcutTo(definition: BeanDefinition): Shortcut | undefined {
    if (definition.scope === 'singleton') {
      const bean = this.#factory.singletons.get(definition.name)
      return bean === undefined ? undefined : { singleton: bean, construct: undefined }
    }
    if (this.#plain.get(definition) !== true) return undefined
    const parts = definition.dependencies.map((wanted) =>
      wanted instanceof Dependency ? undefined : (this.#known.get(wanted) ?? this.learn(wanted)),
    )
    return parts.every((part) => part !== undefined)
      ? { singleton: undefined, construct: constructing(definition, parts) }
      : undefined
  }
}

function isPlain(definition: BeanDefinition, bean: unknown, factory: Factory): boolean {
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

function beanBy({ singleton, construct }: Shortcut): unknown {
  return construct === undefined ? singleton : construct()
}

function constructing({ name, create }: BeanDefinition, parts: readonly Shortcut[]): () => unknown {
  const [first, second, third] = parts
  return () => {
    try {
      // A list of arguments would cost as much as most constructors.
      if (first === undefined) return create()
      if (second === undefined) return create(beanBy(first))
      if (third === undefined) return create(beanBy(first), beanBy(second))
      return create(...parts.map(beanBy))
    } catch (error) {
      throw BeanError.in(name, error)
    }
  }
}
