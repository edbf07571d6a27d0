import { type NodeZooKeeperSession, openZooKeeperSession } from '@lockstep/drivers'
import { option } from '@lockstep/process/async'
import { checkIdOptions } from '../options.ts'
import type { LentWorker, WorkerLeases } from './worker-leases.ts'
import {
  ZooKeeperWorkerLeases,
  type ZooKeeperWorkerLeasesOptions,
} from './zookeeper-worker-leases.ts'

/** Options of `ZooKeeperSessionLeases`. */
export interface ZooKeeperSessionLeasesOptions
  extends Omit<ZooKeeperWorkerLeasesOptions, 'zooKeeper'> {
  /** Creates a new client of `node-zookeeper-client` that is not connected yet. */
  readonly connect: () => NodeZooKeeperSession
}

/**
 * Leases the same worker ids as `ZooKeeperWorkerLeases`, but opens a session for each lease. A client whose session
 * has expired never connects again, so only these leases outlast an outage that is longer than the session timeout.
 *
 * @example
 * const connect = () => createClient('127.0.0.1:2181', { sessionTimeout: 10_000 })
 * const ids = await LeasedSnowflake.open({ leases: new ZooKeeperSessionLeases({ connect }) })
 */
export class ZooKeeperSessionLeases implements WorkerLeases {
  readonly #options: ZooKeeperSessionLeasesOptions

  constructor(options: ZooKeeperSessionLeasesOptions) {
    checkIdOptions(options, {
      connect: option.required(option.callback),
      workers: option.count(),
      path: option.text,
    })
    this.#options = options
  }

  async lend(workersMax?: number): Promise<LentWorker | undefined> {
    const { connect, ...settings } = this.#options
    const session = openZooKeeperSession(connect())
    let lease: LentWorker | undefined
    try {
      lease = await new ZooKeeperWorkerLeases({ ...settings, zooKeeper: session }).lend(workersMax)
    } finally {
      if (lease === undefined) session.close()
    }
    return (
      lease && {
        ...lease,
        renew: async () => !session.ended.aborted && (await lease.renew()),
        release: () => lease.release().finally(() => session.close()),
      }
    )
  }
}
