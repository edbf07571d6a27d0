import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/**
 * The reasons for which a transaction is refused or has ended otherwise than expected.
 *
 * - `no-transaction`: the work needs a transaction, and runs in none.
 * - `unwanted-transaction`: the work must not run in a transaction.
 * - `rolled-back`: another part of the work has failed before. `cause` is its error.
 * - `no-savepoints`: the manager has no savepoints, which nested work needs.
 */
export type TransactionErrorCode =
  | 'no-transaction'
  | 'unwanted-transaction'
  | 'rolled-back'
  | 'no-savepoints'

const kinds: Readonly<Record<TransactionErrorCode, ErrorKind>> = {
  'no-transaction': 'invalid',
  'unwanted-transaction': 'invalid',
  'rolled-back': 'conflict',
  'no-savepoints': 'invalid',
}

/** A transaction cannot begin here, or was rolled back although its work has succeeded. */
export class TransactionError extends LockstepError<TransactionErrorCode> {
  override readonly name = 'TransactionError'

  constructor(code: TransactionErrorCode, message: string, options?: ErrorOptions) {
    super(code, message, { kind: kinds[code], cause: options?.cause })
  }
}
