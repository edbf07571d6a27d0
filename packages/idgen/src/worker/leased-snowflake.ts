import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
} from '@lockstep/process'
import { endsWithin, messageOf, option } from '@lockstep/process/async'
import { reportTo, tracerRule } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import type { NextOptions, SyncIdGenerator } from '../generator.ts'
import { closedError, IdError } from '../id-error.ts'
import { monitorOf } from '../monitor.ts'
import { guardedIdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'
import type { SnowflakeForms } from '../snowflake/forms.ts'
import type { SnowflakeLayout } from '../snowflake/layout.ts'
import { layoutOf, type OpenSnowflakeOptions, snowflakeOptionRules } from '../snowflake/options.ts'
import { Snowflake } from '../snowflake/snowflake.ts'
import { LeasedWorker } from './leased-worker.ts'
import type { WorkerLeases } from './worker-leases.ts'

/** Options of `LeasedSnowflake`. `waitMaxMs` also limits how long `next` waits for a new lease. */
export interface LeasedSnowflakeOptions extends Omit<OpenSnowflakeOptions, 'worker' | 'mark'> {
  readonly leases: WorkerLeases
  /** An OpenTelemetry tracer. Each attempt to lease a worker id gets a span. */
  readonly tracer?: Tracer
}

/** A lease and the generator bound to it. */
interface ActiveLease {
  readonly worker: LeasedWorker
  readonly ids: Snowflake
}

/** The retry delay after the lease store had no free worker id or did not respond. */
const retryDelayMs: Milliseconds = 500
/** How often a waiting caller polls for a worker id. */
const pollMs: Milliseconds = 20
const releaseMsMax: Milliseconds = 5_000

/**
 * A Snowflake that leases its worker id, and leases another one after a loss. The observer receives
 * `leaseLost` and `leased`. In between, `next` waits and `nextSync` throws `lease-lost`.
 *
 * Each lease gets a new generator, which begins above the mark of its worker id. So ids stay unique. They
 * stay in order unless the clock is behind the last id when the worker id changes.
 */
export class LeasedSnowflake implements SyncIdGenerator<bigint> {
  readonly layout: SnowflakeLayout
  readonly #options: LeasedSnowflakeOptions
  readonly #clock: InterruptibleClock
  readonly #closed = new Cancellation()
  #lease: ActiveLease | undefined
  /** Why the last attempt to lease again failed. */
  #failure: unknown

  private constructor(options: LeasedSnowflakeOptions, lease: ActiveLease) {
    this.layout = lease.ids.layout
    this.#options = options
    this.#clock = options.clock ?? systemClock
    void this.#maintainLease(lease)
  }

  /**
   * Leases the first worker id.
   *
   * @throws {IdError} `exhausted` if all worker ids are held, and the errors of `Snowflake.open`.
   */
  static async open(options: LeasedSnowflakeOptions): Promise<LeasedSnowflake> {
    checkIdOptions(options, {
      ...snowflakeOptionRules,
      leases: option.required(option.having('lend')),
      tracer: tracerRule,
    })
    return new LeasedSnowflake(options, await acquireLease(options))
  }

  /** The current worker id; `undefined` between two leases, and after `close`. */
  get workerId(): number | undefined {
    return this.#lease?.worker.workerId
  }

  nextSync(): bigint {
    return this.#ids().nextSync()
  }

  next(options?: NextOptions): Promise<bigint> {
    return this.#retryOnLeaseLoss(() => this.#ids().next(options), options)
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    return this.#retryOnLeaseLoss(() => this.#ids().nextBatch(count, options), options)
  }

  /** Returns this generator with its ids in another encoding. The result follows each new lease. */
  as<Name extends keyof SnowflakeForms>(form: Name): SyncIdGenerator<SnowflakeForms[Name]> {
    let last:
      | { readonly of: Snowflake; readonly ids: SyncIdGenerator<SnowflakeForms[Name]> }
      | undefined
    const ids = (): SyncIdGenerator<SnowflakeForms[Name]> => {
      const of = this.#ids()
      if (last?.of !== of) last = { of, ids: of.as(form) }
      return last.ids
    }
    return {
      nextSync: () => ids().nextSync(),
      next: (options) => this.#retryOnLeaseLoss(() => ids().next(options), options),
      nextBatch: (count, options) =>
        this.#retryOnLeaseLoss(() => ids().nextBatch(count, options), options),
    }
  }

  /**
   * Saves the mark, and releases the worker id.
   *
   * @throws {IdError} `unavailable` if the lease store does not confirm this. The lease then expires.
   */
  async close(): Promise<void> {
    const lease = this.#lease
    this.#closed.cancel()
    this.#lease = undefined
    if (lease !== undefined) await releaseLease(lease)
  }

  /** Closes the generator at the end of an `await using` block. A failure is ignored, because it is safe. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close().catch(() => undefined)
  }

  #ids(): Snowflake {
    if (this.#lease !== undefined) return this.#lease.ids
    if (this.#closed.aborted) throw closedError('this generator is closed')
    const cause = this.#failure
    const why = cause === undefined ? 'try again in a moment' : messageOf(cause)
    const text = `the worker id is lost, and there is no new one yet: ${why}`
    throw new IdError('lease-lost', text, { cause, retryAfterMs: retryDelayMs })
  }

  async #retryOnLeaseLoss<Ids>(
    take: () => Promise<Ids>,
    options: NextOptions | undefined,
  ): Promise<Ids> {
    let untilMs: Milliseconds | undefined
    for (;;) {
      const lease = this.#lease
      try {
        return await take()
      } catch (error) {
        untilMs ??= this.#clock.elapsed() + (this.#options.waitMaxMs ?? 10_000)
        const isTransient = isLoss(error) || lease !== this.#lease
        if (!isTransient || this.#clock.elapsed() >= untilMs) throw error
        await this.#clock.sleep(pollMs, options)
      }
    }
  }

  async #maintainLease(first: ActiveLease): Promise<void> {
    const observer = guardedIdObserver(this.#options.observer)
    let lease: ActiveLease | undefined = first
    while (lease !== undefined) {
      if (!this.#closed.aborted) {
        this.#lease = lease
        observer?.leased?.(lease.worker.workerId)
        await lease.worker.ended
        if (this.#lease !== lease) return
        this.#lease = undefined
        observer?.leaseLost?.(lease.worker.workerId)
      }
      // The store rejects the mark of a lost lease. Its stored mark is ahead, which is safe.
      const deadline = { clock: this.#clock, timeoutMs: releaseMsMax, background: true }
      await endsWithin(releaseLease(lease), deadline).catch(() => undefined)
      lease = await this.#reacquire()
    }
  }

  /** Retries until it gets a worker id; `undefined` once this generator is closed. */
  async #reacquire(): Promise<ActiveLease | undefined> {
    const { observer } = this.#options
    const monitor = monitorOf({ observer, clock: this.#clock }, 'lease')
    this.#failure = undefined
    while (!this.#closed.aborted) {
      try {
        const lease = await monitor(() => acquireLease(this.#options, { waitMaxMs: 0 }))
        reportTo(observer, 'idgen')?.('leased-again', 'info', { workerId: lease.worker.workerId })
        return lease
      } catch (error) {
        this.#failure = error
        await this.#clock.sleep(retryDelayMs, { background: true })
      }
    }
    return undefined
  }
}

async function acquireLease(
  options: LeasedSnowflakeOptions,
  limits?: { readonly waitMaxMs: Milliseconds },
): Promise<ActiveLease> {
  const { leases, clock = systemClock, observer, tracer } = options
  const workersMax = layoutOf(options).workerMax + 1
  const worker = await LeasedWorker.open({ leases, workersMax, clock, observer, tracer, ...limits })
  try {
    return { worker, ids: await Snowflake.open({ ...options, worker, mark: worker.mark }) }
  } catch (error) {
    // The first error is more useful, and an unreleased lease expires anyway.
    await worker.close().catch(() => undefined)
    throw error
  }
}

/** Closes the generator first: only the holder of a lease can save its mark. */
async function releaseLease({ ids, worker }: ActiveLease): Promise<void> {
  try {
    await ids.close()
  } finally {
    await worker.close()
  }
}

function isLoss(error: unknown): boolean {
  return error instanceof IdError && (error.code === 'lease-lost' || isLoss(error.cause))
}
