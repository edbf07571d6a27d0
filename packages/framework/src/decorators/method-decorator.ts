import type { Annotation } from '../aop/annotation.ts'
import { final } from '../aop/proxies.ts'
import { transactional } from '../transactions/transactional.ts'
import { checkAttributes, type TransactionAttributes } from '../transactions/attributes.ts'

/** A method decorator that works both as a standard decorator and under `experimentalDecorators`. */
export interface MethodMark {
  (method: (...parameters: never[]) => unknown, context: ClassMethodDecoratorContext): void
  (prototype: object, name: string | symbol, descriptor: PropertyDescriptor): void
}

/** The functions that were annotated through a bean. A subclass's initializer runs later, and must win. */
const annotatedLate = new WeakSet<object>()

/** Creates a decorator that annotates a method. */
export function methodDecorator<V>(annotation: Annotation<V>, value: V): MethodMark {
  return (
    first: object,
    second: string | symbol | ClassMethodDecoratorContext,
    _descriptor?: PropertyDescriptor,
  ) => {
    const isInstanceMethod =
      typeof second === 'object'
        ? second.kind === 'method' && !second.static
        : typeof first !== 'function'
    if (!isInstanceMethod)
      throw new TypeError(
        `${annotation.name} has no effect here; put it on a method that is not static`,
      )
    if (typeof second !== 'object') return annotation.onPrototype(first, second, value)
    const { name } = second
    if (second.private) {
      throw new TypeError(`${String(name)} is private, so ${annotation.name} cannot reach it`)
    }
    annotation.onFunction(first, value)
    // A standard decorator cannot see the class, and another decorator may replace the function afterwards.
    second.addInitializer(function () {
      const bean = this as object
      const method = Reflect.get(bean, name) as object
      if (hasMethod(bean, name, first) && !annotatedLate.has(method)) return
      annotatedLate.add(method)
      annotation.onFunction(method, value)
    })
  }
}

/** Whether one of an object's classes still has this very function. */
function hasMethod(target: object | null, name: string | symbol, method: object): boolean {
  if (target === null) return false
  if (Object.getOwnPropertyDescriptor(target, name)?.value === method) return true
  return hasMethod(Object.getPrototypeOf(target) as object | null, name, method)
}

/** Runs a method in a transaction. The `transactionAspect` must be in the container. */
export function Transactional(attributes: TransactionAttributes = {}): MethodMark {
  checkAttributes(attributes)
  return methodDecorator(transactional, attributes)
}

/** Marks a method that no subclass proxy may override. */
export const Final: MethodMark = methodDecorator(final, true)
