import type { Signal } from '@lockstep/process'
import {
  type AsyncVariable,
  enableTransactionTracking,
  withoutGlobalTransaction,
  transactionVariables,
  warnOnce,
} from '@lockstep/process/internal'
import { requireAsyncVariable } from '../ioc/async-variable.ts'
import { checkAttributes, signalFor, type TransactionAttributes } from './attributes.ts'
import {
  ambientTransaction,
  type GlobalAware,
  globalUnits,
  hasCommitted,
  unitOf,
} from './global-transactions.ts'
import { limited, until } from './limits.ts'
import {
  checkIsolation,
  endedError,
  join,
  participate,
  runCompletionHooks,
  runHooks,
} from './participation.ts'
import { actions, type Propagation } from './propagation.ts'
import { type Attempt, withRetries } from './retries.ts'
import { TransactionError } from './transaction-error.ts'
import type { TransactionManager } from './transaction-manager.ts'
import { Unit } from './unit.ts'

/** Placeholder units for the parts of a remote caller's request that run outside its handler. */
const outsideHandlerUnits = new WeakSet<object>()

/** Runs work in transactions. The work finds its transaction by `current`, also after an `await`. */
export class Transactions<T> {
  readonly #manager: TransactionManager<T> & GlobalAware<T>
  readonly #units: AsyncVariable<Unit<T> | undefined>

  /**
   * `variable` carries the transaction through `await`, and must serve nothing else. By default it is an
   * `AsyncLocalStorage`, which browsers lack.
   */
  constructor(
    manager: TransactionManager<T>,
    variable: {
      getStore(): unknown
      run(value: unknown, work: () => unknown): unknown
    } = requireAsyncVariable(),
  ) {
    enableTransactionTracking()
    this.#manager = manager
    this.#units = variable as AsyncVariable<Unit<T> | undefined>
  }

  /**
   * The current transaction, or undefined.
   *
   * @throws {TransactionError} `rolled-back` if the code belongs to work that was rolled back, and
   * `no-transaction` if it has outlived `runIn`.
   */
  current(): T | undefined {
    const unit = this.#unit()
    if (unit === undefined) return undefined
    if (unit.state !== 'open') throw endedError(unit)
    unit.accessCount++
    return unit.transaction
  }

  /**
   * Runs a hook once the current transaction has committed, outside of it. After a rollback it never runs.
   *
   * @throws {TransactionError} `no-transaction`, `unwanted-transaction` if other code commits, as under
   * `runIn`, or `rolled-back` if the code belongs to work that was rolled back.
   */
  afterCommit(hook: () => unknown): void {
    this.#unitForHooks().afterCommit.push(hook)
  }

  /**
   * Runs a hook once the current transaction has ended, whatever its outcome, for example to release a lock. An
   * error of the hook becomes a warning of the process.
   *
   * @throws {TransactionError} as `afterCommit` does.
   */
  afterCompletion(hook: () => unknown): void {
    let unit: Unit<unknown> = this.#unitForHooks()
    const global = this.#manager.globalOf?.(unit.transaction as T)
    unit = (global && globalUnits.get(global)) ?? unit
    while (unit.outer !== undefined) unit = unit.outer
    unit.afterCompletion.push(hook)
  }

  #unitForHooks(): Unit<T> {
    const unit = this.#unit()
    if (unit === undefined)
      throw new TransactionError(
        'no-transaction',
        'a hook needs a transaction; begin one around it',
      )
    if (unit.state !== 'open') throw endedError(unit)
    const global = this.#manager.globalOf?.(unit.transaction)
    if (unit.isForeign || (global !== undefined && globalUnits.get(global)?.isForeign !== false)) {
      const message =
        'other code commits this transaction, maybe in another process, so no hook could run after it; use an outbox'
      throw new TransactionError('unwanted-transaction', message)
    }
    return unit
  }

  /**
   * Runs work and commits its changes, or rolls them back if the work fails.
   *
   * Work that joins a transaction commits nothing itself. If it fails, the whole transaction becomes
   * rollback-only, even if the error is caught. If a commit fails, its error replaces one of the work.
   *
   * @throws {TransactionError} and the errors of the work and of the manager.
   */
  async run<R>(work: () => R | Promise<R>, attributes: TransactionAttributes = {}): Promise<R> {
    const valid = checkAttributes(attributes)
    const { propagation, mode } = valid
    if (mode !== undefined && this.#manager.modeOf === undefined)
      warnOnce(
        'the attribute mode has no effect: only a global transaction has one, which needs a coordinator',
      )
    // A local transaction is part of the global one, so it cannot be suspended alone.
    const suspends = propagation === 'requires-new' || propagation === 'not-supported'
    return suspends && this.#manager.globalOf !== undefined
      ? withoutGlobalTransaction(() => this.#propagate(work, valid))
      : this.#propagate(work, valid)
  }

  #propagate<R>(work: () => R | Promise<R>, attributes: TransactionAttributes): R | Promise<R> {
    const { propagation = 'required' } = attributes
    const outer = this.#unit()
    const [inside, outside] = actions[propagation]
    if (outer === undefined) {
      if (outside === 'refuse') {
        const message = 'this work needs a transaction; begin one around it, or let it be required'
        throw new TransactionError('no-transaction', message)
      }
      if (outside === 'leave') return this.#runWithoutTransaction(work, propagation)
      if (propagation !== 'requires-new' && attributes.isReadOnly !== true)
        this.#refuseOutsideHandler()
      return this.#begin(work, attributes)
    }
    if (outer.state !== 'open' && inside !== 'begin' && inside !== 'leave') throw endedError(outer)
    if (inside === 'join' || inside === 'nest') {
      checkIsolation(outer, attributes.isolation)
      this.#checkMode(outer, attributes)
    }
    switch (inside) {
      case 'join':
        // Work that only supports a transaction may continue without it.
        if (propagation === 'supports') return join(outer, work, attributes)
        return outer.track(join(outer, work, attributes))
      case 'begin':
        return this.#begin(work, attributes)
      case 'nest':
        return outer.track(outer.nestingMutex.run(() => this.#nest(outer, work, attributes)))
      case 'leave':
        return this.#runInUnit(undefined, work)
      case 'refuse':
        break
    }
    const message = 'this work must not run in a transaction; call it before or after'
    throw new TransactionError('unwanted-transaction', message)
  }

  /**
   * Runs work in a transaction that other code has begun and will end, such as the caller of a service.
   * Rejects if any participant has failed, even if that error was caught.
   *
   * @throws {TransactionError} `rolled-back`, and the errors of the work.
   */
  runIn<R>(transaction: T, work: () => R | Promise<R>): Promise<R> {
    const unit = new Unit(transaction, undefined)
    unit.isForeign = true
    const nothing = (): Promise<void> => Promise.resolve()
    return this.#unitOfWork(unit, work, {}, { commit: nothing, rollback: nothing })
  }

  /** Runs a request that carries a transaction. Outside its handler, no work may begin one implicitly. @internal */
  aroundCallersRequest<R>(work: () => R): R {
    const unit = new Unit(undefined as T, undefined)
    outsideHandlerUnits.add(unit)
    return this.#units.run(unit, work)
  }

  #refuseOutsideHandler(): void {
    const unit = this.#units.getStore()
    if (unit === undefined || !outsideHandlerUnits.has(unit) || unit.isDetached) return
    const message =
      "only the handler runs in the caller's transaction, so this work would commit alone; move it there, or use requires-new"
    throw new TransactionError('no-transaction', message)
  }

  /** Runs work without a transaction, and hides one that has already committed. */
  #runWithoutTransaction<R>(work: () => R | Promise<R>, propagation: Propagation): R | Promise<R> {
    const ambient = this.#manager.joinsGlobal && ambientTransaction()
    const leaves =
      propagation === 'not-supported' || (ambient !== undefined && hasCommitted(ambient))
    return leaves ? this.#runInUnit(undefined, work) : work()
  }

  #runInUnit<R>(unit: Unit<T> | undefined, work: () => R | Promise<R>): R | Promise<R> {
    return this.#units.run(
      unit,
      () => this.#manager.around?.(unit?.transaction, async () => await work()) ?? work(),
    )
  }

  /** The current unit. The caller may have entered or left a global transaction by other means. */
  #unit(): Unit<T> | undefined {
    const manager = this.#manager
    const own = this.#ownUnit()
    if (own !== undefined && manager.isSuspended?.(own.transaction) === true) return undefined
    if (manager.joinsGlobal === undefined || transactionVariables() === undefined) return own
    const ambient = ambientTransaction()
    if (ambient === undefined) return undefined
    if (ambient === own?.transaction || !manager.joinsGlobal(ambient)) return own
    return unitOf(ambient) as Unit<T> | undefined
  }

  /**
   * Work may outlive its unit. If the unit has committed, the work belongs to the one around it, or to none.
   * But a caller's transaction may still roll back then, so work that outlives its vote stays with it, and is
   * refused.
   */
  #ownUnit(): Unit<T> | undefined {
    let unit = this.#units.getStore()
    if (unit === undefined || unit.isDetached || outsideHandlerUnits.has(unit)) return undefined
    while (unit?.state === 'committed' && !(unit.isForeign && unit.outer === undefined))
      unit = unit.outer
    return unit
  }

  #checkMode({ transaction }: Unit<T>, { mode }: TransactionAttributes): void {
    if (this.#manager.modeOf === undefined) return
    const found = mode && this.#manager.modeOf(transaction)
    if (mode === found) return
    const message = `this work needs the mode ${mode}, but would join a transaction ${found === undefined ? 'without one' : `in ${found}`}; give the mode to the outer work, or use requires-new`
    throw new TransactionError('no-mode', message)
  }

  #begin<R>(work: () => R | Promise<R>, attributes: TransactionAttributes): Promise<R> {
    if (attributes.retries === undefined) return this.#attempt(work, attributes)
    return withRetries(attributes, (limits, attempt) => this.#attempt(work, limits, attempt))
  }

  async #attempt<R>(
    work: () => R | Promise<R>,
    attributes: TransactionAttributes,
    attempt?: Attempt,
  ): Promise<R> {
    const manager = this.#manager
    const { isReadOnly = false, isolation, mode, timeoutMs } = attributes
    if (isolation !== undefined && manager.hasIsolation !== true) {
      const message =
        'this manager has no isolation levels; leave the level out, or add them to the manager'
      throw new TransactionError('no-isolation', message)
    }
    const options = {
      isReadOnly,
      ...(isolation && { isolation }),
      ...(mode && { mode }),
      ...(timeoutMs && { timeoutMs }),
    }
    const runIn = (transaction: T, limit: Signal | undefined): Promise<R> => {
      const run = (): Promise<R> => this.#runNew(transaction, work, attributes, limit, attempt)
      return manager.inContextOf?.(transaction, run) ?? run()
    }
    if (manager.signalOf === undefined || (timeoutMs ?? attributes.signal) === undefined) {
      return limited(attributes, async (limit) => runIn(await manager.begin(options), limit))
    }
    const signal = signalFor(attributes)
    const transaction = await manager.begin({ ...options, ...(signal && { signal }) })
    return runIn(transaction, manager.signalOf(transaction))
  }

  async #runNew<R>(
    transaction: T,
    work: () => R | Promise<R>,
    attributes: TransactionAttributes,
    limit: Signal | undefined,
    attempt: Attempt = { isRepeatable: false },
  ): Promise<R> {
    const unit = new Unit(transaction, attributes.isolation)
    const global = this.#manager.globalOf?.(transaction)
    const ended = this.#unitOfWork(unit, until(limit, unit, work), attributes, {
      commit: async () => {
        try {
          await this.#manager.commit(transaction)
        } catch (error) {
          attempt.isRepeatable = global === undefined
          throw error
        }
        if (unit.afterCommit.length === 0) return
        if (global === undefined) await this.#runInUnit(undefined, () => runHooks(unit))
        else globalUnits.get(global)?.afterCommit.push(...unit.afterCommit)
      },
      rollback: async (cause) => {
        await this.#manager.rollback(transaction, cause)
        attempt.isRepeatable = global === undefined
      },
    })
    try {
      return await ended
    } finally {
      if (unit.afterCompletion.length > 0)
        await this.#runInUnit(undefined, () => runCompletionHooks(unit))
    }
  }

  async #nest<R>(
    outer: Unit<T>,
    work: () => R | Promise<R>,
    attributes: TransactionAttributes,
  ): Promise<R> {
    // The transaction may have failed while this nested unit was queued.
    if (outer.state === 'rolled-back') throw endedError(outer)
    const { accessCount } = outer
    const rollback = await this.#manager.savepoint?.(outer.transaction)
    if (rollback === undefined) {
      const message = 'this manager has no savepoints; use requires-new, or add them to the manager'
      throw new TransactionError('no-savepoints', message)
    }
    const rollbackIfExclusive = async (): Promise<void> => {
      if (outer.accessCount === accessCount) return void (await rollback())
      const message =
        'a nested transaction failed while other work used the transaction, whose changes its savepoint would undo too; await the nested transaction first'
      throw new TransactionError('rolled-back', message)
    }
    const unit = new Unit(outer.transaction, outer.isolation, outer)
    const limitedWork = (): R | Promise<R> =>
      limited(attributes, (limit) => until(limit, unit, work)())
    return this.#unitOfWork(unit, limitedWork, attributes, {
      commit: async () => outer.afterCommit.push(...unit.afterCommit),
      // If the rollback to the savepoint fails, the whole transaction must roll back.
      rollback: () => participate(outer, rollbackIfExclusive, {}),
    })
  }

  async #unitOfWork<R>(
    unit: Unit<T>,
    work: () => R | Promise<R>,
    attributes: TransactionAttributes,
    end: {
      readonly commit: () => Promise<unknown>
      readonly rollback: (cause: unknown) => Promise<unknown>
    },
  ): Promise<R> {
    if (this.#manager.joinsGlobal !== undefined) globalUnits.set(Object(unit.transaction), unit)
    let result: R
    try {
      result = await this.#runInUnit(unit, () => participate(unit, work, attributes))
    } catch (error) {
      if ((await unit.end()) === 'committed') await end.commit()
      // The work's error takes precedence over a rollback error.
      else await end.rollback(error).catch(() => undefined)
      throw error
    }
    if ((await unit.end()) === 'committed') {
      await end.commit()
      return result
    }
    await end.rollback(unit.failures[0])
    const message = 'the changes were rolled back, because a participant has failed'
    throw new TransactionError('rolled-back', message, { cause: unit.failures[0] })
  }
}
