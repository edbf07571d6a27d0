import type { Locks } from '../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { RedisLockStore, type RedisLockStoreOptions } from './redis-lock-store.ts'

/**
 * Locks in one Redis server, version 5 or later.
 *
 * @example
 * const locks = redisLocks({ redis: new Redis() })
 * await locks.using('orders', { ttlMs: 5_000 }, async (lock) => book(lock.token))
 */
export function redisLocks(
  options: ClientOptions & RedisLockStoreOptions,
): Locks & AsyncDisposable {
  return new StoredLocks({ ...options, store: new RedisLockStore(options) })
}
