import {
  type RedisClient,
  type RedisCommands,
  type RedisDriver,
  redisDriver,
} from '@lockstep/drivers'
import {
  persistenceRisk,
  RedisCheck,
  refuseRisks,
  type ServerRisk,
} from '@lockstep/drivers/internal'
import { orAborted, throwIfAborted } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { RegressionGuard, type IdRange } from '../regression-guard.ts'
import { checkBatch, type IdGenerator, type NextOptions } from '../generator.ts'
import { storeFailure } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'

/** Options of `RedisCounter`. */
export interface RedisCounterOptions {
  readonly redis: RedisClient
  /** Holds the last id. A missing key counts as 0. Other programs may use `INCR` on it. */
  readonly key: string
  /**
   * Whether to reject a server that can evict or expire the key, or lose a write in a crash. Default: true.
   * `no-appendfsync-on-rewrite yes` is rejected too.
   */
  readonly checksServer?: boolean
}

/**
 * Returns the counter's value before the increment. Arguments: count, the caller's last id, and '1' to reject
 * a key with a TTL. A counter behind that id is left unchanged, or rejected calls would advance it into other
 * callers' ids. Lua numbers have 53 bits, so the script compares strings.
 */
const take = `
if ARGV[3] == '1' and (tonumber(redis.pcall('PTTL', KEYS[1])) or -1) >= 0 then return 'expires' end
local at, known = redis.call('GET', KEYS[1]) or '0', ARGV[2]
if #at > #known or (#at == #known and at >= known) then redis.call('INCRBY', KEYS[1], ARGV[1]) end
return at`

const expiry: ServerRisk = {
  problem: 'the key has a TTL, so Redis will delete it and count from 1 again',
  remedy: 'remove the TTL with PERSIST',
  needsPowerLoss: false,
}

/** The counters of one client share a check, so that their calls keep their order. */
const checks = new WeakMap<RedisDriver, RedisCheck>()

function checkOf(redis: RedisDriver): RedisCheck {
  const moreRisks = async (key: string): Promise<readonly ServerRisk[]> =>
    persistenceRisk(await redis.syncPolicy?.(key))
  const check = checks.get(redis) ?? new RedisCheck(redis, { checksServer: true, moreRisks })
  checks.set(redis, check)
  return check
}

/**
 * Issues 1, 2, 3 and so on from one key in Redis, with one round trip for each call.
 *
 * It needs a Redis that evicts only keys that expire, and syncs each write to its append-only file. Ids still
 * repeat after failover to a lagging replica. This object fails with `store-behind` while the key is behind
 * its own ids, but it knows nothing of other processes. `RedisSequence` survives such a loss, and needs a SQL
 * database for that.
 */
export class RedisCounter implements IdGenerator<bigint> {
  readonly #redis: RedisCommands
  readonly #key: string
  readonly #check: RedisCheck | undefined
  readonly #issued = new RegressionGuard()

  constructor(options: RedisCounterOptions) {
    checkIdOptions(options, {
      redis: option.required(option.any),
      key: option.required(option.text),
      checksServer: option.flag,
    })
    const { checksServer = true } = options
    const redis = redisDriver(options.redis)
    this.#redis = redis
    this.#check = checksServer ? checkOf(redis) : undefined
    this.#key = options.key
  }

  next(options?: NextOptions): Promise<bigint> {
    return this.#firstOf(1, options)
  }

  async nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    checkBatch(count)
    if (count === 0) return []
    const first = await this.#firstOf(count, options)
    return Array.from({ length: count }, (_, index) => first + BigInt(index))
  }

  async #firstOf(count: number, { signal }: NextOptions = {}): Promise<bigint> {
    throwIfAborted(signal)
    const taken = this.#issued.take(`counter '${this.#key}'`, (after) =>
      this.#request(count, after),
    )
    return ((await orAborted(taken, signal)) as IdRange).first
  }

  async #request(count: number, after: bigint): Promise<IdRange> {
    const key = this.#key
    await this.#check?.beforeWrite(key)?.catch((cause: unknown) => {
      throw storeFailure(`Redis cannot count '${key}'`, cause)
    })
    try {
      const [at = 'nothing'] = await this.#redis.eval(
        take,
        [key],
        [String(count), after < 0n ? '' : String(after), this.#check ? '1' : '0'],
      )
      if (at === 'expires') refuseRisks([expiry])
      return { first: BigInt(at) + 1n, last: BigInt(at) + BigInt(count) }
    } catch (cause) {
      const text = `Redis did not count '${key}', which must hold a number below 2^63`
      throw storeFailure(text, cause)
    }
  }
}
