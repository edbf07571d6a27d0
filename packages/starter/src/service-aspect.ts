import { annotated, annotatedMethods, type Aspect, either } from '@lockstep/framework/aop'
import type { SmartInitializingSingleton } from '@lockstep/framework/ioc'
import {
  transactional,
  transactionAspect,
  type TransactionAttributes,
  type Transactions,
} from '@lockstep/framework/transactions'
import { InvalidOptionError } from '@lockstep/process/async'
import { tracedIn } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/tx'
import { type Actions, twoPhaseAction } from './actions.ts'
import { asGlobal } from './current-transaction.ts'
import { idempotent, type IdempotentMethods } from './idempotency.ts'
import { checkLockAttributes, locked, type MethodLocks } from './method-locks.ts'

interface Parts {
  readonly transactions: Transactions<unknown>
  readonly locks: MethodLocks
  readonly actions: Actions
  readonly keys: IdempotentMethods
  readonly tracer: Tracer | undefined
}

const traced = tracedIn('starter')

/** One aspect for the four marks, because their order is fixed: the lock, the transaction, the key, the action. */
export function serviceAspect({ transactions, locks, actions, keys, tracer }: Parts): Aspect {
  const inTransaction = transactionAspect(transactions) as Required<Aspect> &
    SmartInitializingSingleton
  const aspect: Aspect & SmartInitializingSingleton & Disposable = {
    pointcut: either(
      annotated(transactional),
      annotated(locked),
      annotated(idempotent),
      annotated(twoPhaseAction),
    ),
    async around(call, proceed) {
      const { target, method, parameters } = call
      const lock = locked.of(target, method)
      const action = twoPhaseAction.of(target, method)
      const key = idempotent.of(target, method)
      const attributes = transactional.of(target, method) ?? {}
      if ((lock ?? action ?? key) !== undefined) checkMayWrite(method, attributes)
      const transact = (work: () => unknown): unknown => inTransaction.around(call, work)
      const act = (): unknown => {
        if (action === undefined) return proceed()
        const global = asGlobal(transactions.current())
        const tokens = global === undefined ? [] : locks.tokensOf(global)
        return actions.call(call, action, { global, tokens }, proceed)
      }
      const work = key === undefined ? act : keys.once(call, key, act)
      if (lock === undefined && attributes.retries === undefined) return await transact(work)
      // A lock and a retry outlast the span of a transaction, so only a span around them makes the call one trace.
      if (lock === undefined)
        return await traced(tracer, 'method', { method }, async () => await transact(work))
      const { propagation, timeoutMs, signal: given } = attributes
      const signal = typeof given === 'function' ? given(...(parameters as never[])) : given
      const joined = propagation === 'requires-new' ? undefined : transactions.current()
      return await traced(tracer, 'method', { method }, () =>
        locks.hold(
          lock,
          { parameters, joined: joined as object, timeoutMs, signal },
          transact,
          work,
        ),
      )
    },
    async afterSingletonsInstantiated(singletons = []) {
      await inTransaction.afterSingletonsInstantiated(singletons)
      const locking = annotatedMethods(locked, singletons)
      const acting = annotatedMethods(twoPhaseAction, singletons)
      const keyed = annotatedMethods(idempotent, singletons)
      for (const { bean, method } of [...locking, ...acting, ...keyed])
        checkMayWrite(method, transactional.of(bean, method) ?? {})
      for (const { value } of locking) checkLockAttributes(value)
      keys.check(keyed)
      actions.register(acting)
    },
    [Symbol.dispose]: () => actions.close(),
  }
  return aspect
}

/** A fence is a write, and so are a key and the record of an action. @throws {InvalidOptionError} */
function checkMayWrite(method: string, { propagation, isReadOnly }: TransactionAttributes): void {
  const mayHaveNone =
    propagation === 'supports' || propagation === 'not-supported' || propagation === 'never'
  if (!mayHaveNone && isReadOnly !== true) return
  const text = `${method} is locked, idempotent or a twoPhaseAction, which needs a transaction that may write. So it cannot be ${mayHaveNone ? propagation : 'read-only'}`
  throw new InvalidOptionError(text)
}
