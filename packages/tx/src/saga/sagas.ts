/**
 * Steps in several places that happen all, or are undone.
 *
 * No row stays locked between two steps, so a saga may take days, and its places may be anything with
 * an address. The price: everybody can see a saga that is half done.
 *
 * The log knows how far each saga is. After a crash the next life goes on where the log ends. So every
 * step and every undoing can be called again with the same key.
 *
 * Source: Garcia-Molina and Salem, 'Sagas', 1987.
 */
import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  systemClock,
} from '@lockstep/process'
import { endsWithin, guardedObserver, messageOf, option } from '@lockstep/process/async'
import { leavingTransactions } from '@lockstep/process/internal'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import { aClock, anyWait, atLeast, checkTxOptions } from '../core/options.ts'
import { checkStoreId, ownSagaIn, sagaId, type SagaIssuer } from '../core/saga-id.ts'
import { asStored } from '../core/stored-value.ts'
import { deadlineOf, mistakeIn } from '../core/timeout.ts'
import { traced, type Tracer } from '../core/tracing.ts'
import { checkCoordinatorName } from '../core/transaction-id.ts'
import { TxError } from '../core/tx-error.ts'
import type { Saga } from './definition.ts'
import type { SagaObserver } from './observer.ts'
import type { PlannedStep } from './planned-step.ts'
import { type SagaRules, soundSagaRules } from './rules.ts'
import {
  type LoggedSaga,
  SagaLog,
  SagaLogFailure,
  type SagaStore,
  type UnfinishedSaga,
} from './saga-log.ts'
import { SagaRun, type SagaWorld } from './saga-run.ts'

/** Says what an engine works with. */
export interface SagasOptions extends WithLabRules<SagaRules> {
  /** The name of this engine. No two running engines may share a name. */
  readonly name: string
  /** Every saga that may run, and every one that an earlier life has not finished. */
  readonly sagas: readonly Pick<Saga<never>, 'name' | 'steps'>[]
  /** Must survive a restart. Only one engine can use it. */
  readonly store: SagaStore
  /** The longest time that `run` waits until everything is undone. Default: 5 s. */
  readonly patienceMs?: Milliseconds
  /** The most sagas at the same time. Default: 10,000. */
  readonly runningMax?: number
  readonly clock?: InterruptibleClock
  readonly observer?: SagaObserver
  /** A tracer of OpenTelemetry. Each saga gets a span, and each call of a step gets a child. */
  readonly tracer?: Tracer
}

/** Options of one saga. */
export interface SagaOptions {
  /**
   * Everything is undone if the steps are not done after this time. The same time counts anew after a
   * restart. Default: 60 s.
   */
  readonly timeoutMs?: Milliseconds
  /** Undoes everything when it is aborted before the last step is done. */
  readonly signal?: Signal
}

/** A saga whose steps are all done. */
export interface Finished<Results> {
  readonly id: string
  readonly results: Results
}

/** What a saga begins with in this life. */
interface Start {
  /** The steps that an earlier life may have begun. */
  readonly inFlight: readonly string[]
  readonly signal?: Signal | undefined
}

/** Runs sagas, and brings them to their end after every crash. */
export class Sagas {
  readonly #options: SagasOptions
  readonly #clock: InterruptibleClock
  readonly #world: SagaWorld & { readonly log: SagaLog }
  readonly #issuer: SagaIssuer
  readonly #life: string
  readonly #closing = new Cancellation()
  /** Everything that `close` waits for. */
  readonly #tasks = new Set<Promise<unknown>>()
  #next = 1
  /** Why no saga can begin any more. */
  #refusal: TxError | undefined

  /**
   * Reads the log, and goes on with what an earlier life left behind. New sagas need not wait for that.
   *
   * @throws {TxError} `invalid-option` or `log-unreadable`.
   */
  constructor(options: SagasOptions) {
    checkTxOptions(options, {
      name: option.required(option.text),
      sagas: option.required(option.having('find')),
      store: option.required(option.having('newLife', 'append')),
      patienceMs: anyWait,
      runningMax: atLeast(0),
      clock: aClock,
      observer: option.any,
      tracer: option.having('startActiveSpan'),
    })
    checkCoordinatorName(options.name)
    checkStoreId(options.store.id)
    const waiting = options.sagas.find(({ steps }) => steps.some((step) => step.waitsFor))
    if (waiting !== undefined)
      throw new TxError('invalid-option', `'${waiting.name}' sleeps or waits, which needs SqlSagas`)
    const { clock = systemClock, store, tracer } = options
    const observer = guardedObserver(options.observer, ['failed', 'undoing', 'ended'])
    const rules = options[labRules] ?? soundSagaRules
    this.#options = options
    this.#clock = clock
    this.#issuer = { kind: 'log', name: options.name, store: store.id }
    this.#life = store.newLife()
    const log = new SagaLog(store)
    const closing = this.#closing
    this.#world = { log, clock, rules, observer, closing, tracer }
    const left = log.sagas.map((saga) => ({ saga, steps: this.#stepsOf(saga) }))
    for (const { saga, steps } of left) {
      // Nobody waits for the end. The observer hears of it.
      const resumed = { inFlight: saga.inFlight ?? [] }
      this.#task(this.#carryOut(saga.id, steps, resumed)).catch(() => undefined)
    }
  }

  /** The sagas that have not ended, with what is done of them. */
  get unfinished(): readonly UnfinishedSaga[] {
    return this.#world.log.sagas.map(({ id, saga, input, results, undoing }) => ({
      id,
      saga,
      input,
      results,
      ...(undoing && { undoing }),
    }))
  }

  /**
   * Whether the key of a step belongs to a saga of this engine that has ended, so that no compensation of
   * it can come any more. `SqlFences.removeOlderThan` asks this.
   */
  hasEnded(key: string): boolean {
    const id = ownSagaIn(key, this.#issuer)
    // After a close or a failure, this engine does not know what its successor has begun.
    return this.#refusal === undefined && id !== undefined && !this.#world.log.has(id)
  }

  /**
   * Runs a saga.
   *
   * | error | what is left |
   * |---|---|
   * | `rolled-back` | nothing: all steps were undone |
   * | `rolling-back` | some steps are not undone yet, because their undoing fails. It is repeated |
   * | `outcome-unknown` | the log failed, or the engine was closed. The next life brings the saga to its end |
   *
   * @throws {TxError}
   */
  async run<Input, Results extends object>(
    saga: Saga<Input, Results>,
    input: Input,
    options: SagaOptions = {},
  ): Promise<Finished<Results>> {
    if (this.#refusal !== undefined) throw this.#refusal
    const { timeoutMs, signal } = options
    const mistake = mistakeIn(timeoutMs)
    if (mistake !== undefined) throw mistake
    const { runningMax = 10_000, sagas } = this.#options
    const { log, rules } = this.#world
    if (log.count >= runningMax)
      throw new TxError('overloaded', `${runningMax} sagas have not ended yet`)
    if (!sagas.some(({ steps }) => steps === saga.steps))
      throw new TxError('invalid-option', `'${saga.name}' is not among the sagas of this engine`)
    const id = sagaId(this.#issuer, this.#life, this.#next++)
    const begun = log.write({
      type: 'begun',
      id,
      saga: saga.name,
      input: asStored(input),
      next: rules.ready(saga.steps, new Set()),
      ...(timeoutMs !== undefined && { timeoutMs }),
    })
    const ended = begun.then(() => this.#carryOut(id, saga.steps, { inFlight: [], signal }))
    try {
      return { id, results: saga.resultsOf(await this.#task(ended)) }
    } catch (error) {
      throw this.#told(id, error)
    }
  }

  /** Refuses new sagas, waits for the steps that are running, and closes the log. */
  async close(): Promise<void> {
    this.#refusal ??= new TxError('closed', 'the engine of the sagas is closed')
    this.#closing.cancel(this.#refusal)
    while (this.#tasks.size > 0) await Promise.allSettled(this.#tasks)
    await this.#world.log.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** Brings a saga to its end, and returns the results of its steps. */
  #carryOut(
    id: string,
    steps: readonly PlannedStep[],
    start: Start,
  ): Promise<UnfinishedSaga['results']> {
    const { log, tracer } = this.#world
    const about = { transaction: id, saga: log.saga(id).saga }
    // A saga outlives the transactions of whoever has started it.
    return leavingTransactions(() =>
      traced(tracer, 'saga', about, () => this.#forwardOrBackward(id, steps, start)),
    )
  }

  async #forwardOrBackward(
    id: string,
    steps: readonly PlannedStep[],
    { inFlight, signal }: Start,
  ): Promise<UnfinishedSaga['results']> {
    const { log } = this.#world
    const run = new SagaRun(id, steps, inFlight, this.#world)
    const { undoing, timeoutMs = 60_000 } = log.saga(id)
    if (undoing === undefined) {
      const deadline = deadlineOf(this.#clock, timeoutMs, signal)
      const forward = await run.forward(deadline).finally(() => deadline.clear())
      if (forward.isDone) {
        const { results } = log.saga(id)
        this.#end(id, 'done')
        return results
      }
      return await this.#undo(id, run, forward.error)
    }
    return await this.#undo(id, run, new Error(undoing.why))
  }

  /** Undoes a saga. Rejects once everything is undone, or when that takes too long. */
  async #undo(id: string, run: SagaRun, cause: unknown): Promise<never> {
    const undone = this.#task(run.backward(cause).then(() => this.#end(id, 'undone')))
    const { patienceMs = 5_000 } = this.#options
    const why = messageOf(cause)
    const about = { cause, transaction: id }
    if (await endsWithin(undone, { clock: this.#clock, timeoutMs: patienceMs }))
      throw new TxError('rolled-back', `every step was undone: ${why}`, about)
    throw new TxError('rolling-back', `some steps are not undone yet: ${why}`, about)
  }

  /** A lost record costs the next life one look at a saga that has nothing left to do. */
  #end(id: string, end: 'done' | 'undone'): void {
    this.#world.log.write({ type: 'ended', id }).catch(() => undefined)
    this.#world.observer.ended(id, end)
  }

  #task<Value>(task: Promise<Value>): Promise<Value> {
    this.#tasks.add(task)
    const forget = (): void => void this.#tasks.delete(task)
    task.then(forget, forget)
    return task
  }

  /** What the caller hears of an error. */
  #told(id: string, error: unknown): unknown {
    if (error instanceof SagaLogFailure) {
      const text = `${error.message}. Open the engine again`
      this.#refusal ??= new TxError('log-failed', text, { cause: error })
    } else if (error !== this.#refusal) return error
    const text = `${id} has not ended. The next engine with this log brings it to its end`
    return new TxError('outcome-unknown', text, { cause: error, transaction: id })
  }

  /** The steps of a saga of an earlier life. */
  #stepsOf({ id, saga, results, undoing, inFlight = [] }: LoggedSaga): readonly PlannedStep[] {
    const steps = this.#options.sagas.find(({ name }) => name === saga)?.steps
    if (steps === undefined)
      throw new TxError('invalid-option', `${id} has not ended: add the saga '${saga}'`)
    const known = [...Object.keys(results), ...(undoing?.left ?? inFlight)]
    const missing = known.find((one) => !steps.some(({ name }) => name === one))
    if (missing === undefined) return steps
    const text = `${id} has not ended: the saga '${saga}' needs its step '${missing}' again`
    throw new TxError('invalid-option', text)
  }
}
