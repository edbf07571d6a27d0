/**
 * Dependency descriptors.
 *
 * A class or a token requests the one bean of its type. The functions here request a bean by name, all beans
 * of a type, or an optional bean.
 */
import { Expression, Template } from '@lockstep/patterns/behavioral/interpreter/expression'
import { forwarding } from '@lockstep/patterns/structural/proxy'
import type { BeanFactory } from './bean-factory.ts'
import type { BeanType, OpenedClass, Token } from './bean-type.ts'
import type { Steps } from './steps.ts'

/** Resolves the dependencies of one bean. */
export interface Injector {
  /** Finds the bean, and waits until it is ready. */
  get<T>(type: BeanType<T>, name?: string): Steps<T>
  /** Whether `get` would find a definition. */
  has(type: BeanType<unknown>, name?: string): boolean
  /** Returns the names of all beans of a type, in their order. */
  namesOf(type: BeanType<unknown>): readonly string[]
  /** Returns the definitions of the container's own beans of a type. */
  definitionsOf?(type: BeanType<unknown>): readonly {
    readonly name: string
    readonly types: readonly BeanType<unknown>[]
    readonly isPrimary: boolean
  }[]
  /** Gives `work` an object whose properties are the beans, by their names. */
  read<T>(work: (beans: object) => T): Steps<T>
  /** A factory for lookups after the requesting bean is finished. */
  readonly later: BeanFactory
}

/** A value that the container resolves for a bean. */
export class Dependency<T> {
  readonly resolve: (injector: Injector) => Steps<T>

  constructor(resolve: (injector: Injector) => Steps<T>) {
    this.resolve = resolve
  }
}

/** A dependency descriptor for a parameter or property of type `T`. */
export type Wanted<T> = BeanType<T> | Dependency<T>

/** The dependency descriptors for a constructor's parameters, in order. */
export type DependenciesFor<P extends readonly unknown[]> = {
  readonly [K in keyof P]: Wanted<P[K]>
}

/** The type to which a dependency resolves. */
export type ResolvedValue<W> =
  W extends Dependency<infer T>
    ? T
    : W extends Token<infer T>
      ? T
      : W extends abstract new (
            ...dependencies: never[]
          ) => infer T
        ? T
        : W extends OpenedClass<infer T>
          ? T
          : never

/** The types to which several dependencies resolve. */
export type ResolvedValues<W extends readonly unknown[]> = {
  readonly [K in keyof W]: ResolvedValue<W[K]>
}

/** Injects the bean with a name, which must have the type. */
export function named<T>(type: BeanType<T>, name: string): Dependency<T> {
  return new Dependency((injector) => injector.get(type, name))
}

/** Injects a bean that may be missing. */
export function optional<T>(type: BeanType<T>, name?: string): Dependency<T | undefined> {
  return new Dependency<T | undefined>(function* (injector) {
    return injector.has(type, name) ? yield* injector.get(type, name) : undefined
  })
}

/** Injects all beans of a type, in their order. There may be none. */
export function all<T>(type: BeanType<T>): Dependency<readonly T[]> {
  return new Dependency(function* (injector) {
    const beans: T[] = []
    for (const name of injector.namesOf(type)) beans.push(yield* injector.get(type, name))
    return beans
  })
}

/**
 * Injects a proxy that looks the bean up on each method call, and not before.
 *
 * It breaks constructor cycles, and lets a singleton use a request- or session-scoped bean.
 */
export function lazy<T extends object>(type: BeanType<T>, name?: string): Dependency<T> {
  return immediate(({ later }) => forwarding(() => later.getBean(type, name)))
}

/** Looks up a bean on demand. */
export interface BeanProvider<T> {
  /** Returns the bean synchronously. @throws {BeanError} `asynchronous` if the bean is not ready. */
  getBean(): T
  /** Waits for the bean. */
  getBeanAsync(): Promise<T>
}

/** Injects a provider, from which a bean takes as many prototypes as it needs. */
export function provider<T>(type: BeanType<T>, name?: string): Dependency<BeanProvider<T>> {
  return immediate(({ later }) => ({
    getBean: () => later.getBean(type, name),
    getBeanAsync: () => later.getBeanAsync(type, name),
  }))
}

/** Injects a value that is not a bean. */
export function constant<T>(value: T): Dependency<T> {
  return immediate(() => value)
}

/**
 * Injects the value of an expression over all beans, such as `#{settings.port + 1}`.
 *
 * With text around the braces, the value is a string. The language is that of
 * `@lockstep/patterns/behavioral/interpreter/expression`. An expression reads getters and calls methods of
 * beans. So it must never come from user input.
 *
 * @throws {ExpressionError} `syntax`
 */
export function expression<T>(text: string): Dependency<T> {
  const evaluate = evaluatorOf(text)
  return new Dependency((injector) => injector.read((beans) => evaluate(beans) as T))
}

/** A dependency that never waits. */
function immediate<T>(find: (injector: Injector) => T): Dependency<T> {
  // oxlint-disable-next-line require-yield -- the container expects steps
  return new Dependency(function* (injector) {
    return find(injector)
  })
}

function evaluatorOf(text: string): (beans: object) => unknown {
  const template = new Template(text)
  const whole = wholeExpression(text)
  return (beans) =>
    whole === undefined
      ? template.render(beans, { access: 'open' })
      : whole.evaluate(beans, { access: 'open' })
}

/** Parses a template that is a single expression, such as `#{a}` but not `#{a}, #{b}`. */
function wholeExpression(text: string): Expression | undefined {
  if (!text.startsWith('#{') || !text.endsWith('}')) return undefined
  try {
    return new Expression(text.slice(2, -1))
  } catch {
    return undefined
  }
}
