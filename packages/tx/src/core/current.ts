/** Lets code that is not handed the transaction, such as the ORM pool, find it after any `await`. */
import { type AmbientTransaction, transactionVariables } from '@lockstep/process/internal'
import { TxError } from './tx-error.ts'

export interface CurrentTransaction extends AmbientTransaction {
  /** The coordinator that has begun it, if that is in this process. */
  readonly coordinator?: object | undefined
  on(resource: never): Promise<unknown>
  /** Call this only after `on` has succeeded. */
  driverOf?(resource: string): object | undefined
}

/** The reasons for which a transaction must not commit. */
export class Vetoes {
  readonly #active = new Set<{ readonly reason: string }>()

  /** Returns a function that withdraws the veto. */
  add(reason: string): () => void {
    const veto = { reason }
    this.#active.add(veto)
    return () => void this.#active.delete(veto)
  }

  /** @throws {TxError} `rolled-back`. */
  throwIfAny(): void {
    for (const { reason } of this.#active)
      throw new TxError('rolled-back', `${reason}, so everything was rolled back`)
  }
}

/** The current transaction, if async context tracking is on. */
export function currentTransaction(): CurrentTransaction | undefined {
  return transactionVariables()?.global.getStore() as CurrentTransaction | undefined
}

/**
 * Runs work in a transaction, or in none. A query builder that the work returns is awaited here: it runs
 * only then, and outside it would commit by itself.
 */
export function asCurrent<Value>(
  transaction: CurrentTransaction | undefined,
  work: () => Promise<Value>,
): Promise<Value> {
  const current = transactionVariables()?.global
  return current === undefined ? work() : current.run(transaction, async () => await work())
}

/**
 * Runs the work of a local transaction, and keeps an ORM from sending its statements to the global
 * transaction around it. A global rollback would undo them, and leave the fence or the message that belongs
 * to them.
 */
export function blockingGlobalAccess<Result>(
  owner: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const outer = currentTransaction()
  if (outer === undefined) return work()
  const text = `the work of ${owner} commits by itself, apart from ${outer.id}. Use inSession()`
  const barred = {
    id: outer.id,
    get isOpen() {
      return outer.isOpen
    },
    veto: (reason: string) => outer.veto(reason),
    on: () => Promise.reject(new TxError('invalid-option', text)),
  }
  return asCurrent(barred, work)
}
