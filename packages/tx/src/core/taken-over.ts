import { TxError } from './tx-error.ts'

/**
 * The error of an incarnation that cannot save a decision any more.
 *
 * If the response to an earlier attempt was lost, the next incarnation may have read the decision and may
 * execute it. Then the transaction must not be rolled back, so the error must not claim that the decision is
 * unsaved.
 */
export function takenOver(name: string, mayBeSaved: boolean): TxError {
  const text = `another process has taken over the name '${name}'`
  return mayBeSaved
    ? new TxError('outcome-unknown', `${text}, and may know the decision`)
    : new TxError('taken-over', `${text}, so everything was rolled back`)
}

/** Whether a log has refused a save, because another incarnation has begun. */
export function isTakenOver(error: unknown): error is TxError {
  return error instanceof TxError && error.code === 'taken-over'
}
