import { endsWithin, Semaphore } from '@lockstep/process/async'
import { type AmbientTransaction, transactionVariables } from '@lockstep/process/internal'
import { type Creation, runningCreation } from '../ioc/creation.ts'
import type { Isolation } from './isolation.ts'
import { TransactionError } from './transaction-error.ts'

/** How long a transaction waits at its end for joined work that nobody has awaited. */
const unfinishedMsMax = 30_000

type UnitState = 'open' | 'kept' | 'undone'

/** A transaction, or a nested part of it that can be undone alone. */
export class Unit<T> {
  readonly transaction: T
  readonly isolation: Isolation | undefined
  /** The unit around a nested one. */
  readonly outer: Unit<T> | undefined
  /** The errors of the parts that have failed. Any value can be thrown. */
  readonly failures: unknown[] = []
  readonly afterCommit: (() => unknown)[] = []
  /** A savepoint undoes everything after it, so nested parts run one at a time. */
  readonly nesting: Semaphore = new Semaphore()
  /** How often the unit's own work has asked for the transaction. */
  uses = 0
  /** Whether somebody else decides the end. */
  isForeign: boolean
  #state: UnitState = 'open'
  /** A global transaction that was begun without the framework. It cannot wait for parts, but they can veto it. */
  #found: AmbientTransaction | undefined
  readonly #parts = new Set<Promise<unknown>>()
  readonly #begunIn: Creation | undefined = runningCreation.getStore()
  readonly #scope: object | undefined = transactionVariables()?.scope.getStore()

  constructor(transaction: T, isolation: Isolation | undefined, outer?: Unit<T>) {
    this.transaction = transaction
    this.isolation = isolation
    this.outer = outer
    this.isForeign = outer?.isForeign ?? false
  }

  /** The unit of a global transaction that other code has begun and will end. */
  static found(transaction: AmbientTransaction): Unit<AmbientTransaction> {
    const unit = new Unit(transaction, undefined)
    unit.isForeign = true
    unit.#found = transaction
    return unit
  }

  get state(): UnitState {
    if (this.#found === undefined || this.#found.isOpen) return this.#state
    return this.#found.isRolledBack === true ? 'undone' : 'kept'
  }

  /**
   * Whether the code that asks was only started in this unit, and does not belong to it: the step of a saga, or
   * the timer of a singleton that happened to be created here.
   */
  get isLeftBehind(): boolean {
    if (transactionVariables()?.scope.getStore() !== this.#scope) return true
    const creation = runningCreation.getStore()
    if (creation === undefined || creation === this.#begunIn) return false
    const { holder } = creation
    return holder?.definition.scope === 'singleton' && !holder.isMaking
  }

  /** Makes the unit rollback-only. */
  fail(error: unknown): void {
    this.failures.push(error)
    this.#found?.veto('a transactional method has failed')
  }

  /** Lets the unit's end wait for a part, even if its caller does not. */
  async including<R>(part: Promise<R>): Promise<R> {
    this.#parts.add(part)
    const withdrawVeto = this.#found?.veto('the work ended before a transactional method')
    try {
      return await part
    } finally {
      this.#parts.delete(part)
      withdrawVeto?.()
    }
  }

  /** Decides the end. A unit that has not failed first waits for its parts, so that none commits halfway. */
  async end(): Promise<'kept' | 'undone'> {
    const isWaiting = (): boolean => this.failures.length === 0 && this.#parts.size > 0
    const drain = async (): Promise<void> => {
      while (isWaiting()) await Promise.allSettled(this.#parts)
    }
    if (isWaiting()) await endsWithin(drain(), { timeoutMs: unfinishedMsMax })
    if (isWaiting()) {
      const message =
        'work that joined the transaction did not end with it; await that work, or let it be requires-new'
      this.fail(new TransactionError('rolled-back', message))
    }
    this.#state = this.failures.length === 0 ? 'kept' : 'undone'
    return this.#state
  }
}
