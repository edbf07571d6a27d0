import { type ZooKeeperClient, type ZooKeeperDriver, zooKeeperDriver } from '@lockstep/drivers'
import { messageOf, option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError, storeFailure } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import { leaseLost } from './lease-settings.ts'
import type { LentWorker, WorkerLeases } from './worker-leases.ts'

/** Options of `ZooKeeperWorkerLeases`. */
export interface ZooKeeperWorkerLeasesOptions {
  /** A connected client of `node-zookeeper-client`. */
  readonly zooKeeper: ZooKeeperClient
  /** The number of worker ids, counted from 0. Default: 1,024. */
  readonly workers?: number
  /**
   * The root znode. Default: `/lockstep/workers`. The client needs all rights below its `leases` and `marks`, and
   * none on it.
   */
  readonly path?: string
}

/**
 * Leases worker ids through ephemeral sequential znodes.
 *
 * The id is the znode's sequence number modulo the worker count, so an id is reused as late as possible. All
 * of a client's leases end with its session.
 */
export class ZooKeeperWorkerLeases implements WorkerLeases {
  readonly #zooKeeper: ZooKeeperDriver
  readonly #workers: number
  readonly #path: string
  readonly #leases: string

  constructor(options: ZooKeeperWorkerLeasesOptions) {
    checkIdOptions(options, {
      zooKeeper: option.required(option.any),
      workers: option.count(),
      path: option.text,
    })
    const { zooKeeper, workers = 1024, path = '/lockstep/workers' } = options
    this.#zooKeeper = zooKeeperDriver(zooKeeper)
    this.#workers = workers
    this.#path = path
    this.#leases = `${path}/leases`
  }

  lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    const fitting = Math.min(this.#workers, workersMax)
    // Without an alias, earlier releases decode the id correctly only if the modulus is their own.
    const workers = this.#zooKeeper.createEphemeral === undefined ? this.#workers : fitting
    return this.#translateErrors(async () => {
      await this.#zooKeeper.ensure(this.#leases)
      for (let attempt = 0; attempt <= workers; attempt++) {
        const path = await this.#zooKeeper.createEphemeralSequential(`${this.#leases}/w${workers}-`)
        const number = numberOf(path)
        const workerId = number % workers
        const isFree = async (): Promise<boolean> =>
          !(await this.#zooKeeper.children(this.#leases)).some((other) =>
            this.#idsOf(other, number, fitting).includes(workerId),
          )
        const own = [path]
        if (workerId < fitting && (await isFree())) {
          own.push(...(await this.#alias(number, workerId)))
          if (own.length === 1 || (await isFree())) return this.#leaseOf(workerId, path, own)
        }
        await this.#remove(own)
      }
      return undefined
    })
  }

  /**
   * The worker ids that another znode denies to the znode `number`. Of two znodes with one id, the earlier
   * wins.
   *
   * A name includes its modulus, except in earlier releases: theirs was `workers`, which had to fit the
   * layout. Such a znode counts even if it is later, because it may have missed the alias.
   */
  #idsOf(name: string, number: number, fitting: number): readonly number[] {
    const [, workers] = /^w(\d*)-/.exec(name) ?? []
    const other = numberOf(name)
    if (workers === '') return [other % this.#workers, other % fitting]
    return workers !== undefined && other < number ? [other % Number(workers)] : []
  }

  /**
   * Earlier releases take the last ten digits of each name modulo their own `workers`. A holder therefore
   * adds a znode whose digits are its worker id, which they all decode correctly. Resolves with the added
   * znodes.
   */
  async #alias(number: number, workerId: number): Promise<readonly string[]> {
    if (number === workerId || this.#zooKeeper.createEphemeral === undefined) return []
    const path = `${this.#leases}/alias${number}-${String(workerId).padStart(10, '0')}`
    await this.#zooKeeper.createEphemeral(path)
    return [path]
  }

  async #remove(paths: readonly string[]): Promise<void> {
    await Promise.all(paths.map((path) => this.#zooKeeper.remove(path)))
  }

  #leaseOf(workerId: number, path: string, own: readonly string[]): LentWorker {
    return {
      workerId,
      forMs: this.#zooKeeper.sessionMs(),
      // Any request of the client keeps its session alive.
      renew: () => this.#translateErrors(() => this.#zooKeeper.exists(path)),
      release: () => this.#translateErrors(() => this.#remove(own)),
      mark: this.#markOf(workerId, path),
    }
  }

  #markOf(workerId: number, holder: string): HighWaterMark {
    const path = `${this.#path}/marks/${workerId}`
    // Stored below `marks`, because an ACL may allow only `leases` and `marks`.
    const layouts = `${this.#path}/marks/layouts`
    return {
      load: () =>
        this.#translateErrors(async () => {
          await this.#zooKeeper.ensure(path)
          const text = await this.#zooKeeper.read(path)
          return text === '' ? undefined : Number(text)
        }),
      save: (markMs) =>
        this.#translateErrors(async () => {
          await this.#zooKeeper.ensure(path)
          const mark = String(Math.ceil(markMs))
          if (!(await this.#zooKeeper.writeIf(holder, path, mark))) throw leaseLost(workerId)
        }),
      layouts: {
        list: () =>
          this.#translateErrors(async () => {
            await this.#zooKeeper.ensure(layouts)
            return this.#zooKeeper.children(layouts)
          }),
        add: (layout) =>
          this.#translateErrors(() => this.#zooKeeper.ensure(`${layouts}/${layout}`)),
      },
    }
  }

  async #translateErrors<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (error) {
      if (messageOf(error).includes('NO_AUTH')) {
        const text = `ZooKeeper refuses: allow the client to read, write, create and delete below ${this.#leases} and ${this.#path}/marks`
        throw new IdError('unavailable', text, { kind: 'invalid', cause: error })
      }
      throw storeFailure('ZooKeeper did not answer a request for worker ids', error)
    }
  }
}

/** The sequence number that the server appended. */
function numberOf(path: string): number {
  return Number(path.slice(-10))
}
