import { type IoRedisClient, ioRedis, type NodeRedisClient, nodeRedis } from '@lockstep/idgen'
import type { RedisCommands } from '@lockstep/idgen'
import type { Milliseconds } from '@lockstep/process'

/**
 * Everything that the locks need from Redis. `nodeRedisConnection` and `ioRedisConnection` make it
 * from the client that a program already has.
 */
export interface RedisConnection extends RedisCommands {
  /**
   * Calls `heard` with each message of a channel (`SUBSCRIBE`). Resolves once the server has
   * subscribed. After a lost connection it subscribes again by itself. A second call for the same channel
   * replaces the first one.
   */
  subscribe(channel: string, heard: (message: string) => void): Promise<void>
  /**
   * Waits until so many replicas have all earlier writes of this connection, at most for `forMs`
   * (`WAIT`). Resolves with how many have them. A Redis Cluster has no such command.
   */
  wait?(replicas: number, forMs: Milliseconds): Promise<number>
  /** Ends a subscription with its connection. The client that was given stays open. */
  unsubscribe(channel: string): Promise<void>
}

/** The functions of a connection of `redis` (node-redis) that only subscribes. */
export interface NodeRedisSubscriber {
  readonly isOpen: boolean
  on(event: 'error' | 'connect', heard: () => void): unknown
  connect(): Promise<unknown>
  subscribe(channel: string, heard: (message: string) => void): Promise<unknown>
  destroy(): void
}

/** Connects the locks by a client of `redis` (node-redis). */
export function nodeRedisConnection(
  client: NodeRedisClient & {
    duplicate(): NodeRedisSubscriber
    wait(replicas: number, forMs: Milliseconds): Promise<number>
  },
): RedisConnection {
  return {
    ...nodeRedisClusterConnection(client),
    wait: (replicas, forMs) => client.wait(replicas, forMs),
  }
}

/** Connects the locks by a client from `createCluster` of `redis` (node-redis). */
export function nodeRedisClusterConnection(
  client: NodeRedisClient & { duplicate(): NodeRedisSubscriber },
): RedisConnection {
  const subscribers = new Map<string, NodeRedisSubscriber>()
  const unsubscribe = (channel: string): void => {
    const subscriber = subscribers.get(channel)
    subscribers.delete(channel)
    if (subscriber?.isOpen === true) subscriber.destroy()
  }
  return {
    ...nodeRedis(client),
    async subscribe(channel, heard) {
      unsubscribe(channel)
      const own = client.duplicate()
      subscribers.set(channel, own)
      // The client connects again by itself. Without a listener, an error would end the program.
      own.on('error', () => undefined)
      // `destroy` misses a socket that is still connecting, and that socket would keep the program alive.
      own.on('connect', () => {
        if (subscribers.get(channel) !== own) own.destroy()
      })
      await own.connect()
      await own.subscribe(channel, heard)
    },
    unsubscribe: async (channel) => unsubscribe(channel),
  }
}

/** The functions of a connection of `ioredis` that only subscribes. */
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

/** Connects the locks by a client of `ioredis` for one server. */
export function ioRedisConnection(
  client: IoRedisClient & {
    duplicate(options: IoRedisSubscriberOptions): IoRedisSubscriber
    wait(replicas: number, forMs: Milliseconds): Promise<number>
  },
): RedisConnection {
  return {
    ...ioRedis(client),
    ...ioRedisSubscription(() => client.duplicate(subscriberOptions)),
    wait: (replicas, forMs) => client.wait(replicas, forMs),
  }
}

/** Connects the locks by a `Cluster` of `ioredis`. */
export function ioRedisClusterConnection(
  client: IoRedisClient & { duplicate(): IoRedisSubscriber },
): RedisConnection {
  return { ...ioRedis(client), ...ioRedisSubscription(() => client.duplicate()) }
}

function ioRedisSubscription(
  connect: () => IoRedisSubscriber,
): Pick<RedisConnection, 'subscribe' | 'unsubscribe'> {
  const subscribers = new Map<string, IoRedisSubscriber>()
  return {
    async subscribe(channel, heard) {
      subscribers.get(channel)?.disconnect()
      const own = connect()
      subscribers.set(channel, own)
      own.on('error', () => undefined)
      own.on('message', (_, message) => heard(message))
      await own.subscribe(channel)
      own.on('ready', () => void own.subscribe(channel).catch(() => undefined))
    },
    async unsubscribe(channel) {
      subscribers.get(channel)?.disconnect()
      subscribers.delete(channel)
    },
  }
}
