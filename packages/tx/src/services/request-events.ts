import { transactionVariables } from '@lockstep/process/internal'
import type { CurrentTransaction } from '../core/current.ts'

type Emit = (...event: readonly unknown[]) => unknown

/**
 * Lets the listeners of a Node request run in a transaction while that is open. They would run in the context of the
 * socket, so the statements that follow a body parser's 'end' would commit alone.
 */
export function emitIn(transaction: CurrentTransaction, request: object): void {
  const current = transactionVariables()?.global
  const { emit } = request as { readonly emit?: Emit }
  if (current === undefined || emit === undefined) return
  const emitting: Emit = (...event) =>
    transaction.isOpen
      ? current.run(transaction, () => emit.apply(request, [...event]))
      : emit.apply(request, [...event])
  Reflect.set(request, 'emit', emitting)
}
