/** Lets code that is not handed the transaction, such as the pool of an ORM, find it after any `await`. */
import { TxError } from './tx-error.ts'

/** What such code may do with the transaction that it finds. */
export interface CurrentTransaction {
  readonly id: string
  readonly isOpen: boolean
  on(resource: never): Promise<unknown>
  veto(reason: string): () => void
}

/** The reasons for which a transaction must not commit. */
export class Vetoes {
  readonly #standing = new Set<{ readonly reason: string }>()

  /** Returns what withdraws the veto. */
  add(reason: string): () => void {
    const veto = { reason }
    this.#standing.add(veto)
    return () => void this.#standing.delete(veto)
  }

  /** @throws {TxError} `rolled-back`. */
  throwIfAny(): void {
    for (const { reason } of this.#standing)
      throw new TxError('rolled-back', `${reason}, so everything was rolled back`)
  }
}

/** An `AsyncLocalStorage`. */
export interface AsyncVariable<Value> {
  getStore(): Value | undefined
  run<Result>(value: Value | undefined, work: () => Result): Result
}

interface Platform {
  readonly process?: {
    getBuiltinModule?(name: 'node:async_hooks'): {
      readonly AsyncLocalStorage: new <Value>() => AsyncVariable<Value>
    }
  }
}

/** Exists only in programs that need it, because in Node 20 it slows down every promise of the process. */
let current: AsyncVariable<CurrentTransaction> | undefined

/**
 * Returns the variable that holds the transaction of all work that begins from now on.
 *
 * @throws {TxError} `invalid-option` on a platform without `AsyncLocalStorage`.
 */
export function followTransactions(): AsyncVariable<CurrentTransaction> {
  const hooks = (globalThis as Platform).process?.getBuiltinModule?.('node:async_hooks')
  if (hooks === undefined)
    throw new TxError('invalid-option', 'this needs AsyncLocalStorage, which browsers lack')
  return (current ??= new hooks.AsyncLocalStorage())
}

/**
 * Runs work in a transaction, or in none. A query builder that the work returns is awaited here: it runs
 * only then, and outside it would commit by itself.
 */
export function asCurrent<Value>(
  transaction: CurrentTransaction | undefined,
  work: () => Promise<Value>,
): Promise<Value> {
  return current === undefined ? work() : current.run(transaction, async () => await work())
}
