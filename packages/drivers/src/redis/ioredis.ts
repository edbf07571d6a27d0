import type { Milliseconds } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import type { RedisAdapter } from './adapter.ts'

/** What Lockstep uses of a `Redis` or a `Cluster` of `ioredis`, to run scripts. */
export interface IoRedisClient {
  eval(script: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
  evalsha(digest: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
}

/** What Lockstep uses of a connection of `ioredis` that only subscribes. */
export interface IoRedisSubscriber {
  on(event: 'error' | 'ready', heard: () => void): unknown
  on(event: 'message', heard: (channel: string, message: string) => void): unknown
  subscribe(channel: string): Promise<unknown>
  disconnect(): void
}

/** The options in which such a connection differs from the client that was given. */
export interface IoRedisSubscriberOptions {
  readonly autoResubscribe: boolean
  readonly enableOfflineQueue: boolean
  readonly lazyConnect: boolean
  readonly maxRetriesPerRequest: null
}

interface FullClient extends IoRedisClient {
  readonly isCluster?: boolean
  /** The socket. Each connection has a new one. */
  readonly stream?: unknown
  duplicate(options?: IoRedisSubscriberOptions): IoRedisSubscriber
  config(verb: 'GET', name: string): Promise<unknown>
  wait(replicas: number, forMs: Milliseconds): Promise<number>
}

/**
 * The first subscription waits for the connection, and every lost connection is made again.
 *
 * `ioredis` must not subscribe again by itself. It drops that promise, so a failure would end the program.
 */
const subscriberOptions: IoRedisSubscriberOptions = {
  autoResubscribe: false,
  enableOfflineQueue: true,
  lazyConnect: false,
  maxRetriesPerRequest: null,
}

export function ioRedisAdapter(given: IoRedisClient): RedisAdapter {
  const client = given as FullClient
  const isCluster = client.isCluster === true
  const listen: RedisAdapter['listen'] = async (channel, heard, ended) => {
    const own = isCluster ? client.duplicate() : client.duplicate(subscriberOptions)
    ended.addEventListener('abort', () => own.disconnect())
    own.on('error', () => undefined)
    own.on('message', (_, message) => heard(message))
    await own.subscribe(channel)
    own.on('ready', () => void own.subscribe(channel).catch(() => undefined))
  }
  const canWait = hasMethods(client, 'wait') && !isCluster
  return {
    byText: (script, keys, values) => client.eval(script, keys.length, ...keys, ...values),
    byDigest: (digest, keys, values) => client.evalsha(digest, keys.length, ...keys, ...values),
    listen: hasMethods(client, 'duplicate') ? listen : undefined,
    wait: canWait ? (replicas, forMs) => client.wait(replicas, forMs) : undefined,
    configGet: async (name) => client.config('GET', name),
    connection: () => client.stream,
  }
}
