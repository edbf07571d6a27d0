import type { Milliseconds } from '@lockstep/process'
import { withDeadline } from '@lockstep/process/async'
import { TxError } from '../core/tx-error.ts'

export const queryTimeoutMs: Milliseconds = 60_000

/**
 * Waits for a statement that no transaction's timeout covers. A connection that has gone silent would
 * otherwise stop a commit, recovery and `close` forever.
 *
 * @throws {TxError} `outcome-unknown`.
 */
export function withQueryTimeout<Result>(
  request: Promise<Result>,
  timeoutMs: Milliseconds = queryTimeoutMs,
): Promise<Result> {
  const late = (): TxError =>
    new TxError('outcome-unknown', `the database did not answer within ${timeoutMs} ms`)
  return withDeadline(request, { timeoutMs, late, background: true })
}
