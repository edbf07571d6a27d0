import type { Annotation } from '../aop/annotation.ts'
import { final } from '../aop/stand-ins.ts'
import { transactional } from '../transactions/transactional.ts'
import type { TransactionAttributes } from '../transactions/transactions.ts'

/** A decorator of methods, for the decorators of the standard and for those of before. */
export interface MethodMark {
  (method: (...parameters: never[]) => unknown, context: ClassMethodDecoratorContext): void
  (prototype: object, name: string | symbol, descriptor: PropertyDescriptor): void
}

/** Makes a decorator that marks a method. */
export function markBy<V>(annotation: Annotation<V>, value: V): MethodMark {
  return (first: object, _: unknown, descriptor?: PropertyDescriptor) => {
    // The standard gives the method itself. Before, the third parameter had it.
    annotation.onFunction(descriptor === undefined ? first : (descriptor.value as object), value)
  }
}

/** Runs a method in a transaction. An aspect by `transactionAspect` must be in the container. */
export function Transactional(attributes: TransactionAttributes = {}): MethodMark {
  return markBy(transactional, attributes)
}

/** Marks a method that no subclass proxy may replace. */
export const Final: MethodMark = markBy(final, true)
