// Over 450 lines: the public methods of the engine share its table, its worker and its waiters.
/**
 * Sagas that live in a SQL database, so that they outlive any one process.
 *
 * Each saga is one row, with one owner. The owner writes the progress after each step, and the row refuses
 * the writes of a former owner. Other processes only read the row, or write its inbox. A saga that sleeps or
 * waits has no owner, and costs no memory.
 *
 * After a takeover, the steps in flight are called again with the same keys. The former owner may still be in
 * the middle of them.
 *
 * Left out: replay of code, queues with priorities, and schedules.
 */
import { withCallerReserve, withReserve } from '@lockstep/drivers/internal'
import { type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import { messageOf, option } from '@lockstep/process/async'
import { Wakeup, warnOfMisspelling } from '@lockstep/process/internal'
import { randomId } from '../core/jitter.ts'
import { checkTxOptions } from '../core/options.ts'
import { ownSagaIn, sagaId, type SagaIssuer } from '../core/saga-id.ts'
import { checkCoordinatorName } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import { asRestored } from '../core/typed-values.ts'
import type { Saga } from '../saga/definition.ts'
import { soundSagaRules } from '../saga/rules.ts'
import type { Finished } from '../saga/sagas.ts'
import { type OpenedDatabase, openDatabase } from './embedded.ts'
import { SagaEvents } from '../saga/saga-events.ts'
import { Engines } from './engines.ts'
import {
  type SqlSagasOptions,
  sqlSagasRules,
  type StartOptions,
  type WaitOptions,
} from './options.ts'
import { type Plan, plansOf } from './plan.ts'
import {
  dueImmediately,
  emptyInbox,
  hasEnded,
  type Inbox,
  type Origin,
  type SagaRow,
  storedId,
  storedStates,
} from './row.ts'
import { SagaTable } from './saga-table.ts'
import { isSameJson } from './same-json.ts'
import { Statements } from './statements.ts'
import { type ListOptions, type SagaStatus, statusOf } from './status.ts'
import { storeIdOf } from './store-id.ts'
import { WorkerEvents } from './worker-events.ts'
import { Worker } from './worker.ts'

/** The callers that wait for one saga to end. */
interface Watch {
  readonly wakeup: Wakeup
  waiters: number
  /** Set when the saga has ended in this process. */
  ended?: SagaRow
}

/** The maximum number of compare-and-set attempts for one change. */
const attemptsMax = 100
const dayMs: Milliseconds = 86_400_000

/** Runs sagas from a database that several processes share. It keeps the process alive until `close`. */
export class SqlSagas {
  readonly #issuer: SagaIssuer
  readonly #incarnation: string
  readonly #clock: InterruptibleClock
  readonly #pollMs: Milliseconds
  readonly #plans: ReadonlyMap<string, Plan>
  readonly #table: SagaTable
  readonly #engines: Engines
  readonly #worker: Worker
  readonly #database: OpenedDatabase
  readonly #stalled: (error: unknown) => void
  readonly #watches = new Map<string, Watch>()
  #next = 1
  #closed: Promise<void> | undefined

  /**
   * Creates the tables if they are missing, and begins to claim sagas that have no owner.
   *
   * @throws {TxError} `invalid-option`, and the errors of the database.
   */
  static async open(options: SqlSagasOptions): Promise<SqlSagas> {
    checkTxOptions(options, sqlSagasRules)
    checkCoordinatorName(options.name)
    const plans = plansOf(options.sagas)
    const database = await openDatabase(options.database ?? `${options.name}.sagas.db`)
    try {
      const sql = new Statements(withCallerReserve(database.driver), options.checksServer)
      await sql.create()
      const store = await storeIdOf(sql, options.clock ?? systemClock)
      const sagas = new SqlSagas(options, plans, database, sql, store)
      await sagas.#worker.start()
      return sagas
    } catch (error) {
      database.close()
      throw error
    }
  }

  private constructor(
    options: SqlSagasOptions,
    plans: ReadonlyMap<string, Plan>,
    database: OpenedDatabase,
    sql: Statements,
    store: string,
  ) {
    const { name, clock = systemClock, pollMs = 500, tracer } = options
    const { leaseMs = 10_000, keepMs = 7 * dayMs, runningMax = 1_000 } = options
    const observer = new SagaEvents(options.observer, clock)
    const events = new WorkerEvents(options.observer, observer.report, clock)
    const incarnation = randomId(clock)
    this.#issuer = { kind: 'sql', name, store }
    this.#incarnation = incarnation
    this.#clock = clock
    this.#pollMs = pollMs
    this.#plans = plans
    this.#database = database
    this.#stalled = (error) => events.stalled(error)
    this.#table = new SagaTable(sql, name, incarnation, clock)
    // The steps may use the same pool, and the lease must not wait behind them.
    this.#engines = new Engines(
      new Statements(withReserve(database.driver), options.checksServer),
      name,
    )
    this.#worker = new Worker({
      table: this.#table,
      engines: this.#engines,
      stalled: this.#stalled,
      events,
      onReleased: (row) => this.#onReleased(row),
      incarnation,
      plans,
      clock,
      observer,
      tracer,
      pollMs,
      leaseMs,
      keepMs,
      runningMax,
    })
  }

  /**
   * Starts a saga and waits for its end.
   *
   * @throws {TxError} as `start` and `result` do.
   */
  async run<Input, Results extends object>(
    saga: Saga<Input, Results>,
    input: Input,
    options: StartOptions & WaitOptions = {},
  ): Promise<Finished<Results>> {
    warnOfMisspelling(options, ['signal'])
    const row = this.#newRow(saga, input, options)
    return await this.#watching(row.id, async (watch) => {
      await this.#insert(row)
      return await this.#result<Results>(row.id, watch, options).catch((cause: unknown) => {
        if (!this.#worker.closing.aborted || cause !== this.#worker.closing.reason) throw cause
        const text = `the engine was closed. Another one brings the saga '${row.id}' to its end`
        throw new TxError('outcome-unknown', text, { cause, transaction: row.id })
      })
    })
  }

  /**
   * Resolves with the id once the saga is durable. From then on it runs to completion, even if this process
   * dies.
   *
   * @throws {TxError} `invalid-option` if the id belongs to another saga or input. After `outcome-unknown`,
   * start it again with the same id, which is the error's `transaction`.
   */
  async start<Input>(saga: Saga<Input>, input: Input, options: StartOptions = {}): Promise<string> {
    const row = this.#newRow(saga, input, options)
    await this.#insert(row)
    return row.id
  }

  /**
   * Waits for the end of a saga, whichever process runs it.
   *
   * @throws {TxError} `rolled-back` if it was compensated, `no-such-transaction` or `closed`.
   */
  result<Results = SagaStatus['results']>(
    id: string,
    options: WaitOptions = {},
  ): Promise<Finished<Results>> {
    warnOfMisspelling(options, ['signal'])
    return this.#watching(id, (watch) => this.#result<Results>(id, watch, options))
  }

  /** A saga's status. `undefined` if there is none, or if it ended more than `keepMs` ago. */
  async status(id: string): Promise<SagaStatus | undefined> {
    this.#throwIfClosed()
    const row = await this.#table.read(id)
    return row && statusOf(row, await this.#engines.plans())
  }

  /** One page of sagas, in the order of their ids. */
  async list(options: ListOptions = {}): Promise<readonly SagaStatus[]> {
    this.#throwIfClosed()
    checkTxOptions(options, {
      state: option.oneOf(...storedStates, 'parked'),
      after: option.text,
      limit: option.count({ min: 1, max: 1_000 }),
    })
    const { state, after, limit = 100 } = options
    const list = await this.#engines.plans()
    const isParked = state === 'parked'
    const states = storedStates.filter((one) =>
      isParked ? !hasEnded({ state: one }) : one === (state ?? one),
    )
    const isEither = state === undefined || state === 'done' || state === 'undone'
    const parking = isEither ? {} : { parking: { isParked, plans: list } }
    const rows = await this.#table.list({ states, after, limit, ...parking })
    return rows.map((row) => statusOf(row, list))
  }

  /**
   * Sends a value to the step `waitFor(name)` of a saga, now or when it is reached. Returns false if the saga
   * has ended, is cancelled, has timed out or compensates, or has this signal already: the first value
   * counts. A signal without a value arrives as `null`.
   *
   * @throws {TxError} `no-such-transaction`, or `invalid-option` if the saga has no such step.
   */
  async signal(id: string, name: string, value?: unknown): Promise<boolean> {
    const stored = asRestored(value ?? null)
    return await this.#updateInbox(id, ({ inbox, origin, progress }) => {
      if (!origin.signals.includes(name)) {
        const text = `'${origin.saga}' waits for no signal '${name}'; it has: ${origin.signals.join(', ') || 'none'}`
        throw new TxError('invalid-option', text)
      }
      if (inbox.isCancelled || progress.undoing !== undefined) return undefined
      const [, wakeAt = Infinity] = progress.wakes.find(([step]) => step === name) ?? []
      const deadline = progress.startedAt + (origin.timeoutMs ?? Infinity)
      if (this.#clock.wall() >= Math.min(wakeAt, deadline)) return undefined
      if (inbox.signals.some(([step]) => step === name)) return undefined
      return { ...inbox, signals: [...inbox.signals, [name, stored]] }
    })
  }

  /**
   * Cancels a saga, which then compensates. If this returns true, the saga will never be done. It returns
   * false after its end.
   *
   * @throws {TxError} `no-such-transaction`.
   */
  cancel(id: string): Promise<boolean> {
    return this.#updateInbox(id, ({ inbox }) => ({ ...inbox, isCancelled: true }))
  }

  /**
   * Retries a failing step or compensation immediately, and resumes a saga that was parked after crashes.
   * Returns false if the saga has ended.
   *
   * @throws {TxError} `no-such-transaction`.
   */
  retryNow(id: string): Promise<boolean> {
    return this.#updateInbox(id, ({ inbox }) => ({ ...inbox, retries: inbox.retries + 1 }))
  }

  /**
   * Runs a compensated saga again from its first step, with new keys. Returns false for any other saga, and for
   * one that was cancelled.
   *
   * @throws {TxError} `no-such-transaction`.
   */
  restart(id: string): Promise<boolean> {
    return this.#change(id, async (row) => {
      if (row.state !== 'undone' || row.inbox.isCancelled) return false
      return (await this.#table.replace(row, this.#unowned(id, row.plan, row.origin))) || undefined
    })
  }

  /** @deprecated Use `retryNow` or `restart`. Here the timing decides which of them is done. */
  async retry(id: string): Promise<boolean> {
    return (await this.retryNow(id)) || (await this.restart(id))
  }

  /**
   * Removes a saga that has ended or is parked, and frees its id. The steps of a parked one are not compensated.
   *
   * @throws {TxError} `no-such-transaction`, or `invalid-option` in any other state.
   */
  async forget(id: string): Promise<void> {
    await this.#change(id, async (row) => {
      const { state } = statusOf(row, await this.#engines.plans())
      if (state === 'parked' || hasEnded(row)) return (await this.#table.remove(row)) || undefined
      throw new TxError('invalid-option', `the saga '${id}' is ${state}. Cancel it first`)
    })
  }

  /** Whether the key of a step belongs to a saga of this application that has ended. `SqlFences` calls this. */
  async hasEnded(key: string): Promise<boolean> {
    this.#throwIfClosed()
    const run = ownSagaIn(key, this.#issuer)
    return run !== undefined && !(await this.#table.isOpen(run))
  }

  /** Waits for the steps that are running. Other processes then take over immediately. */
  close(): Promise<void> {
    const reason = new TxError('closed', 'the saga engine is closed')
    return (this.#closed ??= this.#worker.close(reason).finally(this.#database.close))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  #newRow<Input>(saga: Saga<Input>, input: Input, options: StartOptions): SagaRow {
    this.#throwIfClosed()
    checkTxOptions(options, { id: option.any, timeoutMs: option.number({ min: 1, max: 2 ** 48 }) })
    const plan = [...this.#plans.values()].find(({ definition }) => definition.steps === saga.steps)
    if (plan === undefined)
      throw new TxError('invalid-option', `'${saga.name}' is not among the sagas of this engine`)
    const { id, timeoutMs } = options
    if (id !== undefined) storedId(id)
    const { steps, signals, hash } = plan
    const origin = {
      saga: saga.name,
      steps,
      signals,
      input: asRestored(input),
      ...(timeoutMs && { timeoutMs }),
    }
    return this.#unowned(id, hash, origin)
  }

  #unowned(id: string | undefined, plan: string, origin: Origin): SagaRow {
    const run = sagaId(this.#issuer, this.#incarnation, this.#next++)
    const startedAt = this.#clock.wall()
    const progress = { startedAt, results: {}, inFlight: [], wakes: [] }
    const update = { state: 'waiting', due: dueImmediately(startedAt), progress } as const
    return {
      id: id ?? run,
      run,
      plan,
      origin,
      ...update,
      owner: '',
      version: 1,
      inbox: emptyInbox,
      pokes: 0,
    }
  }

  async #insert(row: SagaRow): Promise<void> {
    const { id, origin, progress } = row
    const insert = async (wanted: SagaRow): Promise<SagaRow | undefined> => {
      const found = await this.#table.insert(wanted).catch((cause: unknown) => {
        const text = `it is unknown whether the saga '${id}' has started: ${messageOf(cause)}`
        throw new TxError('outcome-unknown', text, { cause, transaction: id })
      })
      if (found === undefined)
        throw new TxError('overloaded', `an old saga '${id}' was just removed. Start it again`)
      if (
        found.origin.saga === origin.saga &&
        (found === wanted || isSameJson(found.origin.input, origin.input))
      )
        return found.run === wanted.run && found.owner === this.#incarnation ? found : undefined
      const text = `the id '${id}' belongs to a saga '${found.origin.saga}' with another input or name`
      throw new TxError('invalid-option', text, { transaction: id })
    }
    if (!this.#worker.canAdmit(id)) return await insert(row).then(() => this.#worker.queued())
    const inFlight = soundSagaRules.ready(
      this.#plans.get(row.plan)?.definition.steps ?? [],
      new Set(),
    )
    const owned = {
      ...row,
      state: 'running',
      due: 0,
      owner: this.#incarnation,
      progress: { ...progress, inFlight },
    } as const
    await this.#worker.admit(id, () => insert(owned))
  }

  async #result<Results>(
    id: string,
    watch: Watch,
    { signal }: WaitOptions,
  ): Promise<Finished<Results>> {
    for (;;) {
      const row = watch.ended ?? (await this.#poll(id))
      if (row?.state === 'done') return { id, results: row.progress.results as Results }
      if (row?.state === 'undone')
        throw new TxError('rolled-back', `every step was undone: ${row.progress.undoing?.why}`, {
          transaction: id,
        })
      if (watch.ended === undefined)
        await watch.wakeup.sleep(this.#pollMs, signal, this.#worker.closing)
    }
  }

  /** Reads a saga that does not run here. A wait for its end outlasts an outage of the database. */
  async #poll(id: string): Promise<SagaRow | undefined> {
    this.#throwIfClosed()
    if (this.#worker.runs(id)) return undefined
    return await this.#existing(id).catch((error: unknown) => {
      if (error instanceof TxError && error.kind !== 'unavailable') throw error
      this.#stalled(error)
      return undefined
    })
  }

  async #watching<Value>(id: string, wait: (watch: Watch) => Promise<Value>): Promise<Value> {
    const watch = this.#watches.get(id) ?? { wakeup: new Wakeup(this.#clock), waiters: 0 }
    this.#watches.set(id, watch)
    watch.waiters++
    try {
      return await wait(watch)
    } finally {
      if (--watch.waiters === 0 && this.#watches.get(id) === watch) this.#watches.delete(id)
    }
  }

  #onReleased(row: SagaRow): void {
    const watch = this.#watches.get(row.id)
    if (watch === undefined || !hasEnded(row)) return
    this.#watches.delete(row.id)
    watch.ended = row
    watch.wakeup.notify()
  }

  #updateInbox(id: string, change: (row: SagaRow) => Inbox | undefined): Promise<boolean> {
    return this.#change(id, async (row) => {
      const inbox = change(row)
      if (inbox === undefined || hasEnded(row)) return false
      return (await this.#table.updateInbox(row, inbox)) || undefined
    })
  }

  /** An optimistic read-modify-write of a saga. `attempt` returns `undefined` on a conflict. */
  async #change(
    id: string,
    attempt: (row: SagaRow) => Promise<boolean | undefined>,
  ): Promise<boolean> {
    for (let attempts = 0; attempts < attemptsMax; attempts++) {
      this.#throwIfClosed()
      const isChanged = await attempt(await this.#existing(id))
      if (isChanged === true) this.#worker.pollNow()
      if (isChanged !== undefined) return isChanged
    }
    throw new TxError('overloaded', `others keep changing the saga '${id}'. Try again`)
  }

  async #existing(id: string): Promise<SagaRow> {
    const row = await this.#table.read(id)
    if (row !== undefined) return row
    throw new TxError('no-such-transaction', `there is no saga '${id}'`, { transaction: id })
  }

  #throwIfClosed(): void {
    if (this.#worker.closing.aborted) throw this.#worker.closing.reason
  }
}
