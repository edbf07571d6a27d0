import {
  assert,
  Cancellation,
  type InterruptibleClock,
  type Signal,
  throwIfAborted,
  unlessAborted,
} from '@lockstep/process'
import { backoffMs, type BackoffOptions, messageOf } from '@lockstep/process/async'
import { jitterOf } from '../core/jitter.ts'
import { asRestored } from '../core/typed-values.ts'
import { watchInput } from '../core/watched-input.ts'
import { traced, type Tracer } from '../core/tracing.ts'
import type { PlannedStep, StepCall } from './planned-step.ts'
import type { SagaRules } from './rules.ts'
import type { SagaEvents } from './saga-events.ts'
import type { SagaLog } from './saga-log.ts'

/** The context that all sagas of an engine share. */
export interface SagaContext {
  readonly log: Pick<SagaLog, 'saga' | 'write'>
  readonly clock: InterruptibleClock
  readonly rules: SagaRules
  readonly observer: Pick<SagaEvents, 'failed' | 'succeeded' | 'undoing'>
  readonly tracer: Tracer | undefined
  /** Aborted when the engine closes. A saga then stops where it is, and the next incarnation resumes it. */
  readonly closing: Signal
}

/** The pauses between the attempts of a step or a compensation. */
export const retryBackoff: BackoffOptions = { firstMs: 100, longestMs: 60_000 }

/** The result of a saga's forward phase. */
type ForwardResult = { readonly isDone: true } | { readonly isDone: false; readonly error: unknown }

/** Drives one saga to completion: forwards, or by compensation once a step has failed. */
export class SagaRun {
  readonly #id: string
  readonly #steps: readonly PlannedStep[]
  readonly #context: SagaContext
  /** The steps that may have had an effect. */
  readonly #begun: Set<string>
  /** The steps whose result is durable. The log shows a result before that. */
  /** The input for the retries and the compensation of each step that has begun. */
  readonly #inputs = new Map<string, () => unknown>()
  readonly #done: Set<string>
  /** Results that the log refused. The compensation gets them, unless a crash comes first. */
  readonly #unstored = new Map<string, unknown>()
  /** Aborted once the saga gives up. */
  readonly #forwardPhase = new Cancellation()

  /** `inFlight` are the steps that an earlier incarnation may have begun. */
  constructor(
    id: string,
    steps: readonly PlannedStep[],
    inFlight: readonly string[],
    context: SagaContext,
  ) {
    this.#begun = new Set(inFlight)
    this.#done = new Set(Object.keys(context.log.saga(id).results))
    this.#id = id
    this.#steps = steps
    this.#context = context
  }

  /**
   * Runs all steps, until `deadline` is aborted or one of them fails. The steps that are still running
   * then are waited for, but not longer than until `deadline`.
   *
   * @throws {SagaLogFailure}
   * @throws the reason of `closing`.
   */
  async forward(deadline: Signal): Promise<ForwardResult> {
    const { log, rules, closing } = this.#context
    const next = this.#newlyReady(this.#done)
    if (next.length > 0) await log.write({ type: 'resumed', id: this.#id, next })
    throwIfAborted(closing)
    const running = new Tasks()
    const called = new Set<string>()
    const stop = (): void => this.#forwardPhase.cancel(closing.reason)
    closing.addEventListener('abort', stop)
    try {
      do {
        if (deadline.aborted) {
          this.#forwardPhase.cancel(deadline.reason)
          break
        }
        const ready = this.#forwardPhase.aborted ? [] : rules.ready(this.#steps, this.#done)
        for (const step of this.#named(ready)) {
          if (called.has(step.name)) continue
          called.add(step.name)
          this.#begun.add(step.name)
          running.add(this.#run(step, deadline))
        }
      } while (await running.next(deadline))
    } finally {
      closing.removeEventListener('abort', stop)
    }
    if (this.#forwardPhase.aborted) {
      throwIfAborted(closing)
      return { isDone: false, error: this.#forwardPhase.reason }
    }
    const { results } = log.saga(this.#id)
    const isDone = [...this.#begun].every((step) => Object.hasOwn(results, step))
    assert(isDone, 'a saga succeeds only when every step that began is done')
    return { isDone }
  }

  /**
   * Compensates every step that may have had an effect, the last ones first. Retries until all succeed.
   *
   * @throws {SagaLogFailure}
   * @throws the reason of `closing`.
   */
  async backward(error: unknown): Promise<void> {
    const { log, rules, observer } = this.#context
    const { undoing, results } = log.saga(this.#id)
    if (undoing === undefined) {
      const steps = [...rules.toUndo(this.#begun, new Set(Object.keys(results)))]
      const stored = log.write({ type: 'undoing', id: this.#id, why: messageOf(error), steps })
      if (rules.whenToUndo() === 'stored') await stored
      observer.undoing(this.#id, error)
    }
    const running = new Tasks()
    const begun = new Set<string>()
    do {
      const left = new Set(log.saga(this.#id).undoing?.left)
      for (const step of this.#named(rules.undoable(this.#steps, left))) {
        if (begun.has(step.name)) continue
        begun.add(step.name)
        running.add(this.#compensate(step))
      }
    } while (await running.next())
    assert(
      log.saga(this.#id).undoing?.left.length === 0,
      'a saga is undone only when every step is',
    )
  }

  /** The steps that may begin once these are done, and that the log does not have in flight yet. */
  #newlyReady(done: ReadonlySet<string>): readonly string[] {
    const { log, rules } = this.#context
    const { inFlight = [] } = log.saga(this.#id)
    return rules.ready(this.#steps, done).filter((step) => !inFlight.includes(step))
  }

  #named(names: readonly string[]): readonly PlannedStep[] {
    return this.#steps.filter(({ name }) => names.includes(name))
  }

  /** Runs one step until it succeeds or has failed often enough. Rejects only if the log fails. */
  async #run(step: PlannedStep, deadline: Signal): Promise<void> {
    const { observer, tracer } = this.#context
    const run = (): Promise<unknown> => step.run(this.#callOf(step, this.#forwardPhase))
    let result: unknown
    for (let attempt = 1; ; attempt++) {
      try {
        result = await traced(tracer, 'step', { step: step.name }, run)
        observer.succeeded(step.name)
        break
      } catch (error) {
        observer.failed(this.#id, step.name, error, attempt < step.attempts)
        if (attempt >= step.attempts) return this.#forwardPhase.cancel(error)
        await this.#pause(attempt, this.#forwardPhase).catch(() => undefined)
        if (this.#forwardPhase.aborted || deadline.aborted) return
      }
    }
    // After `deadline`, the response is too late: the step is being compensated already.
    if (!deadline.aborted) await this.#store(step.name, result)
  }

  /** A result that cannot be stored ends the saga. Another attempt would return the same. */
  async #store(step: string, returned: unknown): Promise<void> {
    const { log, observer } = this.#context
    let result: unknown
    try {
      result = asRestored(returned)
    } catch (error) {
      this.#unstored.set(step, returned)
      observer.failed(this.#id, step, error, false)
      return this.#forwardPhase.cancel(error)
    }
    const done = new Set([...Object.keys(log.saga(this.#id).results), step])
    const next = this.#forwardPhase.aborted ? [] : this.#newlyReady(done)
    await log.write({ type: 'done', id: this.#id, step, result, next })
    this.#done.add(step)
  }

  async #compensate(step: PlannedStep): Promise<void> {
    const { log, observer, closing, tracer } = this.#context
    for (let attempt = 1; ; attempt++) {
      // A compensation must not get the aborted signal of the steps, or no request of it could succeed.
      const stopped = new Cancellation()
      const stop = (): void => stopped.cancel(closing.reason)
      closing.addEventListener('abort', stop)
      try {
        const { results } = log.saga(this.#id)
        // `undefined` would tell the compensation that the step may not have run.
        const result = Object.hasOwn(results, step.name)
          ? (results[step.name] ?? null)
          : this.#unstored.get(step.name)
        await traced(tracer, 'undo', { step: step.name }, async () =>
          step.undo?.(this.#callOf(step, stopped), result),
        )
        observer.succeeded(step.name)
        break
      } catch (error) {
        observer.failed(this.#id, step.name, error, true)
        await this.#pause(attempt, closing)
      } finally {
        closing.removeEventListener('abort', stop)
      }
    }
    await log.write({ type: 'undone', id: this.#id, step: step.name })
  }

  #callOf({ name }: PlannedStep, { signal }: Cancellation): StepCall {
    const { input: shared, results } = this.#context.log.saga(this.#id)
    const restored = this.#inputs.get(name)
    if (restored === undefined) this.#inputs.set(name, watchInput(name, shared))
    const input = restored === undefined ? shared : restored()
    return { key: `${this.#id}/${name}`, input, results, signal }
  }

  #pause(attempt: number, signal: Signal): Promise<void> {
    const { clock, rules } = this.#context
    const pauseMs = backoffMs(rules.backoff ?? retryBackoff, attempt - 1, jitterOf(clock))
    return clock.sleep(pauseMs, { signal, background: true })
  }
}

/** A set of concurrent tasks. */
class Tasks {
  readonly #running = new Set<Promise<void>>()
  #failure: { readonly error: unknown } | undefined

  add(task: Promise<void>): void {
    const ended = task
      .catch((error: unknown) => {
        this.#failure ??= { error }
      })
      .then(() => {
        this.#running.delete(ended)
      })
    this.#running.add(ended)
  }

  /**
   * Waits until one task has ended, or until the signal is aborted. Returns false if no task is running.
   *
   * @throws the error of the first task that failed.
   */
  async next(signal?: Signal): Promise<boolean> {
    const isRunning = this.#running.size > 0
    if (isRunning) await unlessAborted(Promise.race(this.#running), signal)
    if (this.#failure !== undefined) throw this.#failure.error
    return isRunning
  }
}
