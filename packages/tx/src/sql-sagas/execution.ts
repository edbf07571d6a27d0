import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
} from '@lockstep/process'
import { backoffMs, messageOf } from '@lockstep/process/async'
import { Wakeup } from '@lockstep/process/internal'
import { jitterOf } from '../core/jitter.ts'
import { traced, type Tracer } from '../core/tracing.ts'
import { TxError } from '../core/tx-error.ts'
import type { SagaEvents } from '../saga/saga-events.ts'
import type { PlannedStep, StepCall } from '../saga/planned-step.ts'
import { soundSagaRules } from '../saga/rules.ts'
import { applyRecord, type LoggedSaga, type SagaRecord } from '../saga/saga-log.ts'
import { retryBackoff, SagaRun, type SagaContext } from '../saga/saga-run.ts'
import { afterCrash, crashesMax, isCrash, parkedDue } from './crashes.ts'
import { OwnedRow, type RowContext } from './owned-row.ts'
import type { Plan } from './plan.ts'
import type { Progress, SagaFailure, SagaRow, RowUpdate } from './row.ts'

/** The engine context of a running saga. */
export interface ExecutionContext extends RowContext {
  readonly observer: SagaEvents
  readonly tracer: Tracer | undefined
  /** A saga that waits for longer is evicted from memory. */
  readonly pollMs: Milliseconds
}

/** The due time of a wait without a timeout. */
const never: Milliseconds = Number.MAX_SAFE_INTEGER
/** The maximum number of characters that are stored of an error's message. */
const messageMax = 1_000

/** One saga in this process, until it ends, is suspended or is taken over. `SagaRun` orders its steps. */
export class Execution {
  readonly owned: OwnedRow
  readonly #plan: Plan
  readonly #engine: ExecutionContext
  /** Aborted by a cancellation, and by the timeout. */
  readonly #abort = new Cancellation()
  /** Wakes the steps that wait for a signal or a time. */
  readonly #signals: Wakeup
  /** Wakes the steps that back off after a failure. */
  readonly #retries: Wakeup
  readonly #wakes: Map<string, Milliseconds>
  readonly #waiting = new Set<string>()
  /** The waits that were ended from outside. */
  readonly #interrupted = new Set<string>()
  readonly #isEngineFull: () => boolean
  /** The calls of steps and compensations that have not returned, without those that wait. */
  #calls = 0
  #saga: LoggedSaga
  #failure: SagaFailure | undefined

  constructor(row: SagaRow, plan: Plan, engine: ExecutionContext, isEngineFull: () => boolean) {
    const { wakes, failure, startedAt: _, ...saga } = row.progress
    const { clock } = engine
    this.owned = new OwnedRow(row, engine, (before) => this.#onInboxChange(before))
    this.#plan = plan
    this.#engine = engine
    this.#isEngineFull = isEngineFull
    this.#signals = new Wakeup(clock)
    this.#retries = new Wakeup(clock)
    this.#wakes = new Map(wakes)
    this.#saga = { ...saga, id: row.run, saga: row.origin.saga, input: row.origin.input }
    this.#failure = failure
    this.checkDeadline()
    this.#onInboxChange(row)
  }

  /** Resolves when this process is finished with the saga. The row then has its state. */
  async run(isTakeover: boolean): Promise<void> {
    const { id, run: transaction, origin } = this.owned.row
    const { tracer, observer, stalled } = this.#engine
    try {
      if (isTakeover) await this.#countCrash()
      else if (this.#resetCrashCount()) await this.#save()
      const attributes = { transaction, saga: origin.saga }
      observer.ended(id, await traced(tracer, 'saga', attributes, () => this.#execute()))
    } catch (error) {
      if (!this.owned.stopping.aborted) stalled(error)
      // A process that shuts down gracefully has not crashed.
      if (this.#resetCrashCount()) await this.#save().catch(() => undefined)
    }
  }

  /** Stores the count before any step runs. @throws if that parks the saga. */
  async #countCrash(): Promise<void> {
    const { undoing, inFlight = [] } = this.#saga
    this.#failure = afterCrash(this.#failure, (undoing?.left ?? inFlight).join())
    if (this.#failure.attempts < crashesMax) return void (await this.#save())
    await this.owned.save(() => ({ state: 'waiting', due: parkedDue, progress: this.#progress() }))
    throw this.owned.stopping.reason
  }

  /** Resets the crash count. Returns whether it was set. */
  #resetCrashCount(): boolean {
    if (!isCrash(this.#failure)) return false
    this.#failure = undefined
    return true
  }

  /** The engine calls this regularly. No timer lasts as long as a saga may. */
  checkDeadline(): void {
    if (this.#engine.clock.wall() < this.#deadline) return
    const text = `the saga took longer than ${this.owned.row.origin.timeoutMs} ms`
    this.#abort.cancel(new TxError('timed-out', text))
  }

  get #deadline(): Milliseconds {
    const { origin, progress } = this.owned.row
    return origin.timeoutMs === undefined ? never : progress.startedAt + origin.timeoutMs
  }

  async #execute(): Promise<'done' | 'undone'> {
    const { definition } = this.#plan
    const steps = definition.steps.map((step) => this.#withWaits(this.#counted(step)))
    const run = new SagaRun(this.#saga.id, steps, this.#saga.inFlight ?? [], this.#context())
    let cause: unknown
    if (this.#saga.undoing === undefined) {
      const forward = await run.forward(this.#abort)
      const done = (): RowUpdate | undefined => {
        if (this.owned.row.inbox.isCancelled) return undefined
        const results = definition.resultsOf(this.#saga.results) as Progress['results']
        return {
          state: 'done',
          due: this.#engine.clock.wall(),
          progress: { ...this.#progress(), results },
        }
      }
      if (forward.isDone && (await this.owned.save(done))) return 'done'
      cause = forward.isDone ? this.#abort.reason : forward.error
    }
    await run.backward(cause)
    await this.owned.save(() => ({
      state: 'undone',
      due: this.#engine.clock.wall(),
      progress: this.#progress(),
    }))
    return 'undone'
  }

  #context(): SagaContext {
    const { clock, observer, tracer } = this.#engine
    const { id } = this.owned.row
    const pausing: InterruptibleClock = {
      wall: () => clock.wall(),
      elapsed: () => clock.elapsed(),
      sleep: (ms, options) => this.#pause(ms, options?.signal),
    }
    return {
      log: { saga: () => this.#saga, write: (record) => this.#write(record) },
      clock: pausing,
      rules: soundSagaRules,
      observer: {
        failed: (_, step, error, isRetried) => this.#failed(step, error, isRetried),
        succeeded: (step) => observer.succeeded(step),
        undoing: (_, error) => observer.undoing(id, error),
      },
      tracer,
      closing: this.owned.stopping,
    }
  }

  async #write(record: SagaRecord): Promise<void> {
    if (record.type === 'begun' || record.type === 'ended') return
    const short =
      record.type === 'undoing' ? { ...record, why: record.why.slice(0, messageMax) } : record
    this.#saga = applyRecord(this.#saga, short)
    if (record.type === 'done' || record.type === 'undone') this.#resetCrashCount()
    // The last result is stored together with the end.
    const isLast =
      record.type === 'done' && Object.keys(this.#saga.results).length === this.#plan.steps.length
    if (isLast && !this.owned.stopping.aborted) return
    await this.#save()
    await this.#suspendIfIdle()
  }

  #save(): Promise<boolean> {
    return this.owned.save(() => ({
      state: this.#saga.undoing === undefined ? 'running' : 'compensating',
      due: 0,
      progress: this.#progress(),
    }))
  }

  #progress(): Progress {
    const { results, inFlight = [], undoing } = this.#saga
    const { startedAt } = this.owned.row.progress
    const failure = this.#failure
    return {
      startedAt,
      results,
      inFlight,
      wakes: [...this.#wakes],
      ...(undoing && { undoing }),
      ...(failure && { failure }),
    }
  }

  #failed(step: string, error: unknown, isRetried: boolean): void {
    // A step that was only told to stop has not failed.
    if (this.owned.stopping.aborted || this.#interrupted.has(step)) return
    this.#resetCrashCount()
    const attempts = this.#failure?.step === step ? this.#failure.attempts + 1 : 1
    this.#failure = { step, error: messageOf(error).slice(0, messageMax), attempts }
    this.#engine.observer.failed(this.owned.row.id, step, error, isRetried)
    this.#save().catch(() => undefined)
  }

  #onInboxChange(before: SagaRow): void {
    const { inbox } = this.owned.row
    if (inbox.isCancelled) this.#abort.cancel(new TxError('rolled-back', 'the saga was cancelled'))
    if (inbox.retries !== before.inbox.retries) this.#retries.notify()
    this.#signals.notify()
  }

  #counted(step: PlannedStep): PlannedStep {
    const counting = async (call: () => Promise<unknown>): Promise<unknown> => {
      this.#calls++
      try {
        return await call()
      } finally {
        this.#calls--
      }
    }
    const { run, undo, waitsFor } = step
    return {
      ...step,
      run: waitsFor === undefined ? (call) => counting(() => run(call)) : run,
      ...(undo && { undo: (call, result) => counting(() => undo(call, result)) }),
    }
  }

  /** The pause between two attempts. In a full engine, a saga that may retry forever pauses in the database. */
  async #pause(ms: Milliseconds, signal: Signal | undefined): Promise<void> {
    const { clock, pollMs } = this.#engine
    const { retries } = this.owned.row.inbox
    const isRetryRequested = (): boolean => this.owned.row.inbox.retries !== retries
    const endsAt = clock.elapsed() + ms
    const suspended = (): RowUpdate | undefined => {
      if (!this.#maySuspend() || isRetryRequested()) return undefined
      // The next owner counts attempts from 1, so the stored count keeps the pauses growing.
      const pauseMs = backoffMs(retryBackoff, (this.#failure?.attempts ?? 1) - 1, jitterOf(clock))
      const wakes =
        this.#saga.undoing === undefined
          ? [this.#deadline, ...[...this.#waiting].map((step) => this.#wakes.get(step) ?? 0)]
          : []
      return {
        state: 'waiting',
        due: Math.min(clock.wall() + pauseMs, ...wakes),
        progress: this.#progress(),
      }
    }
    do {
      if (this.#isEngineFull()) await this.owned.save(suspended)
      if (!isRetryRequested())
        await this.#retries.sleep(Math.min(pollMs, Math.max(0, endsAt - clock.elapsed())), signal)
    } while (!isRetryRequested() && clock.elapsed() < endsAt)
  }

  /** A step with limited attempts stays in memory: a new owner would restart its count, and its retries end anyway. */
  #maySuspend(): boolean {
    const { inFlight = [], undoing } = this.#saga
    if (this.#calls > 0 || this.owned.stopping.aborted) return false
    if (undoing !== undefined) return true
    const isIdle = ({ name, attempts }: PlannedStep): boolean =>
      !inFlight.includes(name) ||
      (this.#waiting.has(name) ? this.#signalFor(name) === undefined : attempts === Infinity)
    return !this.#abort.aborted && this.#plan.definition.steps.every(isIdle)
  }

  #withWaits(step: PlannedStep): PlannedStep {
    if (step.waitsFor === undefined) return step
    const { name } = step
    const run = (call: StepCall): Promise<unknown> => {
      const sleep = async (ms: Milliseconds): Promise<void> =>
        void (await this.#wait(name, ms, call))
      const signal = async (timeoutMs: Milliseconds): Promise<unknown> => {
        const [, value] = (await this.#wait(name, timeoutMs, call)) ?? []
        if (value !== undefined) return value
        throw new TxError('timed-out', `no signal '${name}' came within ${timeoutMs} ms`)
      }
      return step.run({ ...call, waits: { sleep, signal } })
    }
    return { ...step, run }
  }

  #signalFor(step: string): readonly [string, unknown] | undefined {
    return this.owned.row.inbox.signals.find(([name]) => name === step)
  }

  /** Waits for the step's signal, or until its time has come. */
  async #wait(
    step: string,
    ms: Milliseconds,
    { signal }: StepCall,
  ): Promise<readonly [string, unknown] | undefined> {
    const { clock, pollMs } = this.#engine
    if (!this.#wakes.has(step) && this.#signalFor(step) === undefined) {
      this.#wakes.set(step, Math.min(clock.wall() + ms, never))
      await this.#save()
    }
    this.#waiting.add(step)
    try {
      while (this.#signalFor(step) === undefined && clock.wall() < (this.#wakes.get(step) ?? 0)) {
        await this.#suspendIfIdle()
        const leftMs = (this.#wakes.get(step) ?? 0) - clock.wall()
        if (this.#signalFor(step) === undefined)
          await this.#signals.sleep(Math.min(leftMs, pollMs), signal)
      }
      return this.#signalFor(step)
    } catch (error) {
      this.#interrupted.add(step)
      throw error
    } finally {
      this.#waiting.delete(step)
    }
  }

  /** Suspends the saga to the database, if all its steps in flight wait for a long time. */
  async #suspendIfIdle(): Promise<void> {
    if (this.#waiting.size === 0) return
    const { clock, pollMs } = this.#engine
    const suspended = (): RowUpdate | undefined => {
      const { inFlight = [], undoing } = this.#saga
      const isIdle = inFlight.every((step) => this.#waiting.has(step) && !this.#signalFor(step))
      const due = Math.min(this.#deadline, ...inFlight.map((step) => this.#wakes.get(step) ?? 0))
      const isOver = undoing !== undefined || this.#abort.aborted || this.owned.stopping.aborted
      if (!isIdle || isOver || due <= clock.wall() + pollMs) return undefined
      return { state: 'waiting', due, progress: this.#progress() }
    }
    await this.owned.save(suspended)
  }
}
