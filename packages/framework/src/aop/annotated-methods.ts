import { BeanError } from '../ioc/bean-error.ts'
import type { MadeSingleton } from '../ioc/callbacks.ts'
import type { Annotation } from './annotation.ts'
import { mayHaveAdvice } from './auto-proxy.ts'
import { isObject, methodsOf } from './methods.ts'

/** A singleton's method, with the value of its annotation. */
export interface AnnotatedMethod<V> {
  readonly bean: object
  readonly method: string
  readonly value: V
}

/**
 * Finds the annotated methods of singletons, for an aspect's `afterSingletonsInstantiated`.
 *
 * @throws {BeanError} `not-proxyable` if such a bean has no proxy, so that its annotation would have no effect.
 */
export function annotatedMethods<V>(
  annotation: Annotation<V>,
  singletons: readonly MadeSingleton[],
): readonly AnnotatedMethod<V>[] {
  return singletons.flatMap(({ definition, bean }) => {
    if (!isObject(bean)) return []
    return [...methodsOf(bean)].flatMap((method) => {
      const value = annotation.of(bean, method)
      if (value === undefined) return []
      if (mayHaveAdvice(definition, bean)) return [{ bean, method, value }]
      throw new BeanError([definition.name], {
        code: 'not-proxyable',
        problem: `${method} is ${annotation.name}, which would have no effect, because the bean has no proxy`,
        remedy:
          'register autoProxyCreator(), let the container create the bean, and let an aspect or a post-processor that needs it inject it with lazy(…)',
      })
    })
  })
}
