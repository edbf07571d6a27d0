import type { Clock } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import { Outage } from '@lockstep/process/internal'
import { SagaEvents } from '../saga/saga-events.ts'
import type { SqlSagaObserver } from './options.ts'

/** Adds the events of an engine whose sagas are in a database. */
export class WorkerEvents extends SagaEvents {
  readonly #callbacks: Required<Pick<SqlSagaObserver, 'parked' | 'stalled'>>
  readonly #store: Outage | undefined

  constructor(observer: SqlSagaObserver | undefined, clock: Clock) {
    super(observer, clock)
    this.#callbacks = guardedObserver(observer, ['parked', 'stalled'])
    this.#store = this.report && new Outage(this.report, 'store', clock)
  }

  parked(saga: string): void {
    this.#callbacks.parked(saga)
    this.report?.('parked', 'error', { transaction: saga })
  }

  stalled(error: unknown): void {
    this.#callbacks.stalled(error)
    this.#store?.failed(error)
  }

  /** Runs periodic work on the database. Never rejects. */
  attempt(work: () => Promise<void>): Promise<void> {
    return work().then(
      () => this.#store?.succeeded(),
      (error: unknown) => this.stalled(error),
    )
  }
}
