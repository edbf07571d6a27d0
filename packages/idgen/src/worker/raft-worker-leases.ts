import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { retryOnConflict } from '../contention.ts'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import {
  freeWorker,
  latestMark,
  leaseLost,
  leaseSettingRules,
  leaseSettings,
} from './lease-settings.ts'
import type { LeaseSettings, LentWorker, WorkerLeases } from './worker-leases.ts'

/** The result of a call to the store. */
export type RaftAnswer<Value> =
  | { readonly type: 'ok'; readonly value: Value }
  | { readonly type: 'failed' | 'unknown'; readonly text: string }

/** Compares the revision or the lease of a key with a number. */
export interface RaftCompare {
  readonly key: string
  readonly target: 'createRevision' | 'lease'
  readonly is: 'equal'
  readonly than: number
}

/** A write of a transaction. */
export interface RaftPut {
  readonly type: 'put'
  readonly key: string
  readonly value: string
  readonly lease?: number
}

/** The functions of `StoreClient.try` of `@lockstep/raft` that this package uses. */
export interface RaftKeyValues {
  grant(
    ttlMs: Milliseconds,
  ): Promise<RaftAnswer<{ readonly lease: number; readonly ttlMs: Milliseconds }>>
  revoke(lease: number): Promise<RaftAnswer<unknown>>
  keepAlive(lease: number): Promise<RaftAnswer<Milliseconds>>
  range(range: {
    readonly key: string
    readonly end?: string
  }): Promise<
    RaftAnswer<{ readonly kvs: readonly { readonly key: string; readonly value: string }[] }>
  >
  txn(txn: {
    readonly compare: readonly RaftCompare[]
    readonly success: readonly RaftPut[]
  }): Promise<RaftAnswer<{ readonly succeeded: boolean }>>
}

/** Options of `RaftWorkerLeases`. */
export interface RaftWorkerLeasesOptions extends LeaseSettings {
  /** A `StoreClient`. */
  readonly raft: { readonly try: RaftKeyValues } | RaftKeyValues
  /** The key prefix. Default: `lockstep/workers`. */
  readonly prefix?: string
}

/** Leases worker ids from the store of `@lockstep/raft`. Each id is a key attached to a lease of the store. */
export class RaftWorkerLeases implements WorkerLeases {
  readonly #raft: RaftKeyValues
  readonly #prefix: string
  readonly #settings: Required<LeaseSettings>

  constructor(options: RaftWorkerLeasesOptions) {
    checkIdOptions(options, {
      ...leaseSettingRules,
      raft: option.required(option.any),
      prefix: option.text,
    })
    const { raft, prefix = 'lockstep/workers', ...settings } = options
    this.#raft = hasTry(raft) ? raft.try : raft
    this.#prefix = prefix
    this.#settings = leaseSettings(settings)
  }

  async lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    const { lease, ttlMs } = valueOf(await this.#raft.grant(this.#settings.leaseMs))
    const granted = await retryOnConflict('the set of worker ids in the store', async () => {
      const workerId = await this.#findFreeId(Math.min(this.#settings.workers, workersMax))
      if (workerId === undefined) return 'none'
      const key = this.#keyOf('holder', workerId)
      const isOurs = await this.#putIf(
        { key, target: 'createRevision', is: 'equal', than: 0 },
        { type: 'put', key, value: String(lease), lease },
      )
      // Another node took this id first. There may be another free one.
      return isOurs ? this.#leaseOf(workerId, lease, ttlMs) : undefined
    })
    if (granted !== 'none') return granted
    await this.#raft.revoke(lease)
    return undefined
  }

  async #findFreeId(workers: number): Promise<number | undefined> {
    return freeWorker(workers, await this.#listPrefix(this.#prefix), latestMark(this.#settings))
  }

  /** The values below a path, by key suffix. */
  async #listPrefix(path: string): Promise<ReadonlyMap<string, string>> {
    const start = `${path}/`
    // The end of all keys with this prefix: '0' is the character after '/'.
    const range = { key: start, end: `${path}0` }
    const { kvs } = valueOf(await this.#raft.range(range))
    return new Map(kvs.map(({ key, value }) => [key.slice(start.length), value]))
  }

  #leaseOf(workerId: number, lease: number, forMs: Milliseconds): LentWorker {
    return {
      workerId,
      forMs,
      renew: async () => valueOf(await this.#raft.keepAlive(lease)) > 0,
      release: async () => {
        // If the lease no longer exists, the id is free as well.
        await this.#raft.revoke(lease)
      },
      mark: this.#markOf(workerId, lease),
    }
  }

  #markOf(workerId: number, lease: number): HighWaterMark {
    const key = this.#keyOf('mark', workerId)
    return {
      load: async () => {
        const { kvs } = valueOf(await this.#raft.range({ key }))
        return kvs[0] === undefined ? undefined : Number(kvs[0].value)
      },
      save: async (markMs) => {
        const isSaved = await this.#putIf(
          { key: this.#keyOf('holder', workerId), target: 'lease', is: 'equal', than: lease },
          { type: 'put', key, value: String(Math.ceil(markMs)) },
        )
        if (!isSaved) throw leaseLost(workerId)
      },
      layouts: {
        list: async () => [...(await this.#listPrefix(`${this.#prefix}/layout`)).keys()],
        add: async (layout) => {
          const own = `${this.#prefix}/layout/${layout}`
          await this.#putIf(
            { key: own, target: 'createRevision', is: 'equal', than: 0 },
            { type: 'put', key: own, value: '' },
          )
        },
      },
    }
  }

  async #putIf(compare: RaftCompare, put: RaftPut): Promise<boolean> {
    const { succeeded } = valueOf(await this.#raft.txn({ compare: [compare], success: [put] }))
    return succeeded
  }

  #keyOf(what: 'holder' | 'mark', workerId: number): string {
    return `${this.#prefix}/${what}/${workerId}`
  }
}

function valueOf<Value>(response: RaftAnswer<Value>): Value {
  if (response.type === 'ok') return response.value
  throw new IdError(
    'unavailable',
    `the store did not answer a request for worker ids: ${response.text}`,
  )
}

/** Clients of earlier releases return outcomes directly, without `try`. */
function hasTry(raft: RaftWorkerLeasesOptions['raft']): raft is { readonly try: RaftKeyValues } {
  return 'try' in raft && 'grant' in raft.try
}
