import { endsWithin, Semaphore } from '@lockstep/process/async'
import { type AmbientTransaction, transactionVariables } from '@lockstep/process/internal'
import { type Creation, runningCreation } from '../ioc/creation.ts'
import type { Isolation } from './isolation.ts'
import { TransactionError } from './transaction-error.ts'

/** How long a transaction waits at its end for joined work that nobody has awaited. */
const participantWaitMsMax = 30_000

/** A nested or foreign unit counts as `committed` once its own work has succeeded. */
type UnitState = 'open' | 'committed' | 'rolled-back'

/** A unit of work: a transaction, or a nested one with a savepoint. */
export class Unit<T> {
  readonly transaction: T
  readonly isolation: Isolation | undefined
  /** The unit around a nested one. */
  readonly outer: Unit<T> | undefined
  /** The errors of failed participants. Any value can be thrown. */
  readonly failures: unknown[] = []
  readonly afterCommit: (() => unknown)[] = []
  readonly afterCompletion: (() => unknown)[] = []
  /** A rollback to a savepoint undoes everything after it, so nested units run one at a time. */
  readonly nestingMutex: Semaphore = new Semaphore()
  /** How many times the unit's own work has accessed the transaction. */
  accessCount = 0
  /** Whether other code commits or rolls back the transaction. */
  isForeign: boolean
  #state: UnitState = 'open'
  /** A global transaction begun outside the framework. It cannot wait for participants, but they can veto it. */
  #external: AmbientTransaction | undefined
  readonly #participants = new Set<Promise<unknown>>()
  readonly #begunIn: Creation | undefined = runningCreation.getStore()
  readonly #scope: object | undefined = transactionVariables()?.scope.getStore()

  constructor(transaction: T, isolation: Isolation | undefined, outer?: Unit<T>) {
    this.transaction = transaction
    this.isolation = isolation
    this.outer = outer
    this.isForeign = outer?.isForeign ?? false
  }

  /** The unit of a global transaction that other code has begun and will end. */
  static external(transaction: AmbientTransaction): Unit<AmbientTransaction> {
    const unit = new Unit(transaction, undefined)
    unit.isForeign = true
    unit.#external = transaction
    return unit
  }

  get state(): UnitState {
    if (this.#external === undefined || this.#external.isOpen) return this.#state
    return this.#external.isRolledBack === true ? 'rolled-back' : 'committed'
  }

  /**
   * Whether the calling code merely inherited this unit's async context and does not belong to it, like a
   * saga step or the timer of a singleton that happened to be created here.
   */
  get isDetached(): boolean {
    if (transactionVariables()?.scope.getStore() !== this.#scope) return true
    const creation = runningCreation.getStore()
    if (creation === undefined || creation === this.#begunIn) return false
    const { holder } = creation
    return holder?.definition.scope === 'singleton' && !holder.isInProgress
  }

  /** Makes the unit rollback-only. */
  fail(error: unknown): void {
    this.failures.push(error)
    this.#external?.veto('a transactional method has failed')
  }

  /** Makes the unit wait for participating work at its end, even if no caller awaits it. */
  async track<R>(participant: Promise<R>): Promise<R> {
    this.#participants.add(participant)
    const withdrawVeto = this.#external?.veto('the work ended before a transactional method')
    try {
      return await participant
    } finally {
      this.#participants.delete(participant)
      withdrawVeto?.()
    }
  }

  /** Decides the outcome. A unit that has not failed first waits for its participants, so that none commits halfway. */
  async end(): Promise<'committed' | 'rolled-back'> {
    const isWaiting = (): boolean => this.failures.length === 0 && this.#participants.size > 0
    const drain = async (): Promise<void> => {
      while (isWaiting()) await Promise.allSettled(this.#participants)
    }
    if (isWaiting()) await endsWithin(drain(), { timeoutMs: participantWaitMsMax })
    if (isWaiting()) {
      const message =
        'work that joined the transaction did not end with it; await that work, or let it be requires-new'
      this.fail(new TransactionError('rolled-back', message))
    }
    this.#state = this.failures.length === 0 ? 'committed' : 'rolled-back'
    return this.#state
  }
}
