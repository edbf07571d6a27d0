import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
  withFact,
} from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { type Report, reportTo, tracerRule } from '@lockstep/process/internal'
import type { Observer, Tracer } from '@lockstep/process/observe'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { anyDuration, checkIdOptions } from '../options.ts'
import type { WorkerLease } from '../worker-lease.ts'
import { type LeaseRules, soundLease } from './rules.ts'
import type { LentWorker, WorkerLeases } from './worker-leases.ts'
import { replacedRules } from '../replaced-rules.ts'

/** Options of `LeasedWorker`. */
export interface LeasedWorkerOptions {
  readonly leases: WorkerLeases
  /** The number of worker ids that the layout has room for. Default: as many as the store has. */
  readonly workersMax?: number
  /** Its `elapsed` measures the lease. Default: the clock of the system. */
  readonly clock?: InterruptibleClock
  /**
   * How long `open` waits for a lease store that reports a retry delay, such as a new Redis server. Default:
   * 60,000.
   */
  readonly waitMaxMs?: Milliseconds
  /** Receives the events of the lease. */
  readonly observer?: Partial<Observer> | undefined
  /** An OpenTelemetry tracer. Leasing the id gets a span. */
  readonly tracer?: Tracer | undefined
  /** Default: the correct rules. Labs replace them. */
  readonly [replacedRules]?: LeaseRules
}

/**
 * A leased worker id for `Snowflake.open`, renewed in the background.
 *
 * Close the generator first and the lease second. Then the generator can still save its mark.
 * `LeasedSnowflake` does this for you, and leases again after a loss.
 */
export class LeasedWorker implements WorkerLease {
  readonly workerId: number
  readonly mark: HighWaterMark
  /** Resolves when the lease store reports that the lease is lost, and after `close`. */
  readonly ended: Promise<void>
  readonly #lease: LentWorker
  readonly #clock: InterruptibleClock
  readonly #rules: LeaseRules
  readonly #report: Report | undefined
  readonly #renewals: Monitor
  readonly #cancellation = new Cancellation()
  #heldUntilMs: Milliseconds

  private constructor(
    lease: LentWorker,
    heldUntilMs: Milliseconds,
    { clock = systemClock, [replacedRules]: rules = soundLease, observer }: LeasedWorkerOptions,
  ) {
    this.workerId = lease.workerId
    this.mark = lease.mark
    this.#lease = lease
    this.#clock = clock
    this.#rules = rules
    this.#heldUntilMs = heldUntilMs
    this.#report = reportTo(observer, 'idgen', { workerId: lease.workerId })
    this.#report?.declare('lease-lost', { hasError: false })
    this.#report?.declare('lease-failed')
    this.#renewals = monitorOf({ observer, clock }, 'renewal')
    this.#report?.('leased', 'debug')
    this.ended = this.#maintainLease()
  }

  /** Leases an id. Rejects with `exhausted` if all ids are held, or with the lease store's error. */
  static async open(options: LeasedWorkerOptions): Promise<LeasedWorker> {
    checkIdOptions(options, {
      leases: option.required(option.having('lend')),
      workersMax: option.count(),
      clock: option.having('elapsed', 'sleep'),
      waitMaxMs: anyDuration,
      observer: option.any,
      tracer: tracerRule,
    })
    const { clock = systemClock, [replacedRules]: rules = soundLease } = options
    const inSpan = monitorOf({ tracer: options.tracer }, 'lease')
    const { requestedAtMs, lease } = await inSpan(() => requestLease(options, clock))
    const heldUntil = rules.heldUntil(requestedAtMs, clock.elapsed(), lease.forMs)
    return new LeasedWorker(lease, heldUntil, options)
  }

  heldUntilMs(): Milliseconds {
    return this.#heldUntilMs
  }

  /** Releases the id. No generator may use the id after this call. */
  async close(): Promise<void> {
    if (this.#cancellation.aborted) return
    this.#cancellation.cancel()
    this.#heldUntilMs = Number.NEGATIVE_INFINITY
    await this.#lease.release()
  }

  /** Closes the lease at the end of an `await using` block. A failure is ignored, because it is safe. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close().catch(() => undefined)
  }

  /** Renews the lease at every third of its TTL, and more often after a failure. */
  async #maintainLease(): Promise<void> {
    const { forMs } = this.#lease
    const options = { signal: this.#cancellation, background: true }
    let pauseMs = forMs / 3
    while (!this.#cancellation.aborted) {
      try {
        await this.#clock.sleep(pauseMs, options)
        if (!(await this.#renew())) return
        pauseMs = forMs / 3
      } catch {
        // Either this was closed, or the store is unreachable. Keep retrying while the lease runs out.
        pauseMs = forMs / 10
      }
    }
  }

  /** Resolves with false if the lease is lost for good. */
  async #renew(): Promise<boolean> {
    const requestedAtMs = this.#clock.elapsed()
    const isRenewed = await this.#renewals(() => this.#lease.renew())
    if (this.#cancellation.aborted) return false
    if (isRenewed) {
      const until = this.#rules.heldUntil(requestedAtMs, this.#clock.elapsed(), this.#lease.forMs)
      this.#heldUntilMs = Math.max(this.#heldUntilMs, until)
    } else {
      this.#heldUntilMs = this.#rules.heldAfterLoss(this.#heldUntilMs)
      this.#report?.('lease-lost', 'warn')
    }
    return isRenewed
  }
}

/** Leases an id and records when the request was sent. Retries if the store reports a retry delay. */
async function requestLease(
  { leases, workersMax, waitMaxMs = 60_000 }: LeasedWorkerOptions,
  clock: InterruptibleClock,
): Promise<{ readonly requestedAtMs: Milliseconds; readonly lease: LentWorker }> {
  const deadlineMs = clock.elapsed() + waitMaxMs
  for (;;) {
    const requestedAtMs = clock.elapsed()
    try {
      const lease = await leases.lend(workersMax)
      if (lease !== undefined) return { requestedAtMs, lease }
    } catch (error) {
      const retryAfterMs = error instanceof IdError ? error.retryAfterMs : undefined
      if (retryAfterMs === undefined || requestedAtMs + retryAfterMs > deadlineMs) throw error
      await clock.sleep(retryAfterMs)
      continue
    }
    const text = 'all worker ids are in use: allow more workers, or wait until a lease expires'
    throw withFact(new IdError('exhausted', text), { say: 'error.no-worker' })
  }
}
