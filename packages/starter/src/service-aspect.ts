import { annotated, annotatedMethods, type Aspect, either } from '@lockstep/framework/aop'
import type { SmartInitializingSingleton } from '@lockstep/framework/ioc'
import {
  transactional,
  transactionAspect,
  type Transactions,
} from '@lockstep/framework/transactions'
import { InvalidOptionError } from '@lockstep/process/async'
import type { Mode } from '@lockstep/tx'
import { type Actions, twoPhaseAction } from './actions.ts'
import { asGlobal } from './current-transaction.ts'
import { checkLockAttributes, locked, type MethodLocks } from './method-locks.ts'

interface Parts {
  readonly transactions: Transactions<unknown>
  readonly locks: MethodLocks
  readonly actions: Actions
  readonly modes: readonly Mode[]
}

/** One aspect for the three marks, because their order is fixed: the lock, the transaction, the action. */
export function serviceAspect({ transactions, locks, actions, modes }: Parts): Aspect {
  const inTransaction = transactionAspect(transactions) as Required<Aspect> &
    SmartInitializingSingleton
  const aspect: Aspect & SmartInitializingSingleton & Disposable = {
    pointcut: either(annotated(transactional), annotated(locked), annotated(twoPhaseAction)),
    async around(call, proceed) {
      const { target, method, parameters } = call
      const lock = locked.of(target, method)
      const action = twoPhaseAction.of(target, method)
      const { propagation = 'required' } = transactional.of(target, method) ?? {}
      if ((lock ?? action) !== undefined && mayHaveNoTransaction.includes(propagation))
        throw new InvalidOptionError(
          `${method} needs a transaction, so it cannot be ${propagation}`,
        )
      const transact = (work: () => unknown): unknown => inTransaction.around(call, work)
      const work = (): unknown => {
        if (action === undefined) return proceed()
        const global = asGlobal(transactions.current())
        const tokens = global === undefined ? [] : locks.tokensOf(global)
        return actions.call(call, action, { global, tokens }, proceed)
      }
      if (lock === undefined) return await transact(work)
      const joined = propagation === 'requires-new' ? undefined : transactions.current()
      return await locks.hold(lock, { parameters, joined: joined as object }, transact, work)
    },
    async afterSingletonsInstantiated(singletons = []) {
      await inTransaction.afterSingletonsInstantiated(singletons)
      for (const { value } of annotatedMethods(locked, singletons)) checkLockAttributes(value)
      actions.register(annotatedMethods(twoPhaseAction, singletons), modes)
    },
    [Symbol.dispose]: () => actions.close(),
  }
  return aspect
}

const mayHaveNoTransaction: readonly string[] = ['supports', 'not-supported', 'never']
