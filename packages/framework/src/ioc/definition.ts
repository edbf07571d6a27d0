import type { BeanType } from './bean-type.ts'
import { type Found, type FoundAll, named, type Wanted, type WantedAll } from './dependency.ts'

/** How the container makes a bean, and how long the bean lives. Plain data that never changes. */
export interface BeanDefinition {
  readonly name: string
  readonly aliases: readonly string[]
  /** The type of the bean, and all that it provides besides. */
  readonly types: readonly BeanType<unknown>[]
  /** `singleton`, `prototype`, or the name of a registered scope. */
  readonly scope: string
  /** What `create` gets, in this order. */
  readonly dependencies: readonly Wanted<unknown>[]
  readonly create: (...dependencies: readonly unknown[]) => unknown
  /** Whether `create` only calls a constructor. Then it never waits, and all its beans are alike. */
  readonly isConstructed: boolean
  /** What is assigned to the properties of the new bean. A setter is such a property too. */
  readonly properties: Readonly<Record<string, Wanted<unknown>>>
  /** The names of beans that must be finished before this one begins. */
  readonly dependsOn: readonly string[]
  /** Whether a singleton waits for its first use, and is not made at the start. */
  readonly isLazy: boolean
  /** Whether the bean is taken where several fit. */
  readonly isPrimary: boolean
  /** Whether a search by type finds the bean. */
  readonly isCandidate: boolean
  /** Beans with a smaller number stand first in lists, post-process first and hear events first. */
  readonly order: number
  readonly initMethod: string | undefined
  readonly destroyMethod: string | undefined
  /**
   * Who takes care of the object. The container calls all callbacks of a bean that it has `made`. Only
   * `postProcessAfterInitialization` sees the `product` of a factory bean, and nothing touches an
   * `existing` object.
   */
  readonly origin: 'made' | 'product' | 'existing'
}

/** The properties of a bean that has none to fill. */
export const noProperties: BeanDefinition['properties'] = {}

const noNames: readonly string[] = []

/** The names of the methods of `T` that need no parameter. */
type MethodOf<T> = {
  [K in keyof T]: T[K] extends () => unknown ? K : never
}[keyof T] &
  string

/** Refuses every type in `Q` that `T` does not have. */
type ProvidedBy<T, Q extends readonly BeanType<unknown>[]> = {
  readonly [K in keyof Q]: T extends Found<Q[K]> ? Q[K] : never
}

/** What a definition can say about any bean. */
export interface BeanSettings {
  /** The name of the type by default, with a small first letter. */
  readonly name?: string
  readonly aliases?: readonly string[]
  /** `singleton` by default. */
  readonly scope?: string
  readonly dependsOn?: readonly string[]
  readonly lazy?: boolean
  readonly primary?: boolean
  /** False hides the bean from searches by type. */
  readonly candidate?: boolean
  /** 0 by default. */
  readonly order?: number
}

/** What a definition can say about a bean of type `T`. */
export interface BeanOptions<T, Q extends readonly BeanType<unknown>[]> extends BeanSettings {
  /** Interfaces of the bean, so that others find it by them. */
  readonly provides?: Q & ProvidedBy<T, Q>
  /** Fields and setters that are filled after the constructor. Beans in a circle need them. */
  readonly properties?: { readonly [K in keyof T]?: Wanted<T[K]> }
  /** Runs after the properties are filled. It may be asynchronous. */
  readonly initMethod?: MethodOf<T>
  /** Runs when the scope of the bean ends. It may be asynchronous. */
  readonly destroyMethod?: MethodOf<T>
}

/** The options as the container reads them. The compiler has checked them against the type. */
interface CheckedOptions extends BeanSettings {
  readonly provides?: readonly BeanType<unknown>[]
  readonly properties?: BeanDefinition['properties']
  readonly initMethod?: string
  readonly destroyMethod?: string
}

/** The dependencies of a class and its options. A constructor without parameters needs neither. */
export type Rest<P extends readonly unknown[], O> = [] extends P
  ? readonly [dependencies?: WantedAll<P>, options?: O]
  : readonly [dependencies: WantedAll<P>, options?: O]

/**
 * Defines a bean that is an instance of a class.
 *
 * The dependencies fill the parameters of the constructor. The compiler checks their types and order.
 */
export function component<
  T,
  P extends readonly unknown[],
  const Q extends readonly BeanType<unknown>[] = readonly [],
>(
  type: new (...dependencies: P) => T,
  ...[dependencies, options]: Rest<P, BeanOptions<T, Q>>
): BeanDefinition {
  const create = (...found: readonly unknown[]): T => new type(...(found as unknown as P))
  const wanted = (dependencies ?? []) as readonly Wanted<unknown>[]
  return definitionOf(type, wanted, create, options as CheckedOptions, true)
}

/**
 * Defines a bean that a function makes.
 *
 * The function may return a promise. Then the container waits, and makes the bean once for all
 * callers.
 */
export function beanMethod<
  T,
  const W extends readonly Wanted<unknown>[],
  const Q extends readonly BeanType<unknown>[] = readonly [],
>(
  type: BeanType<T>,
  dependencies: W,
  create: (...dependencies: FoundAll<W>) => T | PromiseLike<T>,
  options?: BeanOptions<T, Q>,
): BeanDefinition {
  return definitionOf(
    type,
    dependencies,
    create as BeanDefinition['create'],
    options as CheckedOptions,
  )
}

/** Defines a bean that exists already. Post-processors do not see it, and nobody destroys it. */
export function existing<T, const Q extends readonly BeanType<unknown>[] = readonly []>(
  type: BeanType<T>,
  bean: T,
  options?: Omit<BeanOptions<T, Q>, 'scope' | 'properties' | 'initMethod' | 'destroyMethod'>,
): BeanDefinition {
  return { ...definitionOf(type, [], () => bean, options), origin: 'existing' }
}

/** Makes a bean, and is a bean itself. */
export interface FactoryBean<T> {
  /** Makes the product. The container asks once, unless the product is a prototype. */
  getObject(): T | PromiseLike<T>
}

/**
 * Defines a bean that another bean makes. The product has the name of its type, and the factory has
 * the same name behind a `&`.
 */
export function factoryBean<T, P extends readonly unknown[]>(
  type: BeanType<T>,
  factory: new (...dependencies: P) => FactoryBean<T>,
  ...[dependencies, options]: Rest<P, BeanSettings>
): readonly [factory: BeanDefinition, product: BeanDefinition] {
  const name = options?.name ?? nameOf(type)
  const maker = factory as unknown as BeanType<FactoryBean<T>>
  const product = definitionOf(
    type,
    [named(maker, `&${name}`)],
    (one) => (one as FactoryBean<T>).getObject(),
    { ...options, name },
  )
  const wanted = (dependencies ?? []) as readonly Wanted<unknown>[]
  const create = (...found: readonly unknown[]): unknown => new factory(...(found as unknown as P))
  return [
    definitionOf(maker, wanted, create, { name: `&${name}` }),
    { ...product, origin: 'product' },
  ]
}

function definitionOf(
  type: BeanType<unknown>,
  dependencies: readonly Wanted<unknown>[],
  create: BeanDefinition['create'],
  options: CheckedOptions = {},
  isConstructed = false,
): BeanDefinition {
  return {
    name: options.name ?? nameOf(type),
    aliases: options.aliases ?? noNames,
    types: options.provides === undefined ? [type] : [type, ...options.provides],
    scope: options.scope ?? 'singleton',
    dependencies,
    create,
    isConstructed,
    properties: options.properties ?? noProperties,
    dependsOn: options.dependsOn ?? noNames,
    isLazy: options.lazy ?? false,
    isPrimary: options.primary ?? false,
    isCandidate: options.candidate ?? true,
    order: options.order ?? 0,
    initMethod: options.initMethod,
    destroyMethod: options.destroyMethod,
    origin: 'made',
  }
}

/** `OrderBook` becomes `orderBook`. A name such as `URLParser` stays, because it begins with a word of its own. */
function nameOf({ name }: BeanType<unknown>): string {
  return /^[A-Z]{2}/.test(name) ? name : name.slice(0, 1).toLowerCase() + name.slice(1)
}
