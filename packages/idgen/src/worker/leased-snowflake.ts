import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
} from '@lockstep/process'
import { endsWithin, messageOf, option } from '@lockstep/process/async'
import type { NextOptions, SyncIdGenerator } from '../generator.ts'
import { closedError, IdError } from '../id-error.ts'
import { guardedIdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'
import type { SnowflakeForms } from '../snowflake/forms.ts'
import type { SnowflakeLayout } from '../snowflake/layout.ts'
import { layoutOf, type OpenSnowflakeOptions, snowflakeOptionRules } from '../snowflake/options.ts'
import { Snowflake } from '../snowflake/snowflake.ts'
import { LeasedWorker } from './leased-worker.ts'
import type { WorkerLeases } from './worker-leases.ts'

/** Says who lends the worker ids. `waitMaxMs` also limits how long `next` waits for a new one. */
export interface LeasedSnowflakeOptions extends Omit<OpenSnowflakeOptions, 'worker' | 'mark'> {
  readonly leases: WorkerLeases
}

/** One lease, and the generator that lives as long as this lease. */
interface Tenure {
  readonly worker: LeasedWorker
  readonly ids: Snowflake
}

/** The pause after the lender had no worker id, or did not answer. */
const leaseAgainMs: Milliseconds = 500
/** How often a waiting caller looks for a worker id. */
const lookAgainMs: Milliseconds = 20
const releaseMsMax: Milliseconds = 5_000

/**
 * A Snowflake that leases its worker id, and leases another one after a loss. The observer hears
 * `leaseLost` and `leased`. In between, `next` waits and `nextSync` throws `lease-lost`.
 *
 * Each lease gets a new generator, which begins above the mark of its worker id. So ids stay unique.
 * They stay in order unless the clock is behind the last id when the worker id changes.
 */
export class LeasedSnowflake implements SyncIdGenerator<bigint> {
  readonly layout: SnowflakeLayout
  readonly #options: LeasedSnowflakeOptions
  readonly #clock: InterruptibleClock
  readonly #closed = new Cancellation()
  #tenure: Tenure | undefined
  /** Why the last attempt to lease again failed. */
  #failure: unknown

  private constructor(options: LeasedSnowflakeOptions, tenure: Tenure) {
    this.layout = tenure.ids.layout
    this.#options = options
    this.#clock = options.clock ?? systemClock
    void this.#keepOn(tenure)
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
    })
    return new LeasedSnowflake(options, await beginTenure(options))
  }

  /** The present worker id; `undefined` between two leases, and after `close`. */
  get workerId(): number | undefined {
    return this.#tenure?.worker.workerId
  }

  nextSync(): bigint {
    return this.#ids().nextSync()
  }

  next(options?: NextOptions): Promise<bigint> {
    return this.#patiently(() => this.#ids().next(options), options)
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    return this.#patiently(() => this.#ids().nextBatch(count, options), options)
  }

  /** Returns this generator with its ids in another form. The result follows each new lease. */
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
      next: (options) => this.#patiently(() => ids().next(options), options),
      nextBatch: (count, options) =>
        this.#patiently(() => ids().nextBatch(count, options), options),
    }
  }

  /**
   * Saves the mark, and gives the worker id back.
   *
   * @throws {IdError} `unavailable` if the lender does not confirm this. The lease then ends by itself.
   */
  async close(): Promise<void> {
    const tenure = this.#tenure
    this.#closed.cancel()
    this.#tenure = undefined
    if (tenure !== undefined) await endTenure(tenure)
  }

  /** Closes the generator at the end of an `await using` block. A failure is ignored, because it is safe. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close().catch(() => undefined)
  }

  #ids(): Snowflake {
    if (this.#tenure !== undefined) return this.#tenure.ids
    if (this.#closed.aborted) throw closedError('this generator is closed')
    const cause = this.#failure
    const why = cause === undefined ? 'try again in a moment' : messageOf(cause)
    const text = `the worker id is lost, and there is no new one yet: ${why}`
    throw new IdError('lease-lost', text, { cause, retryAfterMs: leaseAgainMs })
  }

  async #patiently<Ids>(take: () => Promise<Ids>, options: NextOptions | undefined): Promise<Ids> {
    let untilMs: Milliseconds | undefined
    for (;;) {
      const tenure = this.#tenure
      try {
        return await take()
      } catch (error) {
        untilMs ??= this.#clock.elapsed() + (this.#options.waitMaxMs ?? 10_000)
        const mayPass = isLoss(error) || tenure !== this.#tenure
        if (!mayPass || this.#clock.elapsed() >= untilMs) throw error
        await this.#clock.sleep(lookAgainMs, options)
      }
    }
  }

  async #keepOn(first: Tenure): Promise<void> {
    const observer = guardedIdObserver(this.#options.observer)
    let tenure: Tenure | undefined = first
    while (tenure !== undefined) {
      if (!this.#closed.aborted) {
        this.#tenure = tenure
        observer?.leased?.(tenure.worker.workerId)
        await tenure.worker.ended
        if (this.#tenure !== tenure) return
        this.#tenure = undefined
        observer?.leaseLost?.(tenure.worker.workerId)
      }
      // The lender refuses the mark of a lost lease. The mark that it has is ahead, which is safe.
      const deadline = { clock: this.#clock, timeoutMs: releaseMsMax, background: true }
      await endsWithin(endTenure(tenure), deadline).catch(() => undefined)
      tenure = await this.#leaseAgain()
    }
  }

  /** Asks until there is a worker id; `undefined` once this generator is closed. */
  async #leaseAgain(): Promise<Tenure | undefined> {
    this.#failure = undefined
    while (!this.#closed.aborted) {
      try {
        return await beginTenure(this.#options, { waitMaxMs: 0 })
      } catch (error) {
        this.#failure = error
        await this.#clock.sleep(leaseAgainMs, { background: true })
      }
    }
    return undefined
  }
}

async function beginTenure(
  options: LeasedSnowflakeOptions,
  patience?: { readonly waitMaxMs: Milliseconds },
): Promise<Tenure> {
  const { leases, clock = systemClock } = options
  const workersMax = layoutOf(options).workerMax + 1
  const worker = await LeasedWorker.open({ leases, workersMax, clock, ...patience })
  try {
    return { worker, ids: await Snowflake.open({ ...options, worker, mark: worker.mark }) }
  } catch (error) {
    // The first error says more, and a lease that is not given back ends by itself.
    await worker.close().catch(() => undefined)
    throw error
  }
}

/** The generator goes first: only the holder of a lease can save its mark. */
async function endTenure({ ids, worker }: Tenure): Promise<void> {
  try {
    await ids.close()
  } finally {
    await worker.close()
  }
}

function isLoss(error: unknown): boolean {
  return error instanceof IdError && (error.code === 'lease-lost' || isLoss(error.cause))
}
