import { BeanError } from './bean-error.ts'
import type { BeanType } from './bean-type.ts'
import type { BeanDefinition } from './definition.ts'

/** The definitions of a container, by name and by type. */
export class BeanRegistry {
  readonly #definitions = new Map<string, BeanDefinition>()
  readonly #namesByAlias = new Map<string, string>()
  /** The index by type. The first lookup after a `replace` rebuilds it. */
  #candidates: Candidates | undefined

  /** All definitions, in the order of their registration. */
  get definitions(): readonly BeanDefinition[] {
    return [...this.#definitions.values()]
  }

  /** Adds a definition. @throws {BeanError} `taken-name` */
  register(definition: BeanDefinition): void {
    this.#set(definition, undefined)
  }

  /** Replaces the definition with the same name. @throws {BeanError} `no-such-bean` */
  replace(definition: BeanDefinition): void {
    const old = this.#definitions.get(definition.name)
    if (old === undefined) throw noSuchBean(definition.name)
    this.#set(definition, old)
  }

  #set(definition: BeanDefinition, old: BeanDefinition | undefined): void {
    const isTaken = (name: string): boolean => (this.find(name) ?? old) !== old
    const taken = isTaken(definition.name) ? definition.name : definition.aliases.find(isTaken)
    if (taken !== undefined) {
      throw new BeanError([definition.name], {
        code: 'taken-name',
        problem: `another bean has the name ${taken}`,
        remedy:
          "give one of them another name, or replace the definition. If a minifier has renamed their classes, set the bundler's keepNames",
      })
    }
    for (const alias of old?.aliases ?? []) this.#namesByAlias.delete(alias)
    this.#definitions.set(definition.name, definition)
    for (const alias of definition.aliases) this.#namesByAlias.set(alias, definition.name)
    if (old === undefined) this.#candidates?.add(definition)
    else this.#candidates = undefined
  }

  /** Returns the definition with this name or alias. */
  find(name: string): BeanDefinition | undefined {
    return this.#definitions.get(this.#namesByAlias.get(name) ?? name)
  }

  /** Returns the definitions that a search by type finds, in their order. */
  candidatesFor(type: BeanType<unknown>): readonly BeanDefinition[] {
    this.#candidates ??= new Candidates(this.definitions)
    return this.#candidates.of(type)
  }
}

/** The definitions by type. It grows with the registry, because conditions search between registrations. */
class Candidates {
  readonly #registered = new Map<object, Set<BeanDefinition>>()
  readonly #sorted = new Map<object, readonly BeanDefinition[]>()

  constructor(definitions: readonly BeanDefinition[]) {
    for (const definition of definitions) this.add(definition)
  }

  add(definition: BeanDefinition): void {
    if (!definition.isCandidate) return
    for (const type of definition.types) {
      this.#addAs(type, definition)
      if (typeof type !== 'function') continue
      // A bean is also indexed under its superclasses.
      let ancestor = Reflect.getPrototypeOf(Reflect.get(type, 'prototype') as object)
      for (; ancestor !== null; ancestor = Reflect.getPrototypeOf(ancestor))
        this.#addAs(ancestor.constructor, definition)
    }
  }

  of(type: object): readonly BeanDefinition[] {
    const known = this.#sorted.get(type)
    if (known !== undefined) return known
    const registered = this.#registered.get(type)
    if (registered === undefined) return []
    const sorted = [...registered].sort((one, other) => one.order - other.order)
    this.#sorted.set(type, sorted)
    return sorted
  }

  #addAs(type: object, definition: BeanDefinition): void {
    this.#registered.set(
      type,
      (this.#registered.get(type) ?? new Set<BeanDefinition>()).add(definition),
    )
    this.#sorted.delete(type)
  }
}

/**
 * Chooses among candidates: the only one, then the primary one, then the one named like the property.
 *
 * @throws {BeanError} `no-unique-bean` if there is no reason to prefer one of them.
 */
export function chooseFor(
  type: BeanType<unknown>,
  candidates: readonly BeanDefinition[],
  property?: string,
): BeanDefinition | undefined {
  if (candidates.length < 2) return candidates[0]
  const primary = candidates.filter(({ isPrimary }) => isPrimary)
  if (primary.length === 1) return primary[0]
  const sameName = candidates.find(({ name, aliases }) =>
    [name, ...aliases].includes(property ?? ''),
  )
  if (primary.length === 0 && sameName !== undefined) return sameName
  const names = (primary.length === 0 ? candidates : primary).map(({ name }) => name)
  throw new BeanError([type.name], {
    code: 'no-unique-bean',
    problem: `${names.length} beans ${primary.length === 0 ? 'fit' : 'are primary'}: ${names.join(', ')}`,
    remedy: `ask for one by its name, as in named(${type.name}, '${names[0]}'), or make one primary`,
    candidates: names,
  })
}

/** The error for a name or a type that no bean has. */
export function noSuchBean(lookup: string | BeanType<unknown>): BeanError {
  const isName = typeof lookup === 'string'
  return new BeanError([isName ? lookup : lookup.name], {
    code: 'no-such-bean',
    problem: isName ? 'no bean has this name' : 'no bean has this type',
    remedy: 'register one, or inject it with optional(…)',
  })
}
