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

/** Chooses methods. It is asked at most once for each method of each bean, and not at each call. */
export type Pointcut = (point: JoinPoint) => boolean

const byClass = new WeakSet<Pointcut>()

/** Whether a pointcut is known to choose the same methods of all beans of one definition and class. */
export function choosesByClass(pointcut: Pointcut): boolean {
  return byClass.has(pointcut)
}

/** Notes that a pointcut looks at no state of a bean, unless one of its `parts` may. */
function stateless(pointcut: Pointcut, parts: readonly Pointcut[] = []): Pointcut {
  if (parts.every(choosesByClass)) byClass.add(pointcut)
  return pointcut
}

/** Chooses all methods of the beans of a type. */
export function within(type: BeanType<unknown>): Pointcut {
  return stateless(
    ({ definition, target }) =>
      definition.types.some((one) => isA(one, type)) ||
      (typeof type === 'function' && target instanceof type),
  )
}

/**
 * Chooses methods by the names of class and method, such as `Orders.place`, `*Store.find*` or `get*`.
 *
 * `*` stands for any number of letters. The name of a class above the class of the bean counts too.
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
  const [isMethod, isType] = [method, type].map(expressionOf)
  return stateless(
    (point) =>
      isMethod?.test(point.method) === true &&
      classNamesOf(point.target).some((name) => isType?.test(name) === true),
  )
}

/** Chooses the methods that have a mark. */
export function annotated(annotation: Annotation<unknown>): Pointcut {
  return stateless(({ target, method }) => annotation.of(target, method) !== undefined)
}

/**
 * Chooses methods by a condition over `bean`, `type` and `method`, which are names:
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

/** Chooses what all of the pointcuts choose. */
export function both(...pointcuts: readonly Pointcut[]): Pointcut {
  return stateless((point) => pointcuts.every((pointcut) => pointcut(point)), pointcuts)
}

/** Chooses what one of the pointcuts chooses. */
export function either(...pointcuts: readonly Pointcut[]): Pointcut {
  return stateless((point) => pointcuts.some((pointcut) => pointcut(point)), pointcuts)
}

/** Chooses what the pointcut leaves out. */
export function not(pointcut: Pointcut): Pointcut {
  return stateless((point) => !pointcut(point), [pointcut])
}

function expressionOf(pattern: string): RegExp {
  const parts = pattern.split('*').map((part) => part.replaceAll(/[.+?^${}()|[\]\\]/g, '\\$&'))
  return new RegExp(`^${parts.join('.*')}$`)
}

/** The names of the class of an object and of the classes above, the nearest first. */
function classNamesOf(target: object): readonly string[] {
  const names: string[] = []
  let at = Object.getPrototypeOf(target) as object | null
  for (; at !== null; at = Object.getPrototypeOf(at) as object | null)
    names.push(at.constructor.name)
  return names
}
