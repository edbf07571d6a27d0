import { DriverError, type RedisClient, type RedisDriver, redisDriver } from '@lockstep/drivers'
import {
  persistenceRisk,
  RedisCheck,
  reportRisks,
  type ServerRisk,
} from '@lockstep/drivers/internal'
import { option } from '@lockstep/process/async'
import { tracerRule } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { RegressionGuard, type IdRange } from '../regression-guard.ts'
import { batchFromStore, type IdGenerator, type NextOptions } from '../generator.ts'
import { storeFailure } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'

/** Options of `RedisCounter`. */
export interface RedisCounterOptions {
  readonly redis: RedisClient
  /** Holds the last id. A missing key counts as 0. Other programs may use `INCR` on it. */
  readonly key: string
  /**
   * True refuses a server that can evict or expire the key, or lose a write in a crash, and false accepts it. By
   * default it causes one warning. `no-appendfsync-on-rewrite yes` is such a risk too.
   */
  readonly checksServer?: boolean
  readonly observer?: IdObserver
  /** An OpenTelemetry tracer. Each load from the store gets a span. */
  readonly tracer?: Tracer
}

/**
 * Returns the counter's value before the increment, and 'expires' for a key with a TTL. Arguments: count, the
 * caller's last id, and `checksServer`. A counter behind that id is left unchanged, or rejected calls would advance it into other
 * callers' ids. Lua numbers have 53 bits, so the script compares strings.
 */
const take = `
local expires = ARGV[3] ~= 'false' and (tonumber(redis.pcall('PTTL', KEYS[1])) or -1) >= 0
if expires and ARGV[3] == 'true' then return {'', 'expires'} end
local at, known = redis.call('GET', KEYS[1]) or '0', ARGV[2]
if #at > #known or (#at == #known and at >= known) then redis.call('INCRBY', KEYS[1], ARGV[1]) end
if expires then return {at, 'expires'} end
return at`

const expiry: ServerRisk = {
  problem: 'the key has a TTL, so Redis will delete it and count from 1 again',
  remedy: 'remove the TTL with PERSIST',
  needsPowerLoss: false,
}

/** The counters with one client and one `checksServer` share a check, so that their calls keep their order. */
const checks = new WeakMap<RedisDriver, Map<true | undefined, RedisCheck>>()

function checkOf(redis: RedisDriver, checksServer: true | undefined): RedisCheck {
  const moreRisks = async (key: string): Promise<readonly ServerRisk[]> =>
    redis.syncPolicy === undefined ? [] : persistenceRisk(await redis.syncPolicy(key))
  const own = checks.get(redis) ?? new Map<true | undefined, RedisCheck>()
  const check = own.get(checksServer) ?? new RedisCheck(redis, { checksServer, moreRisks })
  checks.set(redis, own.set(checksServer, check))
  return check
}

/**
 * Issues 1, 2, 3 and so on from one key in Redis, with one round trip for each call.
 *
 * Ids can repeat unless Redis evicts only keys that expire, and syncs each write to its append-only file. They still
 * repeat after failover to a lagging replica. This object fails with `store-behind` while the key is behind
 * its own ids, but it knows nothing of other processes. `RedisSequence` survives such a loss, and needs a SQL
 * database for that.
 */
export class RedisCounter implements IdGenerator<bigint> {
  readonly #redis: RedisDriver
  readonly #checksServer: boolean | undefined
  readonly #key: string
  readonly #check: RedisCheck | undefined
  readonly #observer: IdObserver | undefined
  readonly #monitor: Monitor
  readonly #issued = new RegressionGuard()

  constructor(options: RedisCounterOptions) {
    checkIdOptions(options, {
      redis: option.required(option.any),
      key: option.required(option.text),
      checksServer: option.flag,
      observer: option.any,
      tracer: tracerRule,
    })
    const { checksServer } = options
    const redis = redisDriver(options.redis)
    this.#redis = redis
    this.#checksServer = checksServer
    this.#check = checksServer === false ? undefined : checkOf(redis, checksServer)
    this.#key = options.key
    this.#observer = guardedIdObserver(options.observer)
    this.#monitor = monitorOf(options, 'load', options.key)
  }

  async next(options?: NextOptions): Promise<bigint> {
    const [id] = await this.nextBatch(1, options)
    return id as bigint
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    const load = () => this.#monitor(() => this.#take(count))
    return batchFromStore(load, this.#observer, count, options)
  }

  async #take(count: number): Promise<readonly bigint[]> {
    const taken = await this.#issued.take(`counter '${this.#key}'`, (after) =>
      this.#request(count, after),
    )
    const { first } = taken as IdRange
    return Array.from({ length: count }, (_, index) => first + BigInt(index))
  }

  async #request(count: number, after: bigint): Promise<IdRange> {
    const key = this.#key
    await this.#check?.beforeWrite(key)?.catch((cause: unknown) => {
      throw storeFailure(`Redis cannot count '${key}'`, cause)
    })
    try {
      const [at = 'nothing', risk] = await this.#redis.eval(
        take,
        [key],
        [String(count), after < 0n ? '' : String(after), String(this.#checksServer)],
      )
      if (risk === 'expires') reportRisks([expiry], this.#checksServer, this.#redis)
      return { first: BigInt(at) + 1n, last: BigInt(at) + BigInt(count) }
    } catch (cause) {
      const isRefusal = cause instanceof DriverError && cause.code === 'unsupported-server'
      const text = isRefusal
        ? `Redis cannot count '${key}'`
        : `Redis did not count '${key}', which must hold a number below 2^63`
      throw storeFailure(text, cause)
    }
  }
}
