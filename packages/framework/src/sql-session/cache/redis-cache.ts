import { type RedisClient, redisDriver } from '@lockstep/drivers'
import { checkOptions, option, Semaphore } from '@lockstep/process/async'
import type { Row } from '../data-source.ts'
import type { Cache } from './cache.ts'
import { serializedCache } from './decorators.ts'

/** Options of `redisCache`: its key, TTL and size. */
export interface RedisCacheOptions {
  /** The key of the hash that holds all results. Applications with the same key share the cache. */
  readonly key: string
  /** The hash expires this long after its first result. 60,000 by default. */
  readonly flushIntervalMs?: number
  /** A full hash evicts a random result for a new one. 1,024 by default. */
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

/** Sends one command over the same connection as all others. */
type Send = (command: string[]) => Promise<unknown>

/** A command on the hash, as a script whose reply is a list. A missing field gives an empty one. */
const commandScript = `
local reply = redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))
if type(reply) == 'string' then return {reply} end
return {}`

/** A driver may reorder concurrent scripts, and a cache must not, so they are serialized. */
function senderOf(client: RedisClient): Send {
  const redis = redisDriver(client)
  const mutex = new Semaphore()
  return ([name = '', first = '', ...rest]) =>
    mutex.run(async () => {
      const [reply] = await (name === 'EVAL'
        ? redis.eval(first, rest.slice(1, 2), rest.slice(2))
        : redis.eval(commandScript, [first], [name, ...rest]))
      return reply
    })
}

/**
 * Creates a second-level cache in Redis 6.2 or later, which several applications can share.
 *
 * `redis` is a client of `ioredis` or node-redis. Instead, a function may send all commands over one
 * connection, which pipelines them: `(command) => client.sendCommand(command)`.
 *
 * @throws {InvalidOptionError} if a limit is not a positive integer.
 */
export function redisCache(
  redis: RedisClient | Send,
  options: RedisCacheOptions,
): Cache<readonly Row[]> {
  checkOptions(options, {
    key: option.required(option.text),
    flushIntervalMs: option.count(),
    sizeMax: option.count(),
  })
  const { key, flushIntervalMs = 60_000, sizeMax = 1_024 } = options
  const limits = [flushIntervalMs, sizeMax]
  const send = typeof redis === 'function' ? redis : senderOf(redis)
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
