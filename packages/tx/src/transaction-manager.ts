import { Cancellation, type Signal } from '@lockstep/process'
import { captureContext, warnOfMisspelling } from '@lockstep/process/internal'
import type { Coordinator } from './core/coordinator.ts'
import { asCurrent, type CurrentTransaction } from './core/current.ts'
import { runOptionRules, type RunOptions } from './core/coordinator-options.ts'
import type { GlobalTransaction } from './core/global-transaction.ts'
import { checkTxOptions } from './core/options.ts'
import type { Mode, Resources } from './core/resource.ts'
import { timeoutRule } from './core/timeout.ts'
import { transactionOver, TxError } from './core/tx-error.ts'

/** Ends the work of a transaction. Returns what `Coordinator.run` returns. */
type End = (commits: boolean, cause?: unknown) => Promise<unknown>

/**
 * A coordinator as the `TransactionManager` of `@lockstep/framework/transactions`.
 *
 * A transactional method then changes several databases, or none. There are no savepoints, so `nested`
 * work is refused. A write in read-only work causes a warning, unless the options have `enforcesReadOnly`.
 */
export class GlobalTransactionManager<All extends Resources, In extends Mode = 'xa'> {
  readonly #coordinator: Coordinator<All>
  readonly #options: RunOptions<In>
  readonly #ends = new WeakMap<GlobalTransaction<All, In>, End>()
  readonly #contexts = new WeakMap<object, ReturnType<typeof captureContext>>()

  /** The options are the defaults of every transaction. The signal holds beside a method's own. */
  constructor(coordinator: Coordinator<All>, options: RunOptions<In> = {}) {
    checkTxOptions<RunOptions>(options, { ...runOptionRules, timeoutMs: timeoutRule })
    this.#coordinator = coordinator
    this.#options = options
  }

  /** Begins a transaction. Its time limit runs from now on. @throws {TxError} */
  begin(own: RunOptions = {}): Promise<GlobalTransaction<All, In>> {
    warnOfMisspelling(own, ['timeoutMs', 'mode', 'signal', 'isReadOnly'])
    const signals = [this.#options.signal, own.signal].flatMap((signal) => signal ?? [])
    const either = signals.length === 2 ? eitherOf(signals) : undefined
    const isReadOnly = own.isReadOnly === true || this.#options.isReadOnly === true
    const options = {
      ...this.#options,
      ...own,
      isReadOnly,
      ...(either && { signal: either.signal }),
    }
    return new Promise((resolve, reject) => {
      // For the coordinator, the work lasts until `commit` or `rollback` is called.
      const work = async (transaction: GlobalTransaction<All, In>): Promise<void> => {
        this.#contexts.set(transaction, captureContext())
        const [commits, cause] = await new Promise<Parameters<End>>((decide) => {
          this.#ends.set(transaction, (...decision) => {
            decide(decision)
            return running
          })
          resolve(transaction)
        })
        if (!commits)
          throw (
            cause ?? new TxError('rolled-back', `the application has rolled back ${transaction.id}`)
          )
      }
      const running = this.#coordinator.run(work, options as RunOptions<In>)
      void running.catch(reject).then(() => either?.clear())
    })
  }

  /** The mode of a transaction. The local transaction of an action has none. */
  modeOf(transaction: GlobalTransaction<All, In>): Mode | undefined {
    return modeOf(transaction)
  }

  /** The signal that a transaction's timeout aborts, and so does the signal of its `begin`. */
  signalOf(transaction: GlobalTransaction<All, In>): Signal {
    return transaction.signal
  }

  /** Commits in all resources, or in none. @throws {TxError} as `Coordinator.run` does. */
  async commit(transaction: GlobalTransaction<All, In>): Promise<void> {
    await this.#takeEnd(transaction)(true)
  }

  /** Rolls back all changes. The observer gets the `cause`. @throws {TxError} `transaction-over` after `commit` or `rollback`. */
  async rollback(transaction: GlobalTransaction<All, In>, cause?: unknown): Promise<void> {
    await this.#takeEnd(transaction)(false, cause).catch(() => undefined)
  }

  /** Lets the pools of `@lockstep/tx/orm` follow the framework's current transaction. */
  around<Value>(
    transaction: GlobalTransaction<All, In> | undefined,
    work: () => Promise<Value>,
  ): Promise<Value> {
    return asCurrent(transaction as CurrentTransaction | undefined, work)
  }

  /** Continues in the async context that the coordinator gives its work, where the transaction's span is active. @internal */
  inContextOf<Value>(transaction: GlobalTransaction<All, In>, work: () => Value): Value {
    const enter = this.#contexts.get(transaction)
    this.#contexts.delete(transaction)
    return enter === undefined ? work() : enter(work)
  }

  /** Whether transactional methods join a transaction that they find, such as that of `coordinator.run`. @internal */
  joinsGlobal(found: object): boolean {
    const { coordinator = this.#coordinator } = found as CurrentTransaction
    return coordinator === this.#coordinator
  }

  #takeEnd(transaction: GlobalTransaction<All, In>): End {
    const end = this.#ends.get(transaction)
    if (end === undefined) throw transactionOver(transaction.id)
    this.#ends.delete(transaction)
    return end
  }
}

/** The `TransactionManager` of a service that has no coordinator. It works only in the transactions of callers. */
export class JoiningTransactionManager<All extends Resources, In extends Mode = 'xa'> {
  /** @throws {TxError} `invalid-option`. */
  begin(): Promise<GlobalTransaction<All, In>> {
    const text =
      "this work needs a caller's transaction. To begin one here, use a GlobalTransactionManager"
    return Promise.reject(new TxError('invalid-option', text))
  }

  /** The mode that the caller has chosen. */
  modeOf(transaction: GlobalTransaction<All, In>): Mode | undefined {
    return modeOf(transaction)
  }

  /** Transactional methods join every transaction that they find. @internal */
  joinsGlobal(): boolean {
    return true
  }

  /** Is never called, because no transaction begins here. */
  commit(): Promise<void> {
    return Promise.resolve()
  }

  /** Is never called, because no transaction begins here. */
  rollback(): Promise<void> {
    return Promise.resolve()
  }

  /** Lets the pools of `@lockstep/tx/orm` follow the framework's current transaction. */
  around<Value>(
    transaction: GlobalTransaction<All, In> | undefined,
    work: () => Promise<Value>,
  ): Promise<Value> {
    return asCurrent(transaction as CurrentTransaction | undefined, work)
  }
}

function modeOf(transaction: object): Mode | undefined {
  return (transaction as { readonly mode?: Mode }).mode
}

/** A signal that is aborted with the first of some others, until it is cleared. */
function eitherOf(signals: readonly Signal[]): { readonly signal: Signal; clear(): void } {
  const either = new Cancellation()
  const follow = (): void => {
    for (const signal of signals) if (signal.aborted) either.cancel(signal.reason)
  }
  for (const signal of signals) signal.addEventListener('abort', follow)
  follow()
  const clear = (): void => {
    for (const signal of signals) signal.removeEventListener('abort', follow)
  }
  return { signal: either, clear }
}
