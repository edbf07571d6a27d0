import { type ErrorKind, LockstepError, messageOf } from '@lockstep/process/async'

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
  /** The log failed. A coordinator goes on once the log's server is back. After a disk has failed, restart it. */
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

interface TxErrorDetails {
  readonly cause?: unknown
  readonly transaction?: string | undefined
  /** Default: derived from the code. */
  readonly kind?: ErrorKind | undefined
}

/**
 * An error of a coordinator. `code` says why, and the message says what to do. The `kind` of a `rolled-back` is that
 * of its cause, such as `unavailable` for a participant that is down, and `conflict` for one that votes no.
 */
export class TxError extends LockstepError<TxErrorCode> {
  override readonly name = 'TxError'
  /** The id of the transaction or the saga that failed, which the message names too. Empty if none had begun. */
  readonly transaction: string

  constructor(
    code: TxErrorCode,
    text: string,
    { cause, transaction = '', kind = kinds[code] }: TxErrorDetails = {},
  ) {
    const maybeApplied = leavesChanges.includes(code)
    super(code, naming(transaction, text), { kind, maybeApplied, cause })
    this.transaction = transaction
  }
}

function naming(transaction: string, text: string): string {
  return text.includes(transaction) ? text : `${transaction}: ${text}`
}

/**
 * Gives the transaction's id to an error that a resource has thrown in it. The error keeps its identity, because
 * the work may hold it too. Every caller of an engine that has stopped gets the same error, which stays as it is.
 */
export function inTransaction(transaction: string, error: unknown): unknown {
  const isNameless = error instanceof TxError && error.transaction === ''
  if (!isNameless || error.code === 'closed' || error.code === 'log-failed') return error
  return Object.assign(error, { transaction, message: naming(transaction, error.message) })
}

/** The error of an engine whose disk has failed. After a failed sync, a later one can succeed without the lost data. */
export function brokenStore(log: string, cause: unknown): TxError {
  const why = cause === undefined ? '' : ` (${messageOf(cause)})`
  const text = `a write to ${log} failed${why}, and cannot be retried safely. Repair the disk, and restart the process`
  return new TxError('log-failed', text, { cause })
}

/** The error for a call that comes after the end of a transaction, a branch or a saga. */
export function transactionOver(name: string): TxError {
  const [transaction] = /^lockstep(?:\/[^/]+){3}/.exec(name) ?? []
  return new TxError('transaction-over', `${name} has ended already`, { transaction })
}
