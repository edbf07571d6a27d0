import { TxError } from '../core/tx-error.ts'

/**
 * An AT branch commits before the decision, so a relay would publish its message even before a rollback.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function refuseOutbox(sql: string): void {
  if (!sql.startsWith('insert into lockstep_outbox ')) return
  const text = 'a published message cannot be undone. In AT mode, send it by outbox.resource()'
  throw new TxError('cannot-undo', text)
}
