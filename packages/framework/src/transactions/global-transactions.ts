/** Keeps `Transactions` and the global transactions of `@lockstep/tx` in agreement on the current transaction. */
import { type AmbientTransaction, transactionVariables } from '@lockstep/process/internal'
import { Unit } from './unit.ts'

/** The members that Lockstep's own managers add to `TransactionManager`. */
export interface GlobalAware<T> {
  /** For global transactions: whether work joins one that other code has begun. */
  joinsGlobal?(ambient: AmbientTransaction): boolean
  /** For global transactions: continues after `begin` in the transaction's own async context, which has its span. */
  inContextOf?<R>(transaction: T, work: () => R): R
  /** For local transactions: the enclosing global transaction. */
  globalOf?(transaction: T): AmbientTransaction | undefined
  /** For local transactions: whether the calling code has left a transaction by entering or leaving a global one. */
  isSuspended?(transaction: T): boolean
}

/** The global transaction of the calling code, also after its end. */
export function ambientTransaction(): AmbientTransaction | undefined {
  return transactionVariables()?.global.getStore()
}

/** Whether work that has outlived a transaction is free to commit alone. */
export function hasCommitted({ isOpen, isRolledBack, isJoined }: AmbientTransaction): boolean {
  return !isOpen && isRolledBack !== true && isJoined !== true
}

/** The unit of each global transaction, shared by all instances of `Transactions`. */
export const globalUnits: WeakMap<object, Unit<unknown>> = new WeakMap()

/** The unit that work in a global transaction joins. `undefined` after the commit. */
export function unitOf(transaction: AmbientTransaction): Unit<unknown> | undefined {
  const unit = globalUnits.get(transaction)
  if (unit === undefined) return hasCommitted(transaction) ? undefined : Unit.external(transaction)
  return unit.state === 'committed' && !unit.isForeign ? undefined : unit
}
