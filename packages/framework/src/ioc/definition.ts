import { warnOfMisspelling } from '@lockstep/process/internal'
import type { BeanType } from './bean-type.ts'
import {
  type ResolvedValue,
  type ResolvedValues,
  named,
  type Wanted,
  type DependenciesFor,
} from './dependency.ts'

/** Describes how the container creates a bean, and its scope. Immutable plain data. */
export interface BeanDefinition {
  readonly name: string
  readonly aliases: readonly string[]
  /** The bean's own type, and those that it `provides`. */
  readonly types: readonly BeanType<unknown>[]
  /** `singleton`, `prototype`, or the name of a registered scope. */
  readonly scope: string
  /** The arguments of `create`, in order. */
  readonly dependencies: readonly Wanted<unknown>[]
  readonly create: (...dependencies: readonly unknown[]) => unknown
  /** Whether `create` only calls a constructor. Then it never waits, and all its beans are alike. */
  readonly isConstructed: boolean
  /** The dependencies to inject into fields and setters. */
  readonly properties: Readonly<Record<string, Wanted<unknown>>>
  /** The names of beans that must be finished before this one begins. */
  readonly dependsOn: readonly string[]
  /** Whether a singleton is created on first use instead of at startup. */
  readonly isLazy: boolean
  /** Whether the bean is preferred when several match. */
  readonly isPrimary: boolean
  /** Whether a search by type finds the bean. */
  readonly isCandidate: boolean
  /** Beans with a lower number come first in lists, among post-processors and among listeners. */
  readonly order: number
  readonly initMethod: string | undefined
  readonly destroyMethod: string | undefined
  /**
   * Determines which lifecycle steps apply. The container calls all callbacks of a bean that it has `made`.
   * Only `postProcessAfterInitialization` sees the `product` of a factory bean, and nothing touches an
   * `existing` object.
   */
  readonly origin: 'made' | 'product' | 'existing'
}

/** The shared value for a bean without injected properties. */
export const noProperties: BeanDefinition['properties'] = {}

const noNames: readonly string[] = []

/** The names of the methods of `T` that need no parameter. */
type MethodOf<T> = {
  [K in keyof T]: T[K] extends () => unknown ? K : never
}[keyof T] &
  string

/** Rejects every type in `Q` that `T` does not implement. */
type ProvidedBy<T, Q extends readonly BeanType<unknown>[]> = {
  readonly [K in keyof Q]: T extends ResolvedValue<Q[K]> ? Q[K] : never
}

/** The bean options that do not depend on its type. */
export interface BeanSettings {
  /** Default: the type's name with a lowercase first letter. */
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

/** The options of a bean of type `T`. */
export interface BeanOptions<T, Q extends readonly BeanType<unknown>[]> extends BeanSettings {
  /** Interfaces of the bean, so that others find it by them. */
  readonly provides?: Q & ProvidedBy<T, Q>
  /** Fields and setters to inject after construction. Circular dependencies need them. */
  readonly properties?: { readonly [K in keyof T]?: Wanted<T[K]> }
  /** Runs after the properties are injected. It may be asynchronous. */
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
export type BeanArgs<P extends readonly unknown[], O> = [] extends P
  ? readonly [dependencies?: DependenciesFor<P>, options?: O]
  : readonly [dependencies: DependenciesFor<P>, options?: O]

/**
 * Defines a bean that is an instance of a class.
 *
 * The dependencies are the constructor's arguments. The compiler checks their types and order.
 */
export function component<
  T,
  P extends readonly unknown[],
  const Q extends readonly BeanType<unknown>[] = readonly [],
>(
  type: new (...dependencies: P) => T,
  ...[dependencies, options]: BeanArgs<P, BeanOptions<T, Q>>
): BeanDefinition {
  const create = (...args: readonly unknown[]): T => new type(...(args as unknown as P))
  const descriptors = (dependencies ?? []) as readonly Wanted<unknown>[]
  return definitionOf(type, descriptors, create, options as CheckedOptions, true)
}

/**
 * Defines a bean that a factory function creates.
 *
 * The function may return a promise. Then the container waits, and creates the bean once for all callers.
 */
export function beanMethod<
  T,
  const W extends readonly Wanted<unknown>[],
  const Q extends readonly BeanType<unknown>[] = readonly [],
>(
  type: BeanType<T>,
  dependencies: W,
  create: (...dependencies: ResolvedValues<W>) => T | PromiseLike<T>,
  options?: BeanOptions<T, Q>,
): BeanDefinition {
  return definitionOf(
    type,
    dependencies,
    create as BeanDefinition['create'],
    options as CheckedOptions,
  )
}

/** Registers an existing object as a bean. It is neither post-processed nor destroyed. */
export function existing<T, const Q extends readonly BeanType<unknown>[] = readonly []>(
  type: BeanType<T>,
  bean: T,
  options?: Omit<BeanOptions<T, Q>, 'scope' | 'properties' | 'initMethod' | 'destroyMethod'>,
): BeanDefinition {
  return { ...definitionOf(type, [], () => bean, options), origin: 'existing' }
}

/** A bean that creates another bean. */
export interface FactoryBean<T> {
  /** Creates the product. It is called once, unless the product is a prototype. */
  getObject(): T | PromiseLike<T>
}

/** Defines a `FactoryBean` and its product. The product is named after its type, and the factory `&name`. */
export function factoryBean<T, P extends readonly unknown[]>(
  type: BeanType<T>,
  factory: new (...dependencies: P) => FactoryBean<T>,
  ...[dependencies, options]: BeanArgs<P, BeanSettings>
): readonly [factory: BeanDefinition, product: BeanDefinition] {
  const name = options?.name ?? nameOf(type)
  const factoryType = factory as unknown as BeanType<FactoryBean<T>>
  const product = definitionOf(
    type,
    [named(factoryType, `&${name}`)],
    (one) => (one as FactoryBean<T>).getObject(),
    { ...options, name },
  )
  const descriptors = (dependencies ?? []) as readonly Wanted<unknown>[]
  const create = (...args: readonly unknown[]): unknown => new factory(...(args as unknown as P))
  return [
    definitionOf(factoryType, descriptors, create, { name: `&${name}` }),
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
  warnOfMisspelling(options, [
    'name',
    'aliases',
    'scope',
    'dependsOn',
    'lazy',
    'primary',
    'candidate',
    'order',
    'provides',
    'properties',
    'initMethod',
    'destroyMethod',
  ])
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

/** `OrderBook` becomes `orderBook`. A name such as `URLParser` stays, because it begins with an acronym. */
function nameOf({ name }: BeanType<unknown>): string {
  return /^[A-Z]{2}/.test(name) ? name : name.slice(0, 1).toLowerCase() + name.slice(1)
}
