import { warnOnce } from '@lockstep/process/internal'
import { currentTransaction } from '../core/current.ts'

const tries = new WeakSet<object>()

/** Says that the current `inSession` is the local transaction of a try. */
export function markAsTry(): void {
  tries.add(Object(currentTransaction()))
}

/** A try commits before the decision, and no compensation can take a published message back. */
export function warnIfUndecided(): void {
  const transaction: { readonly mode?: string } = Object(currentTransaction())
  if (!tries.has(transaction) && transaction.mode !== 'tcc' && transaction.mode !== 'saga') return
  warnOnce(
    "a message that sendBy stores in a TCC or saga action is published even after a rollback. Use outbox.resource(), or the starter's Messages",
  )
}
