import { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import { BeanError } from '../ioc/bean-error.ts'
import { type BeanType, isA } from '../ioc/bean-type.ts'
import type { BeanDefinition } from '../ioc/definition.ts'
import type { Annotation } from './annotation.ts'

/** A method of a bean, where advice may apply. */
export interface JoinPoint {
  readonly definition: BeanDefinition
  /** The bean itself, and not its proxy. */
  readonly target: object
  readonly method: string
}

/** Selects methods to advise. It is evaluated at most once per method and bean, not on each call. */
export type Pointcut = (point: JoinPoint) => boolean

const staticPointcuts = new WeakSet<Pointcut>()

/** Whether a pointcut is known to match the same methods of all beans of one definition and class. */
export function isStaticPointcut(pointcut: Pointcut): boolean {
  return staticPointcuts.has(pointcut)
}

/** Records that a pointcut ignores bean state, provided that all its `parts` do. */
function stateless(pointcut: Pointcut, parts: readonly Pointcut[] = []): Pointcut {
  if (parts.every(isStaticPointcut)) staticPointcuts.add(pointcut)
  return pointcut
}

/** Matches all methods of the beans of a type. */
export function within(type: BeanType<unknown>): Pointcut {
  return stateless(
    ({ definition, target }) =>
      definition.types.some((one) => isA(one, type)) ||
      (typeof type === 'function' && target instanceof type),
  )
}

/**
 * Matches methods by class and method name, such as `Orders.place`, `*Store.find*` or `get*`.
 *
 * `*` matches any characters. The names of superclasses match too.
 *
 * @throws {BeanError} `not-proxyable` for a `#private` method, or a pattern in AspectJ's syntax.
 */
export function execution(pattern: string): Pointcut {
  if (pattern.includes('#')) {
    throw new BeanError([pattern], {
      code: 'not-proxyable',
      problem: 'no proxy can reach a private method',
      remedy: 'give the advice to the public method that calls it',
    })
  }
  if (/[\s()]/.test(pattern)) {
    throw new BeanError([pattern], {
      code: 'not-proxyable',
      problem: 'no method has such a name',
      remedy: 'leave out the return type and the parameters, as in Orders.place',
    })
  }
  const [method = '', type = '*'] = pattern.split('.').toReversed()
  const [methodPattern, typePattern] = [method, type].map(globToRegExp)
  return stateless(
    (point) =>
      methodPattern?.test(point.method) === true &&
      classNamesOf(point.target).some((name) => typePattern?.test(name) === true),
  )
}

/** Matches the methods that have an annotation. */
export function annotated(annotation: Annotation<unknown>): Pointcut {
  return stateless(({ target, method }) => annotation.of(target, method) !== undefined)
}

/**
 * Matches methods by a condition over `bean`, `type` and `method`, which are names:
 * `bean == 'orders' && method.startsWith('find')`.
 *
 * @throws {ExpressionError} `syntax`
 */
export function matching(condition: string): Pointcut {
  const expression = new Expression(condition)
  return stateless(({ definition, target, method }) =>
    expression.holds({ bean: definition.name, type: classNamesOf(target)[0], method }),
  )
}

/** Matches if all of the pointcuts match. */
export function both(...pointcuts: readonly Pointcut[]): Pointcut {
  return stateless((point) => pointcuts.every((pointcut) => pointcut(point)), pointcuts)
}

/** Matches if any of the pointcuts matches. */
export function either(...pointcuts: readonly Pointcut[]): Pointcut {
  return stateless((point) => pointcuts.some((pointcut) => pointcut(point)), pointcuts)
}

/** Matches if the pointcut does not. */
export function not(pointcut: Pointcut): Pointcut {
  return stateless((point) => !pointcut(point), [pointcut])
}

function globToRegExp(pattern: string): RegExp {
  const parts = pattern.split('*').map((part) => part.replaceAll(/[.+?^${}()|[\]\\]/g, '\\$&'))
  return new RegExp(`^${parts.join('.*')}$`)
}

/** The names of an object's class and its superclasses, the nearest first. */
function classNamesOf(target: object): readonly string[] {
  const names: string[] = []
  let at = Object.getPrototypeOf(target) as object | null
  for (; at !== null; at = Object.getPrototypeOf(at) as object | null)
    names.push(at.constructor.name)
  return names
}
