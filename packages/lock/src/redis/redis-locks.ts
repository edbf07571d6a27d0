import type { Locks } from '../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { RedisLockStore, type RedisLockStoreOptions } from './redis-lock-store.ts'

/**
 * Locks in one Redis server, version 5 or later.
 *
 * A free lock's key expires after a minute. A full server grants no lock, but still renews and releases. Under
 * `volatile-*` a key in use has no expiry, so a crashed holder's key stays until its name is used again. The
 * eviction policy is read once per connection, and from only one node of a cluster, so give all nodes the same one.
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
