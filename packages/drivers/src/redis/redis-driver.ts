import { Cancellation } from '@lockstep/process'
import { checkOptions, option } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'
import { hasMethods } from '../methods.ts'
import type { RedisAdapter } from './adapter.ts'
import { ioRedisAdapter, type IoRedisClient } from './ioredis.ts'
import { nodeRedisAdapter, type NodeRedisClient } from './node-redis.ts'
import type { RedisCommands, RedisDriver } from './port.ts'
import { cachingScripts, checkingVersion, readEvictionPolicy, readSyncPolicy } from './scripts.ts'

/** A Redis argument: a driver, or the application's existing client. */
export type RedisClient = RedisCommands | IoRedisClient | NodeRedisClient

/** Options of `redisDriver`. */
export interface RedisOptions {
  /** Whether to check the server's version once. Default: true. */
  readonly checksVersion?: boolean
}

const drivers = new WeakMap<object, RedisDriver>()

/**
 * The driver for a `Redis` or a `Cluster` of `ioredis`, or for a client, a pool or a cluster of `redis`
 * (node-redis). Without options the same client always gets the same driver. A driver is returned as it is.
 *
 * By default, `ioredis` holds commands back while it has no connection. Set `maxRetriesPerRequest`
 * and `commandTimeout`, or callers will wait for a long time.
 *
 * @throws {DriverError} `unsupported-client`.
 */
export function redisDriver(client: RedisClient, options?: RedisOptions): RedisDriver {
  if (options !== undefined) return newDriver(client, options)
  const driver = drivers.get(client) ?? newDriver(client, {})
  drivers.set(client, driver)
  return driver
}

function newDriver(client: RedisClient, options: RedisOptions): RedisDriver {
  checkOptions(options, { checksVersion: option.flag })
  const has = (...methods: readonly string[]): boolean => hasMethods(client, 'eval', ...methods)
  if (has('evalSha')) return driverOf(nodeRedisAdapter(client as NodeRedisClient), options)
  if (has('evalsha')) return driverOf(ioRedisAdapter(client as IoRedisClient), options)
  if (has('subscribe', 'unsubscribe')) return client as RedisDriver
  if (has()) {
    const commands = client as RedisCommands
    return { eval: (...call) => commands.eval(...call), ...subscriptionsOf(undefined) }
  }
  const text =
    'this is not a Redis client that Lockstep knows. Give a Redis or Cluster of ioredis, a client, pool or cluster of node-redis, or an object with eval()'
  throw new DriverError('unsupported-client', text)
}

function driverOf(adapter: RedisAdapter, { checksVersion = true }: RedisOptions): RedisDriver {
  const { evalScript, evalSha, listen, wait, connection } = adapter
  return {
    eval: cachingScripts({
      evalScript: checksVersion ? checkingVersion(evalScript) : evalScript,
      evalSha,
    }),
    ...subscriptionsOf(listen),
    ...(wait && { wait }),
    connection,
    evictionPolicy: (key) => readEvictionPolicy(evalScript, key),
    syncPolicy: (key) => readSyncPolicy(adapter, key),
  }
}

function subscriptionsOf(
  listen: RedisAdapter['listen'],
): Pick<RedisDriver, 'subscribe' | 'unsubscribe'> {
  const ends = new Map<string, Cancellation>()
  const end = (channel: string): void => {
    ends.get(channel)?.cancel(new Error('the subscription was closed'))
    ends.delete(channel)
  }
  return {
    async subscribe(channel, listener) {
      if (listen === undefined) {
        throw new DriverError('unsupported-client', 'this Redis client cannot subscribe')
      }
      end(channel)
      const ended = new Cancellation()
      ends.set(channel, ended)
      await listen(channel, listener, ended)
    },
    unsubscribe: async (channel) => end(channel),
  }
}
