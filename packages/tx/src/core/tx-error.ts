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

/** An error of a coordinator. `code` says why, and the text says how to go on. */
export class TxError extends Error {
  override readonly name = 'TxError'
  readonly code: TxErrorCode
  /** The name of the saga that failed. Empty for other errors. */
  readonly transaction: string

  constructor(
    code: TxErrorCode,
    text: string,
    options: { readonly cause?: unknown; readonly transaction?: string } = {},
  ) {
    super(text, options)
    this.code = code
    this.transaction = options.transaction ?? ''
  }
}

/** The text of anything that was thrown. */
export function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
