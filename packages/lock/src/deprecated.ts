/** Names of earlier releases. Their tags say what to use instead. */
import {
  type IoRedisClient,
  type NodeRedisClient,
  type RedisDriver,
  redisDriver,
} from '@lockstep/drivers'

export type {
  /** @deprecated Import it from `@lockstep/drivers`. */
  IoRedisSubscriber,
  /** @deprecated Import it from `@lockstep/drivers`. */
  IoRedisSubscriberOptions,
  /** @deprecated Import it from `@lockstep/drivers`. */
  NodeRedisSubscriber,
} from '@lockstep/drivers'

/** @deprecated Use `RedisClient` or `RedisDriver` of `@lockstep/drivers`. */
export interface RedisConnection extends RedisDriver {}

/** @deprecated Give the client itself as `redis`. */
export function ioRedisConnection(client: IoRedisClient): RedisConnection {
  return redisDriver(client, { checksVersion: false })
}

/** @deprecated Give the cluster itself as `redis`. */
export function ioRedisClusterConnection(client: IoRedisClient): RedisConnection {
  return withoutWait(ioRedisConnection(client))
}

/** @deprecated Give the client itself as `redis`. */
export function nodeRedisConnection(client: NodeRedisClient): RedisConnection {
  return redisDriver(client, { checksVersion: false })
}

/** @deprecated Give the cluster itself as `redis`. */
export function nodeRedisClusterConnection(client: NodeRedisClient): RedisConnection {
  return withoutWait(nodeRedisConnection(client))
}

function withoutWait(driver: RedisDriver): RedisDriver {
  Reflect.deleteProperty(driver, 'wait')
  return driver
}
