/** How `Transactions` and the global transactions of `@lockstep/tx` agree on which transaction some code is in. */
import { type AmbientTransaction, transactionVariables } from '@lockstep/process/internal'
import { Unit } from './unit.ts'

/** What Lockstep's own managers have besides the members of `TransactionManager`. */
export interface GlobalAware<T> {
  /** For global transactions: whether work joins one that other code has begun. */
  joinsGlobal?(found: AmbientTransaction): boolean
  /** For local transactions: the global one of which a transaction is a part. */
  globalOf?(transaction: T): AmbientTransaction | undefined
  /** For local transactions: whether the code that asks has left a transaction by entering or leaving a global one. */
  isSuspended?(transaction: T): boolean
}

/** The global transaction of the code that asks, also after its end. */
export function ambientTransaction(): AmbientTransaction | undefined {
  return transactionVariables()?.global.getStore()
}

/** Whether work that has outlived a transaction is free to commit alone. */
export function hasCommitted({ isOpen, isRolledBack, isCallers }: AmbientTransaction): boolean {
  return !isOpen && isRolledBack !== true && isCallers !== true
}

/** The units of global transactions, whichever `Transactions` has made them. */
export const globalUnits: WeakMap<object, Unit<unknown>> = new WeakMap()

/** The unit that work in a global transaction joins. `undefined` after the commit. */
export function unitOf(transaction: AmbientTransaction): Unit<unknown> | undefined {
  const unit = globalUnits.get(transaction)
  if (unit === undefined) return hasCommitted(transaction) ? undefined : Unit.found(transaction)
  return unit.state === 'kept' && !unit.isForeign ? undefined : unit
}
