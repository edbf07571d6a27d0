import type { Row } from '../data-source.ts'
import type { Cache } from './cache.ts'
import { serializedCache } from './decorators.ts'

/** Says where a cache lives in Redis, and how large and old it may become. */
export interface RedisCacheOptions {
  /** The key of the hash that holds all results. Programs with the same key share the cache. */
  readonly key: string
  /** The hash ends this long after its first result. 60,000 by default. */
  readonly flushIntervalMs?: number
  /** A full hash gives up a random result for a new one. 1,024 by default. */
  readonly sizeMax?: number
}

/** One script, so that no hash stays without a time to live. */
const putScript = `
local hash, field = KEYS[1], ARGV[1]
if redis.call('HEXISTS', hash, field) == 0 and redis.call('HLEN', hash) >= tonumber(ARGV[4]) then
  redis.call('HDEL', hash, redis.call('HRANDFIELD', hash))
end
redis.call('HSET', hash, field, ARGV[2])
if redis.call('PTTL', hash) < 0 then redis.call('PEXPIRE', hash, ARGV[3]) end`

/**
 * Makes a second-level cache in Redis 6.2 or later, which several programs can share.
 *
 * `send` sends all commands over one connection: `(command) => client.sendCommand(command)`.
 *
 * @throws {RangeError} if a limit is not a positive integer.
 */
export function redisCache(
  send: (command: string[]) => Promise<unknown>,
  { key, flushIntervalMs = 60_000, sizeMax = 1_024 }: RedisCacheOptions,
): Cache<readonly Row[]> {
  const limits = [flushIntervalMs, sizeMax]
  if (!limits.every((limit) => Number.isSafeInteger(limit) && limit > 0))
    throw new RangeError('flushIntervalMs and sizeMax must be positive integers')
  const write = async (...command: string[]): Promise<void> => {
    await send(command)
  }
  return serializedCache({
    async get(field) {
      const text = await send(['HGET', key, field])
      return typeof text === 'string' ? text : undefined
    },
    put: (field, text) => write('EVAL', putScript, '1', key, field, text, ...limits.map(String)),
    remove: (field) => write('HDEL', key, field),
    clear: () => write('DEL', key),
  })
}
