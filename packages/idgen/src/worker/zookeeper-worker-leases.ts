import { type ZooKeeperClient, type ZooKeeperDriver, zooKeeperDriver } from '@lockstep/drivers'
import { option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { storeFailure } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import { leaseLost } from './lease-settings.ts'
import type { LentWorker, WorkerLeases } from './worker-leases.ts'

/** Says where to keep the leases. */
export interface ZooKeeperWorkerLeasesOptions {
  /** A connected client of `node-zookeeper-client`. */
  readonly zooKeeper: ZooKeeperClient
  /** The number of worker ids, counted from 0. Default: 1,024. */
  readonly workers?: number
  /** The node above all others. Default: `/lockstep/workers`. */
  readonly path?: string
}

/**
 * Lends worker ids with ephemeral sequential nodes of ZooKeeper.
 *
 * The id is the number of the node, and it starts again from 0 after the last one. So an id rests
 * as long as possible before it is lent again. All ids of a client end with its session.
 */
export class ZooKeeperWorkerLeases implements WorkerLeases {
  readonly #zooKeeper: ZooKeeperDriver
  readonly #workers: number
  readonly #path: string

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
  }

  lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    const workers = Math.min(this.#workers, workersMax)
    return this.#asked(async () => {
      const leases = `${this.#path}/leases`
      await this.#zooKeeper.ensure(leases)
      for (let attempt = 0; attempt <= workers; attempt++) {
        const path = await this.#zooKeeper.createEphemeralSequential(`${leases}/w${workers}-`)
        const number = numberOf(path)
        const others = await this.#zooKeeper.children(leases)
        const workerId = number % workers
        // If two nodes have the same id, the later one sees the earlier one and gives way.
        const isOurs = !others.some(
          (other) => numberOf(other) < number && this.#workerOf(other) === workerId,
        )
        if (isOurs) return this.#lent(workerId, path)
        await this.#zooKeeper.remove(path)
      }
      return undefined
    })
  }

  /** A name says by how many workers its number is divided. Those of earlier releases do not. */
  #workerOf(name: string): number {
    return numberOf(name) % Number(/^w(\d+)-/.exec(name)?.[1] ?? this.#workers)
  }

  #lent(workerId: number, path: string): LentWorker {
    return {
      workerId,
      forMs: this.#zooKeeper.sessionMs(),
      // Any request of the client keeps its session alive.
      renew: () => this.#asked(() => this.#zooKeeper.exists(path)),
      release: () => this.#asked(() => this.#zooKeeper.remove(path)),
      mark: this.#markOf(workerId, path),
    }
  }

  #markOf(workerId: number, holder: string): HighWaterMark {
    const path = `${this.#path}/marks/${workerId}`
    const layouts = `${this.#path}/layouts`
    return {
      load: () =>
        this.#asked(async () => {
          await this.#zooKeeper.ensure(path)
          const text = await this.#zooKeeper.read(path)
          return text === '' ? undefined : Number(text)
        }),
      save: (markMs) =>
        this.#asked(async () => {
          await this.#zooKeeper.ensure(path)
          const mark = String(Math.ceil(markMs))
          if (!(await this.#zooKeeper.writeIf(holder, path, mark))) throw leaseLost(workerId)
        }),
      layouts: {
        list: () =>
          this.#asked(async () => {
            await this.#zooKeeper.ensure(layouts)
            return this.#zooKeeper.children(layouts)
          }),
        add: (layout) => this.#asked(() => this.#zooKeeper.ensure(`${layouts}/${layout}`)),
      },
    }
  }

  async #asked<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work()
    } catch (error) {
      throw storeFailure('ZooKeeper did not answer for worker ids', error)
    }
  }
}

/** Returns the ten digits that the server added. */
function numberOf(path: string): number {
  return Number(path.slice(-10))
}
