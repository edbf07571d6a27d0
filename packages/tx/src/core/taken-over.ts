import { TxError } from './tx-error.ts'

/**
 * The error of a life that cannot save a decision any more.
 *
 * If the answer to an earlier attempt was lost, the next life may have read the decision and may carry it
 * out. Then the transaction must not be rolled back, so nobody may hear that it is not in the log.
 */
export function takenOver(name: string, mayBeSaved: boolean): TxError {
  const text = `another process has taken over the name '${name}'`
  return mayBeSaved
    ? new TxError('outcome-unknown', `${text}, and may know the decision`)
    : new TxError('taken-over', `${text}, so everything was rolled back`)
}
