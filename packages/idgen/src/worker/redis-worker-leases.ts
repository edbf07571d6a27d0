import { type RedisClient, type RedisCommands, redisDriver } from '@lockstep/drivers'
import { RedisCheck } from '@lockstep/drivers/internal'
import { type Milliseconds, type Randomness, systemRandomness } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError, storeFailure } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import {
  holderName,
  latestMark,
  leaseLost,
  leaseSettingRules,
  leaseSettings,
} from './lease-settings.ts'
import type { LeaseSettings, LentWorker, WorkerLeases } from './worker-leases.ts'

/**
 * The first lines of every script.
 *
 * Keys: the end of each lease, the holders, the marks, the server process with the time at which it
 * was first seen, and the layouts.
 *
 * A server that restarted or took over may have lost leases. So it lends nothing for the length of
 * one lease. During that time, holders that renew are entered again.
 */
const head = `
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
if redis.call('HGET', KEYS[4], 'run') ~= run then
  redis.call('HSET', KEYS[4], 'run', run, 'since', string.format('%.0f', now))
end
local waits = redis.call('HGET', KEYS[4], 'since') + ARGV[1] - now
local until_ms = string.format('%.0f', now + ARGV[1])`

/**
 * Values: the length of a lease, the holder, the number of workers, the latest mark with which an
 * id can be used soon. Ids with later marks come last.
 */
const lend = `${head}
if waits > 0 then return {'wait', string.format('%.0f', waits)} end
local id, late
for _, free in ipairs(redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', now)) do
  if tonumber(free) < tonumber(ARGV[3]) then
    if tonumber(redis.call('HGET', KEYS[3], free) or 0) <= tonumber(ARGV[4]) then id = free break end
    late = late or free
  end
end
if not id then
  for unused = 0, ARGV[3] - 1 do
    if not redis.call('ZSCORE', KEYS[1], unused) then id = tostring(unused) break end
  end
end
id = id or late
if not id then return {'none'} end
redis.call('ZADD', KEYS[1], until_ms, id)
redis.call('HSET', KEYS[2], id, ARGV[2])
return {'lent', id}`

/** Values: the length of a lease, the holder, the worker. */
const renew = `${head}
local holder = redis.call('HGET', KEYS[2], ARGV[3])
if holder ~= ARGV[2] and (holder or waits <= 0) then return {'lost'} end
redis.call('ZADD', KEYS[1], until_ms, ARGV[3])
redis.call('HSET', KEYS[2], ARGV[3], ARGV[2])
return {'renewed'}`

/** Values: the length of a lease, the holder, the worker. */
const release = `${head}
if redis.call('HGET', KEYS[2], ARGV[3]) == ARGV[2] then
  redis.call('ZADD', KEYS[1], now, ARGV[3])
  redis.call('HSET', KEYS[2], ARGV[3], '')
end
return {'released'}`

/** Values: the length of a lease, the holder, the worker, the mark. */
const save = `${head}
if redis.call('HGET', KEYS[2], ARGV[3]) ~= ARGV[2] then return {'lost'} end
redis.call('HSET', KEYS[3], ARGV[3], ARGV[4])
return {'saved'}`

/** Values: the length of a lease, the holder, the worker. */
const load = `${head}
return {redis.call('HGET', KEYS[3], ARGV[3]) or ''}`

const listLayouts = "return redis.call('HKEYS', KEYS[5])"

/** Values: the length of a lease, the layout. */
const addLayout = "return {redis.call('HSET', KEYS[5], ARGV[2], '')}"

/** Says where to keep the leases. */
export interface RedisWorkerLeasesOptions extends LeaseSettings {
  readonly redis: RedisClient
  /** The start of every key. Default: `lockstep:workers`. */
  readonly prefix?: string
  /** Whether a Redis is refused if it can evict a lease, whose worker id it would lend twice. Default: true. */
  readonly checksServer?: boolean
  /** Draws the names of holders. Default: the system's secure source. */
  readonly randomness?: Randomness
}

/**
 * Lends worker ids from Redis, by the clock of Redis.
 *
 * The marks are only as durable as that Redis. If it loses them, each worker id still has only one
 * holder. But a new holder with a clock that is behind could then repeat ids.
 */
export class RedisWorkerLeases implements WorkerLeases {
  readonly #redis: RedisCommands
  readonly #check: RedisCheck
  readonly #keys: readonly string[]
  readonly #workers: number
  readonly #leaseMs: Milliseconds
  readonly #randomness: Randomness
  readonly #settings: LeaseSettings

  constructor(options: RedisWorkerLeasesOptions) {
    checkIdOptions(options, {
      ...leaseSettingRules,
      redis: option.required(option.any),
      prefix: option.text,
      checksServer: option.flag,
      randomness: option.having('draw'),
    })
    const {
      redis,
      prefix = 'lockstep:workers',
      checksServer = true,
      randomness = systemRandomness,
      ...settings
    } = options
    const { workers, leaseMs } = leaseSettings(settings)
    this.#redis = redisDriver(redis)
    this.#check = new RedisCheck(redisDriver(redis), { checksServer })
    // The braces keep all keys on the same node of a Redis cluster.
    this.#keys = ['until', 'holders', 'marks', 'server', 'layouts'].map(
      (key) => `{${prefix}}:${key}`,
    )
    this.#workers = workers
    this.#leaseMs = leaseMs
    this.#randomness = randomness
    this.#settings = settings
  }

  /**
   * Lends an id. Rejects with `unavailable` and `retryAfterMs` while a new server may have lost
   * leases.
   */
  async lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    // Leases are rare, so each one asks. The policy may have changed since the last.
    await this.#check.now(this.#keys[0] as string).catch((error: unknown) => {
      throw storeFailure('Redis cannot lend worker ids', error)
    })
    const holder = holderName(this.#randomness)
    const latestMs = String(latestMark(this.#settings))
    const workers = String(Math.min(this.#workers, workersMax))
    const [said, value = ''] = await this.#run(lend, [holder, workers, latestMs])
    if (said === 'lent') return this.#lent(Number(value), holder)
    if (said === 'none') return undefined
    const text =
      'this Redis server is new and may have lost leases: it grants leases again once they have expired'
    throw new IdError('unavailable', text, { retryAfterMs: Number(value) })
  }

  #lent(workerId: number, holder: string): LentWorker {
    const own = [holder, String(workerId)]
    const said = async (script: string): Promise<string> => (await this.#run(script, own))[0] ?? ''
    return {
      workerId,
      forMs: this.#leaseMs,
      renew: async () => (await said(renew)) === 'renewed',
      release: async () => {
        await said(release)
      },
      mark: this.#markOf(workerId, holder),
    }
  }

  #markOf(workerId: number, holder: string): HighWaterMark {
    const own = [holder, String(workerId)]
    return {
      load: async () => {
        const [mark = ''] = await this.#run(load, own)
        return mark === '' ? undefined : Number(mark)
      },
      save: async (markMs) => {
        const [said] = await this.#run(save, [...own, String(Math.ceil(markMs))])
        if (said !== 'saved') throw leaseLost(workerId)
      },
      layouts: {
        list: () => this.#run(listLayouts, []),
        add: async (layout) => void (await this.#run(addLayout, [layout])),
      },
    }
  }

  async #run(script: string, values: readonly string[]): Promise<readonly string[]> {
    try {
      return await this.#redis.eval(script, this.#keys, [String(this.#leaseMs), ...values])
    } catch (error) {
      throw storeFailure('Redis did not answer for worker ids', error)
    }
  }
}
