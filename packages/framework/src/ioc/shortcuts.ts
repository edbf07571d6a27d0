import { BeanError } from './bean-error.ts'
import type { BeanStore } from './bean-store.ts'
import type { BeanType } from './bean-type.ts'
import type { BeanDefinition } from './definition.ts'
import { Dependency } from './dependency.ts'

type Asked = string | BeanType<unknown>

/** Gives a bean without a search, and without a `Creation`. */
interface Shortcut {
  readonly singleton: unknown
  readonly construct: (() => unknown) | undefined
}

/**
 * Remembers how a factory has answered, as Spring remembers a resolved constructor.
 *
 * A finished singleton has a shortcut. A prototype has one if it needs only its constructor, and all
 * its dependencies have one. The first request takes the long way, which finds circles and mistakes.
 */
export class Shortcuts {
  readonly #known = new Map<Asked, Shortcut>()
  readonly #plain = new Set<BeanDefinition>()
  readonly #find: (asked: Asked) => BeanDefinition | undefined
  readonly #singletons: BeanStore
  #isClosed = false

  constructor(find: (asked: Asked) => BeanDefinition | undefined, singletons: BeanStore) {
    this.#find = find
    this.#singletons = singletons
  }

  /** Returns the bean, or undefined if no shortcut is known. */
  give(asked: Asked): unknown {
    const shortcut = this.#known.get(asked)
    return shortcut === undefined ? undefined : beanBy(shortcut)
  }

  /** Notes that a prototype of this definition had no properties and no callbacks. */
  allow(definition: BeanDefinition): void {
    this.#plain.add(definition)
  }

  /** Looks for a shortcut for a request that has just succeeded. */
  learn(asked: Asked): Shortcut | undefined {
    const definition = this.#isClosed ? undefined : this.#find(asked)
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
      const bean = this.#singletons.get(definition.name)
      return bean === undefined ? undefined : { singleton: bean, construct: undefined }
    }
    if (!definition.isConstructed || !this.#plain.has(definition)) return undefined
    const parts = definition.dependencies.map((wanted) =>
      wanted instanceof Dependency ? undefined : (this.#known.get(wanted) ?? this.learn(wanted)),
    )
    return parts.every((part) => part !== undefined)
      ? { singleton: undefined, construct: constructing(definition, parts) }
      : undefined
  }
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
