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
 * The prelude of every script.
 *
 * Keys: the expiry of each lease, the holders, the marks with the field `layouts`, and the server process
 * with the time at which it was first seen. The last two arguments of every script are the quarantine and the
 * layouts of the holder.
 *
 * After a restart or failover, the server may have lost leases. It grants none during the quarantine, while
 * holders re-register with their layouts.
 */
const prelude = `
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
if redis.call('HGET', KEYS[4], 'run') ~= run then
  redis.call('HSET', KEYS[4], 'run', run, 'since', string.format('%.0f', now))
end
local waits = redis.call('HGET', KEYS[4], 'since') + ARGV[#ARGV - 1] - now
local until_ms = string.format('%.0f', now + ARGV[1])
local layouts = redis.call('HGET', KEYS[3], 'layouts') or ' '
for layout in string.gmatch(ARGV[#ARGV], '%S+') do
  if not string.find(layouts, ' ' .. layout .. ' ', 1, true) then
    layouts = layouts .. layout .. ' '
    redis.call('HSET', KEYS[3], 'layouts', layouts)
  end
end`

/**
 * Arguments: the lease TTL, the holder, the number of workers, the latest mark with which an id can be used
 * soon. Ids with later marks come last.
 */
const acquire = `${prelude}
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

/** Continues only for the holder of a worker id, or for one that the server has forgotten. */
const holderCheck = `${prelude}
local holder = redis.call('HGET', KEYS[2], ARGV[3])
if holder ~= ARGV[2] then
  if holder or waits <= 0 then return {'lost'} end
  redis.call('ZADD', KEYS[1], until_ms, ARGV[3])
  redis.call('HSET', KEYS[2], ARGV[3], ARGV[2])
end`

/** Arguments: the lease TTL, the holder, the worker. */
const renew = `${holderCheck}
redis.call('ZADD', KEYS[1], until_ms, ARGV[3])
return {'renewed'}`

/** Arguments: the lease TTL, the holder, the worker. */
const release = `${prelude}
if redis.call('HGET', KEYS[2], ARGV[3]) == ARGV[2] then
  redis.call('ZADD', KEYS[1], now, ARGV[3])
  redis.call('HSET', KEYS[2], ARGV[3], '')
end
return {'released'}`

/** Arguments: the lease TTL, the holder, the worker, the mark. */
const save = `${holderCheck}
redis.call('HSET', KEYS[3], ARGV[3], ARGV[4])
return {'saved'}`

/** Arguments: the lease TTL, the holder, the worker. */
const load = `${prelude}
return {redis.call('HGET', KEYS[3], ARGV[3]) or ''}`

const listLayouts = `${prelude}
return {layouts}`

/** Options of `RedisWorkerLeases`. */
export interface RedisWorkerLeasesOptions extends LeaseSettings {
  readonly redis: RedisClient
  /** The key prefix. Default: `lockstep:workers`. */
  readonly prefix?: string
  /**
   * The minimum time for which a new or emptied Redis grants no leases, and the maximum for which a holder
   * trusts an unrenewed lease. Must be equal in all stores with the same prefix. Default: 10,000.
   */
  readonly quarantineMs?: Milliseconds
  /**
   * True refuses a server that can evict a lease, and so grant a worker id twice. False accepts it, and by
   * default it causes one warning.
   */
  readonly checksServer?: boolean
  /** Generates holder names. Default: the system's secure source. */
  readonly randomness?: Randomness
}

/**
 * Leases worker ids from Redis, timed by the server's clock.
 *
 * The marks are only as durable as that Redis. If it loses them, each worker id still has only one holder.
 * But a new holder with a clock that is behind could then repeat ids.
 */
export class RedisWorkerLeases implements WorkerLeases {
  readonly #redis: RedisCommands
  readonly #check: RedisCheck
  readonly #keys: readonly string[]
  readonly #quarantineMs: Milliseconds
  readonly #randomness: Randomness
  readonly #settings: Required<LeaseSettings>

  constructor(options: RedisWorkerLeasesOptions) {
    checkIdOptions(options, {
      ...leaseSettingRules,
      redis: option.required(option.any),
      prefix: option.text,
      quarantineMs: leaseSettingRules.leaseMs,
      checksServer: option.flag,
      randomness: option.having('draw'),
    })
    const {
      redis,
      prefix = 'lockstep:workers',
      quarantineMs = 10_000,
      checksServer,
      randomness = systemRandomness,
      ...settings
    } = options
    this.#redis = redisDriver(redis)
    this.#check = new RedisCheck(redisDriver(redis), { checksServer })
    // The braces keep all keys on the same node of a Redis cluster.
    this.#keys = ['until', 'holders', 'marks', 'server'].map((key) => `{${prefix}}:${key}`)
    this.#quarantineMs = quarantineMs
    this.#randomness = randomness
    this.#settings = leaseSettings(settings)
  }

  /** Leases an id. Rejects with `unavailable` and `retryAfterMs` while a new server may have lost leases. */
  async lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    // Leases are rare, so each one rechecks the eviction policy, which may have changed.
    await this.#check.checkNow(this.#keys[0] as string).catch((error: unknown) => {
      throw storeFailure('Redis cannot lease worker ids', error)
    })
    const holder = holderName(this.#randomness)
    const latestMs = String(latestMark(this.#settings))
    const workers = String(Math.min(this.#settings.workers, workersMax))
    const [reply, value = ''] = await this.#run(acquire, [holder, workers, latestMs])
    if (reply === 'lent') return this.#leaseOf(Number(value), holder)
    if (reply === 'none') return undefined
    const text =
      'this Redis server is new and may have lost leases: it grants leases again once they have expired'
    throw new IdError('unavailable', text, { retryAfterMs: Number(value) })
  }

  #leaseOf(workerId: number, holder: string): LentWorker {
    const layouts = new Set<string>()
    const reply = async (script: string, ...values: readonly string[]): Promise<string> =>
      (await this.#run(script, [holder, String(workerId), ...values], layouts))[0] ?? ''
    const mark: HighWaterMark = {
      load: async () => {
        const text = await reply(load)
        return text === '' ? undefined : Number(text)
      },
      save: async (markMs) => {
        if ((await reply(save, String(Math.ceil(markMs)))) !== 'saved') throw leaseLost(workerId)
      },
      layouts: {
        list: async () => (await reply(listLayouts)).match(/\S+/g) ?? [],
        add: async (layout) => {
          layouts.add(layout)
          await reply(listLayouts)
        },
      },
    }
    return {
      workerId,
      // A store that finds no data cannot know how long the leases of other stores were.
      forMs: Math.min(this.#settings.leaseMs, this.#quarantineMs),
      renew: async () => (await reply(renew)) === 'renewed',
      release: async () => {
        await reply(release)
      },
      mark,
    }
  }

  async #run(
    script: string,
    values: readonly string[],
    layouts: Iterable<string> = [],
  ): Promise<readonly string[]> {
    const { leaseMs } = this.#settings
    // A holder of an earlier release trusts its whole lease.
    const last = [String(Math.max(leaseMs, this.#quarantineMs)), [...layouts].join(' ')]
    try {
      return await this.#redis.eval(script, this.#keys, [String(leaseMs), ...values, ...last])
    } catch (error) {
      throw storeFailure('Redis did not serve a request for worker ids', error)
    }
  }
}
