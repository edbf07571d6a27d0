import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** Why a transaction did not commit, or why the coordinator refused a call. */
export type TxErrorCode =
  /** A participant could not prepare or commit, so everything was rolled back. */
  | 'rolled-back'
  /** A saga failed, and its steps are being compensated. This takes longer than the caller waits. */
  | 'rolling-back'
  /** The transaction timed out. Everything was rolled back. */
  | 'timed-out'
  /** It is not yet known whether the transaction committed. Recovery gives all participants the same outcome. */
  | 'outcome-unknown'
  /** A try arrived after its branch had ended (suspension), and reserved nothing. */
  | 'suspended'
  /** Another transaction has changed the row, and has not ended. Run the transaction again. */
  | 'row-locked'
  /**
   * Another writer changed a row without its global lock, so the transaction cannot be undone. The row keeps
   * its values until an operator decides.
   */
  | 'dirty-write'
  /** The application's change cannot be undone. */
  | 'cannot-undo'
  /** The session belongs to a transaction that has ended. */
  | 'transaction-over'
  /** Another process has taken over the name of this coordinator. */
  | 'taken-over'
  /** The decision log failed. No transaction can commit before the coordinator is opened again. */
  | 'log-failed'
  /** Too many transactions or sagas are unfinished, or they wait for each other's connections. */
  | 'overloaded'
  /** The coordinator is closed. */
  | 'closed'
  /** The coordinator has no such transaction. */
  | 'no-such-transaction'
  /** An option, a name or an argument is not valid. */
  | 'invalid-option'
  /** The decision log holds something that this version cannot read. */
  | 'log-unreadable'

const kinds: Readonly<Record<TxErrorCode, ErrorKind>> = {
  'rolled-back': 'conflict',
  'rolling-back': 'timeout',
  'timed-out': 'timeout',
  'outcome-unknown': 'unavailable',
  suspended: 'closed',
  'row-locked': 'conflict',
  'dirty-write': 'corrupt',
  'cannot-undo': 'invalid',
  'transaction-over': 'closed',
  'taken-over': 'lost',
  'log-failed': 'unavailable',
  overloaded: 'exhausted',
  closed: 'closed',
  'no-such-transaction': 'not-found',
  'invalid-option': 'invalid',
  'log-unreadable': 'corrupt',
}

/** After these errors, changes of the transaction may be in the databases. */
const leavesChanges: readonly TxErrorCode[] = ['outcome-unknown', 'rolling-back', 'dirty-write']

/** An error of a coordinator. `code` says why, and the message says what to do. */
export class TxError extends LockstepError<TxErrorCode> {
  override readonly name = 'TxError'
  /** The name of the saga that failed. Empty for other errors. */
  readonly transaction: string

  constructor(
    code: TxErrorCode,
    text: string,
    { cause, transaction = '' }: { readonly cause?: unknown; readonly transaction?: string } = {},
  ) {
    super(code, text, { kind: kinds[code], maybeApplied: leavesChanges.includes(code), cause })
    this.transaction = transaction
  }
}

/** The error for a call that comes after the end of a transaction, a branch or a saga. */
export function transactionOver(name: string): TxError {
  return new TxError('transaction-over', `${name} has ended already`)
}
