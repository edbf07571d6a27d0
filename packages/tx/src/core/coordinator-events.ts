import type { Clock } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import { Outage, Outages, type Report, reportTo } from '@lockstep/process/internal'
import type { TxObserver } from './observer.ts'
import type { BranchEnd } from './resource.ts'
import { TxError } from './tx-error.ts'

/** Tells a coordinator's observer what happens, by its callbacks and as events. */
export class CoordinatorEvents {
  readonly report: Report | undefined
  readonly #callbacks: Required<Omit<TxObserver, 'onEvent' | 'onDeclare'>>
  readonly #clock: Clock
  readonly #scans: Outages | undefined
  readonly #saves: Outage | undefined

  constructor(observer: TxObserver | undefined, clock: Clock, resources: readonly string[]) {
    this.report = reportTo(observer, 'tx')
    this.#callbacks = guardedObserver(observer, ['decided', 'recovered', 'damaged', 'failed'])
    this.#clock = clock
    this.#scans = this.report && new Outages(this.report, 'recovery', clock, resources)
    this.#saves = this.report && new Outage(this.report, 'log', clock)
    for (const name of ['rolled-back', 'outcome-unknown', 'refused', 'stopped'])
      this.report?.declare(name)
    for (const resource of resources) {
      this.report?.declare('commit-deferred', { resource })
      for (const outcome of ['committed', 'rolled-back', 'unknown'])
        this.report?.declare('damaged', { resource, outcome, hasError: false })
    }
  }

  /** Runs a transaction, and reports its outcome. */
  outcomeOf<Value>(transaction: string, run: () => Promise<Value>): Promise<Value> {
    const { report } = this
    if (report === undefined) return run()
    const beganMs = this.#clock.elapsed()
    const fields = () => ({ transaction, durationMs: this.#clock.elapsed() - beganMs })
    const running = run()
    running.then(
      () => report('committed', 'debug', fields()),
      (error: unknown) => {
        // The work may have thrown the error of another transaction, or of a saga.
        const isOwn = error instanceof TxError && error.transaction === transaction
        if (isOwn && error.code === 'outcome-unknown')
          report('outcome-unknown', 'error', { ...fields(), error })
        else report('rolled-back', 'warn', { ...fields(), error })
      },
    )
    return running
  }

  decided(transaction: string): void {
    this.#callbacks.decided(transaction)
  }

  /** A branch has not acknowledged its commit, and is left to recovery. */
  deferred(transaction: string, resource: string, error: unknown): never {
    this.report?.('commit-deferred', 'warn', { transaction, resource, error })
    throw error
  }

  recovered(transaction: string, resource: string, outcome: 'committed' | 'rolled-back'): void {
    this.#callbacks.recovered(transaction, resource, outcome)
    this.report?.('recovered', 'info', { transaction, resource, outcome })
  }

  damaged(transaction: string, resource: string, outcome: BranchEnd): void {
    this.#callbacks.damaged(transaction, resource, outcome)
    this.report?.('damaged', 'error', { transaction, resource, outcome })
  }

  failed(resource: string, error: unknown, transaction?: string): void {
    this.#callbacks.failed(resource, error)
    this.#scans?.of(resource).failed(error, transaction === undefined ? {} : { transaction })
  }

  logFailed(transaction: string, error: unknown): void {
    this.#callbacks.failed('decision log', error)
    this.#saves?.failed(error, { transaction })
  }

  logResumed(): void {
    this.#saves?.succeeded()
  }

  /** A scan of the resource has ended without a failure. */
  scanned(resource: string): void {
    this.#scans?.of(resource).succeeded()
  }
}
