import { type EtcdClient, type EtcdDriver, etcdDriver, type EtcdKey } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { retryOnConflict } from '../contention.ts'
import type { HighWaterMark } from '../high-water-mark.ts'
import { storeFailure } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import {
  freeWorker,
  latestMark,
  leaseLost,
  leaseSettingRules,
  leaseSettings,
} from './lease-settings.ts'
import type { LeaseSettings, LentWorker, WorkerLeases } from './worker-leases.ts'

/** Options of `EtcdWorkerLeases`. */
export interface EtcdWorkerLeasesOptions extends LeaseSettings {
  /** The client address, such as `http://127.0.0.1:2379`, or a driver. */
  readonly etcd: EtcdClient
  /** The key prefix. Default: `lockstep/workers`. */
  readonly prefix?: string
}

/**
 * Leases worker ids from etcd. Each id is a key attached to an etcd lease. TTLs are whole seconds, and etcd
 * extends very short ones.
 */
export class EtcdWorkerLeases implements WorkerLeases {
  readonly #etcd: EtcdDriver
  readonly #prefix: string
  readonly #settings: Required<LeaseSettings>

  constructor(options: EtcdWorkerLeasesOptions) {
    checkIdOptions(options, {
      ...leaseSettingRules,
      etcd: option.required(option.any),
      prefix: option.text,
    })
    const { etcd, prefix = 'lockstep/workers', ...settings } = options
    this.#etcd = etcdDriver(etcd)
    this.#prefix = prefix
    this.#settings = leaseSettings(settings)
  }

  async lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    const { lease, ttlMs } = await this.#etcd.grant(this.#settings.leaseMs).catch(fail)
    const granted = await retryOnConflict('the set of worker ids in etcd', async () => {
      const workerId = await this.#findFreeId(Math.min(this.#settings.workers, workersMax))
      if (workerId === undefined) return 'none'
      const key = this.#keyOf(`holder/${workerId}`)
      const isOurs = await this.#etcd.putIf({ key }, { key, value: lease, lease }).catch(fail)
      // Another node took this id first. There may be another free one.
      return isOurs ? this.#leaseOf(workerId, lease, ttlMs) : undefined
    })
    if (granted !== 'none') return granted
    await this.#etcd.revoke(lease).catch(fail)
    return undefined
  }

  async #findFreeId(workers: number): Promise<number | undefined> {
    const entries = await this.#etcd.list(this.#keyOf('')).catch(fail)
    const keys = new Map(entries.map(({ suffix, value }) => [suffix, value]))
    return freeWorker(workers, keys, latestMark(this.#settings))
  }

  #leaseOf(workerId: number, lease: string, forMs: Milliseconds): LentWorker {
    return {
      workerId,
      forMs,
      renew: () => this.#etcd.keepAlive(lease).catch(fail),
      release: () => this.#etcd.revoke(lease).catch(fail),
      mark: this.#markOf(workerId, lease),
    }
  }

  #markOf(workerId: number, lease: string): HighWaterMark {
    const key = this.#keyOf(`mark/${workerId}`)
    return {
      load: async () => {
        const mark = await this.#etcd.get(key).catch(fail)
        return mark && Number(mark.value)
      },
      save: async (markMs) => {
        const holder = { key: this.#keyOf(`holder/${workerId}`), lease }
        const put = { key, value: String(Math.ceil(markMs)) }
        if (!(await this.#etcd.putIf(holder, put).catch(fail))) throw leaseLost(workerId)
      },
      // Stored below `mark/`, because a role may be allowed to write only holders and marks.
      layouts: {
        list: async () =>
          (await this.#etcd.list(this.#keyOf('mark/layout/')).catch(fail)).map(
            ({ suffix }) => suffix,
          ),
        add: async (layout) => {
          const own = this.#keyOf(`mark/layout/${layout}`)
          await this.#etcd.putIf({ key: own }, { key: own, value: '' }).catch(fail)
        },
      },
    }
  }

  /** A prefix that fits into Latin-1 is encoded as Latin-1, so that all releases see the same leases. */
  #keyOf(suffix: string): EtcdKey {
    const key = `${this.#prefix}/${suffix}`
    const codes = Array.from(key, (letter) => letter.charCodeAt(0))
    return codes.every((code) => code <= 0xff) ? Uint8Array.from(codes) : key
  }
}

function fail(error: unknown): never {
  throw storeFailure('etcd did not answer a request for worker ids', error)
}
