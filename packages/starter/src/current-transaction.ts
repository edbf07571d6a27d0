import { transactionVariables } from '@lockstep/process/internal'
import type { Mode } from '@lockstep/tx'

/** A global transaction, as the work of a coordinator or of a service finds it. */
export interface CurrentGlobal {
  readonly id: string
  readonly mode: Mode
  on(resource: string): Promise<unknown>
}

/** The global transaction behind the local transaction of each running try. */
export const triesTransactions: WeakMap<object, CurrentGlobal> = new WeakMap()

/** `undefined` for a local transaction, also for that of an action. */
export function asGlobal(transaction: unknown): CurrentGlobal | undefined {
  return 'mode' in Object(transaction) ? (transaction as CurrentGlobal) : undefined
}

/** The id of the caller's global transaction, for its log lines, like Seata's `RootContext.getXID()`. */
export function currentTransactionId(): string | undefined {
  const ambient = transactionVariables()?.global.getStore()
  return ambient && (asGlobal(ambient) ?? triesTransactions.get(ambient))?.id
}
