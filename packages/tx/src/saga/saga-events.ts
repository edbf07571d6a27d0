import type { Clock } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import { Outages, type Report, reportTo } from '@lockstep/process/internal'
import type { SagaObserver } from './observer.ts'

/** Tells the observer of a saga engine what happens, by its callbacks and as events. */
export class SagaEvents {
  readonly report: Report | undefined
  readonly #callbacks: Required<Omit<SagaObserver, 'onEvent'>>
  /** By the name of the step, so that a thousand sagas that wait for one system report one outage. */
  readonly #retries: Outages | undefined

  constructor(observer: SagaObserver | undefined, clock: Clock) {
    this.report = reportTo(observer, 'saga')
    for (const name of ['compensating', 'stopped']) this.report?.declare(name)
    this.#callbacks = guardedObserver(observer, ['failed', 'undoing', 'ended'])
    this.#retries = this.report && new Outages(this.report, 'step', clock)
  }

  /** A failure that is not retried becomes the error of `compensating`. */
  failed(saga: string, step: string, error: unknown, isRetried: boolean): void {
    this.#callbacks.failed(saga, step, error)
    if (isRetried) this.#retries?.of(step).failed(error, { transaction: saga })
  }

  /** A step or its compensation has returned. */
  succeeded(step: string): void {
    this.#retries?.of(step).succeeded()
  }

  undoing(saga: string, error: unknown): void {
    this.#callbacks.undoing(saga, error)
    this.report?.('compensating', 'warn', { transaction: saga, error })
  }

  ended(saga: string, end: 'done' | 'undone'): void {
    this.#callbacks.ended(saga, end)
    if (end === 'done') this.report?.('completed', 'debug', { transaction: saga })
    else this.report?.('compensated', 'info', { transaction: saga })
  }
}
