import type { Clock } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import { Outage, type Report } from '@lockstep/process/internal'
import type { SqlSagaObserver } from './options.ts'

/** The events that only an engine with a database has. */
export class WorkerEvents {
  readonly #callbacks: Required<Pick<SqlSagaObserver, 'parked' | 'stalled'>>
  readonly #report: Report | undefined
  readonly #store: Outage | undefined

  constructor(observer: SqlSagaObserver | undefined, report: Report | undefined, clock: Clock) {
    this.#report = report
    this.#callbacks = guardedObserver(observer, ['parked', 'stalled'])
    report?.declare('parked', { hasError: false })
    this.#store = report && new Outage(report, 'store', clock)
  }

  parked(saga: string): void {
    this.#callbacks.parked(saga)
    this.#report?.('parked', 'error', { transaction: saga })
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
