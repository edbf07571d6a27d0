/**
 * The saga engine: steps across several systems that all complete, or are compensated.
 *
 * No row stays locked between two steps, so a saga may take days, and a step may call any remote system. The
 * price is isolation: others can see a half-finished saga.
 *
 * The log holds each saga's progress. After a crash, the next incarnation resumes from the log. So every step
 * and every compensation can be called again with the same key.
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
import { endsWithin, messageOf, option } from '@lockstep/process/async'
import { tracerRule, warnOfMisspelling, withoutTransactions } from '@lockstep/process/internal'
import { labRules, type WithLabRules } from '../core/lab-rules.ts'
import { clockRule, anyDuration, checkTxOptions } from '../core/options.ts'
import { checkStoreId, ownSagaIn, sagaId, type SagaIssuer } from '../core/saga-id.ts'
import { kindOf } from '../core/failure-kind.ts'
import { deadlineOf, invalidTimeoutError } from '../core/timeout.ts'
import { traced, type Tracer } from '../core/tracing.ts'
import { checkCoordinatorName } from '../core/transaction-id.ts'
import { brokenStore, TxError } from '../core/tx-error.ts'
import { asRestored } from '../core/typed-values.ts'
import type { Saga } from './definition.ts'
import type { SagaObserver } from './observer.ts'
import type { PlannedStep } from './planned-step.ts'
import { type SagaRules, soundSagaRules } from './rules.ts'
import { SagaEvents } from './saga-events.ts'
import {
  type LoggedSaga,
  SagaLog,
  SagaLogFailure,
  type SagaStore,
  type UnfinishedSaga,
} from './saga-log.ts'
import { SagaRun, type SagaContext } from './saga-run.ts'

/** Options of a `Sagas` engine. */
export interface SagasOptions extends WithLabRules<SagaRules> {
  /** The name of this engine. No two running engines may share a name. */
  readonly name: string
  /** Every saga that may run, and every one that an earlier incarnation has not finished. */
  readonly sagas: readonly Pick<Saga<never>, 'name' | 'steps'>[]
  /** Must survive a restart. Only one engine can use it. */
  readonly store: SagaStore
  /** How long `run` waits for compensation to finish. Default: 5 s. */
  readonly patienceMs?: Milliseconds
  /** The maximum number of concurrent sagas. Default: 10,000. */
  readonly runningMax?: number
  readonly clock?: InterruptibleClock
  readonly observer?: SagaObserver
  /** An OpenTelemetry tracer. Each saga gets a span, and each call of a step gets a child. */
  readonly tracer?: Tracer
}

/** Options of one saga. */
export interface SagaOptions {
  /** The saga compensates unless its steps finish within this time, which a restart resets. Default: 60 s. */
  readonly timeoutMs?: Milliseconds
  /** Compensates the saga if it is aborted before the last step is done. */
  readonly signal?: Signal
}

/** A saga whose steps are all done. */
export interface Finished<Results> {
  readonly id: string
  readonly results: Results
}

/** A saga's initial state in this incarnation. */
interface Start {
  /** The steps that an earlier incarnation may have begun. */
  readonly inFlight: readonly string[]
  readonly signal?: Signal | undefined
}

/** Runs sagas, and resumes them after every crash. */
export class Sagas {
  readonly #options: SagasOptions
  readonly #clock: InterruptibleClock
  readonly #context: SagaContext & { readonly log: SagaLog; readonly observer: SagaEvents }
  readonly #issuer: SagaIssuer
  readonly #incarnation: string
  readonly #closing = new Cancellation()
  /** Everything that `close` waits for. */
  readonly #tasks = new Set<Promise<unknown>>()
  #next = 1
  /** Why no saga can begin any more. */
  #refusal: TxError | undefined

  /**
   * Reads the log, and resumes the unfinished sagas. New sagas need not wait for that.
   *
   * @throws {TxError} `invalid-option` or `log-unreadable`.
   */
  constructor(options: SagasOptions) {
    checkTxOptions(options, {
      name: option.required(option.text),
      sagas: option.required(option.having('find')),
      store: option.required(option.having('newLife', 'append')),
      patienceMs: anyDuration,
      runningMax: option.number({ min: 0 }),
      clock: clockRule,
      observer: option.any,
      tracer: tracerRule,
    })
    checkCoordinatorName(options.name)
    checkStoreId(options.store.id)
    const waiting = options.sagas.find(({ steps }) => steps.some((step) => step.waitsFor))
    if (waiting !== undefined)
      throw new TxError('invalid-option', `'${waiting.name}' sleeps or waits, which needs SqlSagas`)
    const { clock = systemClock, store, tracer } = options
    const observer = new SagaEvents(options.observer, clock)
    const rules = options[labRules] ?? soundSagaRules
    this.#options = options
    this.#clock = clock
    this.#issuer = { kind: 'log', name: options.name, store: store.id }
    this.#incarnation = store.newLife()
    const log = new SagaLog(store)
    const closing = this.#closing
    this.#context = { log, clock, rules, observer, closing, tracer }
    const unfinished = log.sagas.map((saga) => ({ saga, steps: this.#stepsOf(saga) }))
    for (const { saga, steps } of unfinished) {
      // No caller awaits the result. The observer is notified.
      const resumed = { inFlight: saga.inFlight ?? [] }
      this.#track(this.#execute(saga.id, steps, resumed)).catch(() => undefined)
    }
  }

  /** The unfinished sagas, with their progress. */
  get unfinished(): readonly UnfinishedSaga[] {
    return this.#context.log.sagas.map(({ id, saga, input, results, undoing }) => ({
      id,
      saga,
      input,
      results,
      ...(undoing && { undoing }),
    }))
  }

  /**
   * Whether the key of a step belongs to a saga of this engine that has ended, so that no compensation of it
   * can come any more. `SqlFences.removeOlderThan` calls this.
   */
  hasEnded(key: string): boolean {
    const id = ownSagaIn(key, this.#issuer)
    // After a close or a failure, this engine does not know what its successor has begun.
    return this.#refusal === undefined && id !== undefined && !this.#context.log.has(id)
  }

  /**
   * Runs a saga.
   *
   * | error | what is left |
   * |---|---|
   * | `rolled-back` | nothing: all steps were compensated |
   * | `rolling-back` | some steps are not compensated yet, because their compensation fails. It is retried |
   * | `outcome-unknown` | the log failed, or the engine was closed. The next incarnation finishes the saga |
   *
   * @throws {TxError}
   */
  async run<Input, Results extends object>(
    saga: Saga<Input, Results>,
    input: Input,
    options: SagaOptions = {},
  ): Promise<Finished<Results>> {
    warnOfMisspelling(options, ['timeoutMs', 'signal'])
    if (this.#refusal !== undefined) throw this.#refusal
    const { timeoutMs, signal } = options
    const invalid = invalidTimeoutError(timeoutMs)
    if (invalid !== undefined) throw invalid
    const { runningMax = 10_000, sagas } = this.#options
    const { log, rules } = this.#context
    if (log.count >= runningMax)
      throw new TxError('overloaded', `${runningMax} sagas have not ended yet`)
    if (!sagas.some(({ steps }) => steps === saga.steps))
      throw new TxError('invalid-option', `'${saga.name}' is not among the sagas of this engine`)
    const id = sagaId(this.#issuer, this.#incarnation, this.#next++)
    const begun = log.write({
      type: 'begun',
      id,
      saga: saga.name,
      input: asRestored(input),
      next: rules.ready(saga.steps, new Set()),
      ...(timeoutMs !== undefined && { timeoutMs }),
    })
    const ended = begun.then(() => this.#execute(id, saga.steps, { inFlight: [], signal }))
    try {
      return { id, results: saga.resultsOf(await this.#track(ended)) }
    } catch (error) {
      throw this.#callerError(id, error)
    }
  }

  /** Refuses new sagas, waits for the steps that are running, and closes the log. */
  async close(): Promise<void> {
    this.#refusal ??= new TxError('closed', 'the saga engine is closed')
    this.#closing.cancel(this.#refusal)
    while (this.#tasks.size > 0) await Promise.allSettled(this.#tasks)
    await this.#context.log.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** Runs a saga to completion, and returns the results of its steps. */
  #execute(
    id: string,
    steps: readonly PlannedStep[],
    start: Start,
  ): Promise<UnfinishedSaga['results']> {
    const { log, tracer } = this.#context
    const details = { transaction: id, saga: log.saga(id).saga }
    // A saga outlives the transactions of its caller.
    return withoutTransactions(() =>
      traced(tracer, 'saga', details, () => this.#forwardOrBackward(id, steps, start)),
    )
  }

  async #forwardOrBackward(
    id: string,
    steps: readonly PlannedStep[],
    { inFlight, signal }: Start,
  ): Promise<UnfinishedSaga['results']> {
    const { log } = this.#context
    const run = new SagaRun(id, steps, inFlight, this.#context)
    const { undoing, timeoutMs = 60_000 } = log.saga(id)
    if (undoing !== undefined) return await this.#compensate(id, run, new Error(undoing.why))
    const deadline = deadlineOf(this.#clock, timeoutMs, signal, id)
    const forward = await run.forward(deadline).finally(() => deadline.clear())
    if (!forward.isDone) return await this.#compensate(id, run, forward.error)
    const { results } = log.saga(id)
    this.#end(id, 'done')
    return results
  }

  /** Compensates a saga. Rejects once that is complete, or takes too long. */
  async #compensate(id: string, run: SagaRun, cause: unknown): Promise<never> {
    const undone = this.#track(run.backward(cause).then(() => this.#end(id, 'undone')))
    const { patienceMs = 5_000 } = this.#options
    const why = messageOf(cause)
    const details = { cause, transaction: id }
    if (await endsWithin(undone, { clock: this.#clock, timeoutMs: patienceMs }))
      throw new TxError('rolled-back', `every step was undone: ${why}`, {
        ...details,
        kind: kindOf(cause),
      })
    throw new TxError('rolling-back', `some steps are not undone yet: ${why}`, details)
  }

  /** A lost record only makes the next incarnation recheck a saga that has nothing left to do. */
  #end(id: string, end: 'done' | 'undone'): void {
    this.#context.log.write({ type: 'ended', id }).catch((error: unknown) => this.#stopAfter(error))
    this.#context.observer.ended(id, end)
  }

  #track<Value>(task: Promise<Value>): Promise<Value> {
    this.#tasks.add(task)
    const forget = (): void => void this.#tasks.delete(task)
    task.then(forget, (error: unknown) => {
      forget()
      this.#stopAfter(error)
    })
    return task
  }

  /** Refuses all further sagas if the log has failed, also in work that no caller awaits. */
  #stopAfter(error: unknown): void {
    if (!(error instanceof SagaLogFailure) || this.#refusal !== undefined) return
    this.#refusal = brokenStore('the saga log', error.cause)
    this.#context.observer.report?.('stopped', 'error', { error: this.#refusal })
  }

  /** Maps an error to the one that the caller gets. */
  #callerError(id: string, error: unknown): unknown {
    if (!(error instanceof SagaLogFailure) && error !== this.#refusal) return error
    const text = `${id} has not ended. The next engine with this log brings it to its end`
    return new TxError('outcome-unknown', text, { cause: error, transaction: id })
  }

  /** The steps of a saga of an earlier incarnation. */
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
