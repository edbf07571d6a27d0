import { Annotation } from '../aop/annotation.ts'
import type { Aspect } from '../aop/aspect.ts'
import { mayHaveAdvice } from '../aop/auto-proxy.ts'
import { methodsOf } from '../aop/methods.ts'
import { annotated } from '../aop/pointcut.ts'
import { BeanError } from '../ioc/bean-error.ts'
import type { MadeSingleton, SmartInitializingSingleton } from '../ioc/callbacks.ts'
import type { TransactionAttributes, Transactions } from './transactions.ts'

/** Marks methods that run in a transaction: `transactional.on(Orders, 'place', {})`. */
export const transactional: Annotation<TransactionAttributes> = new Annotation('transactional')

/**
 * Makes the aspect that runs all marked methods in transactions. The methods must be asynchronous.
 *
 * A context refuses to start if no proxy can reach a marked singleton.
 */
export function transactionAspect(transactions: Transactions<unknown>): Aspect {
  const aspect: Aspect & SmartInitializingSingleton = {
    pointcut: annotated(transactional),
    around: ({ target, method }, proceed) =>
      transactions.run(() => proceed(), transactional.of(target, method)),
    afterSingletonsInstantiated: (singletons) => singletons?.forEach(refuseIdleMark),
  }
  return aspect
}

function refuseIdleMark({ definition, bean }: MadeSingleton): void {
  if (typeof bean !== 'object' || bean === null || mayHaveAdvice(definition, bean)) return
  const marked = [...methodsOf(bean)].find((name) => transactional.of(bean, name) !== undefined)
  if (marked === undefined) return
  throw new BeanError([definition.name], {
    code: 'not-proxyable',
    problem: `${marked} is transactional, but would run without a transaction, because the bean has no proxy`,
    remedy:
      'register autoProxyCreator(), let the container create the bean, and let an aspect or a post-processor that needs it ask by lazy(…)',
  })
}
