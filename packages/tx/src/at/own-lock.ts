import { transactionOf } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { isRowLocked } from '../local/lock-wait.ts'

/** Adds to a `row-locked` that its holder is another branch of the same transaction. Other errors stay as they are. */
export function explainOwnLock(error: unknown, branch: string): unknown {
  if (!(error instanceof Error) || !isRowLocked(error)) return error
  if (!error.message.includes(` ${transactionOf(branch)}/`)) return error
  const text = `${error.message}. That branch belongs to this very transaction, so no wait can help: change the row in one branch only`
  return new TxError('row-locked', text, { cause: error.cause })
}
