import { TxError } from '../core/tx-error.ts'

/** An AT branch commits before the decision, so a relay would publish its message even before a rollback. */
export function outboxRefusal(): TxError {
  const text = 'a published message cannot be undone. In AT mode, send it by outbox.resource()'
  return new TxError('cannot-undo', text)
}
