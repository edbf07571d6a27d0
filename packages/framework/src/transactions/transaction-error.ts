import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/**
 * The codes of `TransactionError`.
 *
 * - `no-transaction`: the work needs a transaction, and runs in none.
 * - `unwanted-transaction`: the work must not run in a transaction.
 * - `rolled-back`: a participant has failed before. `cause` is its error.
 * - `no-savepoints`: the manager has no savepoints, which nested work needs.
 * - `no-isolation`: the manager, or the transaction that the work joins, does not have this isolation level.
 * - `no-mode`: the transaction that the work joins does not have this mode.
 * - `timed-out`: the work has outlasted its `timeoutMs`, and was rolled back.
 * - `after-commit-failed`: the transaction has committed, but a hook has thrown. `cause` is its error.
 */
export type TransactionErrorCode =
  | 'no-transaction'
  | 'unwanted-transaction'
  | 'rolled-back'
  | 'no-savepoints'
  | 'no-isolation'
  | 'no-mode'
  | 'timed-out'
  | 'after-commit-failed'

const kinds: Readonly<Record<TransactionErrorCode, ErrorKind>> = {
  'no-transaction': 'invalid',
  'unwanted-transaction': 'invalid',
  'rolled-back': 'conflict',
  'no-savepoints': 'invalid',
  'no-isolation': 'invalid',
  'no-mode': 'invalid',
  'timed-out': 'timeout',
  'after-commit-failed': 'unavailable',
}

/** A transaction cannot begin here, or was rolled back although its work has succeeded. */
export class TransactionError extends LockstepError<TransactionErrorCode> {
  override readonly name = 'TransactionError'

  constructor(code: TransactionErrorCode, message: string, options?: ErrorOptions) {
    const cause = options?.cause
    super(code, message, {
      // A participant whose database was down has not caused a conflict.
      kind: code === 'rolled-back' && cause instanceof LockstepError ? cause.kind : kinds[code],
      maybeApplied: code === 'after-commit-failed',
      cause,
    })
  }
}
