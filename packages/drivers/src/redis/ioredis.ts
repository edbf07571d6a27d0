import type { Milliseconds } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import type { RedisAdapter } from './adapter.ts'

/** The scripting methods that Lockstep uses of an `ioredis` `Redis` or `Cluster`. */
export interface IoRedisClient {
  eval(script: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
  evalsha(digest: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
}

/** The methods that Lockstep uses of an `ioredis` subscriber connection. */
export interface IoRedisSubscriber {
  on(event: 'error' | 'ready', listener: () => void): unknown
  on(event: 'message', listener: (channel: string, message: string) => void): unknown
  subscribe(channel: string): Promise<unknown>
  disconnect(): void
}

/** The options that a subscriber connection overrides in the application's client. */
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
 * The first subscription waits for the connection, and the client always reconnects.
 *
 * `ioredis` must not resubscribe by itself: it leaves that promise unhandled, so a failure would crash the
 * process.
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
  const listen: RedisAdapter['listen'] = async (channel, listener, ended) => {
    const subscriber = isCluster ? client.duplicate() : client.duplicate(subscriberOptions)
    ended.addEventListener('abort', () => subscriber.disconnect())
    subscriber.on('error', () => undefined)
    subscriber.on('message', (_, message) => listener(message))
    await subscriber.subscribe(channel)
    subscriber.on('ready', () => void subscriber.subscribe(channel).catch(() => undefined))
  }
  const canWait = hasMethods(client, 'wait') && !isCluster
  return {
    evalScript: (script, keys, values) => client.eval(script, keys.length, ...keys, ...values),
    evalSha: (digest, keys, values) => client.evalsha(digest, keys.length, ...keys, ...values),
    listen: hasMethods(client, 'duplicate') ? listen : undefined,
    wait: canWait ? (replicas, forMs) => client.wait(replicas, forMs) : undefined,
    configGet: async (name) => client.config('GET', name),
    connection: () => client.stream,
  }
}
