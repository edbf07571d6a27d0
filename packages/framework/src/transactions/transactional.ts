import { Annotation } from '../aop/annotation.ts'
import type { Aspect } from '../aop/aspect.ts'
import { mayHaveAdvice } from '../aop/auto-proxy.ts'
import { isObject, methodsOf } from '../aop/methods.ts'
import { annotated } from '../aop/pointcut.ts'
import { BeanError } from '../ioc/bean-error.ts'
import type { MadeSingleton, SmartInitializingSingleton } from '../ioc/callbacks.ts'
import { TransactionError } from './transaction-error.ts'
import type { TransactionAttributes, Transactions } from './transactions.ts'

/**
 * Marks methods that run in a transaction: `transactional.on(Orders, 'place', {})`.
 *
 * A generator may join a transaction but not begin one, because its body runs after it has returned. A lazy
 * singleton's timers do not belong to the transaction that created it, and singletons are created outside of global
 * transactions.
 */
export const transactional: Annotation<TransactionAttributes> = new Annotation('transactional')

/**
 * Creates the aspect that runs all annotated methods in transactions. The methods must be asynchronous.
 *
 * A context refuses to start if no proxy can reach an annotated singleton.
 */
export function transactionAspect(transactions: Transactions<unknown>): Aspect {
  const aspect: Aspect & SmartInitializingSingleton = {
    pointcut: annotated(transactional),
    around: async ({ target, method }, proceed) => {
      const attributes = transactional.of(target, method)
      if (isGenerator(Reflect.get(target, method)) && wouldBegin(transactions, attributes)) {
        const message = `${method} is a generator, whose body would run after the commit; iterate over it within a transactional method`
        throw new TransactionError('no-transaction', message)
      }
      return await transactions.run(() => proceed(), attributes)
    },
    afterSingletonsInstantiated: (singletons) => singletons?.forEach(refuseUnproxiedBean),
  }
  return aspect
}

function isGenerator(method: unknown): boolean {
  return Object.prototype.toString.call(method).endsWith('GeneratorFunction]')
}

function wouldBegin(
  transactions: Transactions<unknown>,
  { propagation = 'required' }: TransactionAttributes = {},
): boolean {
  if (propagation === 'required') return transactions.current() === undefined
  return propagation === 'requires-new' || propagation === 'nested'
}

function refuseUnproxiedBean({ definition, bean }: MadeSingleton): void {
  if (!isObject(bean) || mayHaveAdvice(definition, bean)) return
  const marked = [...methodsOf(bean)].find((name) => transactional.of(bean, name) !== undefined)
  if (marked === undefined) return
  throw new BeanError([definition.name], {
    code: 'not-proxyable',
    problem: `${marked} is transactional, but would run without a transaction, because the bean has no proxy`,
    remedy:
      'register autoProxyCreator(), let the container create the bean, and let an aspect or a post-processor that needs it inject it with lazy(…)',
  })
}
