import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** Why a transaction did not commit, or why the coordinator refused a call. */
export type TxErrorCode =
  /** A participant could not keep its promise, so everything was rolled back. */
  | 'rolled-back'
  /** A saga failed, and its steps are being undone. This takes longer than the caller waits. */
  | 'rolling-back'
  /** The transaction took longer than it may. Everything was rolled back. */
  | 'timed-out'
  /**
   * Nobody can tell at the moment whether the transaction committed. Recovery brings all its
   * participants to the same end.
   */
  | 'outcome-unknown'
  /** A try came after the end of its part, and reserved nothing. */
  | 'suspended'
  /** Another transaction has changed the row, and has not ended. Run the transaction again. */
  | 'row-locked'
  /**
   * Somebody changed a row without its global lock, so the transaction cannot be undone. The row keeps
   * its values until a person decides.
   */
  | 'dirty-write'
  /** What the program did, or wants to do, could not be undone. */
  | 'cannot-undo'
  /** The session belongs to a transaction that has ended. */
  | 'transaction-over'
  /** Another process has taken over the name of this coordinator. */
  | 'taken-over'
  /** The decision log failed. No transaction can commit before the coordinator is opened again. */
  | 'log-failed'
  /** Too many transactions wait for a participant that does not answer. */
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

/** An error of a coordinator. `code` says why, and the text says how to go on. */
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
