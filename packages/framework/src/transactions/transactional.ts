import { Annotation } from '../aop/annotation.ts'
import type { Aspect } from '../aop/aspect.ts'
import { annotatedMethods } from '../aop/annotated-methods.ts'
import { annotated } from '../aop/pointcut.ts'
import type { SmartInitializingSingleton } from '../ioc/callbacks.ts'
import { checkAttributes, signalFor, type TransactionAttributes } from './attributes.ts'
import { TransactionError } from './transaction-error.ts'
import type { Transactions } from './transactions.ts'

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
 * A context refuses to start if no proxy can reach an annotated singleton, or if its attributes are wrong.
 */
export function transactionAspect(transactions: Transactions<unknown>): Aspect {
  const aspect: Aspect & SmartInitializingSingleton = {
    pointcut: annotated(transactional),
    around: async ({ target, method, parameters }, proceed) => {
      const attributes = transactional.of(target, method)
      if (isGenerator(Reflect.get(target, method)) && wouldBegin(transactions, attributes)) {
        const message = `${method} is a generator, whose body would run after the commit; iterate over it within a transactional method`
        throw new TransactionError('no-transaction', message)
      }
      if (typeof attributes?.signal !== 'function')
        return await transactions.run(() => proceed(), attributes)
      const signal = signalFor(attributes, parameters)
      return await transactions.run(() => proceed(), { ...attributes, signal: () => signal })
    },
    afterSingletonsInstantiated: (singletons = []) => {
      for (const { value } of annotatedMethods(transactional, singletons)) checkAttributes(value)
    },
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
