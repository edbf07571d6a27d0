import type { Locks } from '../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { PostgresLockStore, type PostgresLockStoreOptions } from './postgres-lock-store.ts'

/**
 * Locks in one PostgreSQL server, version 14 or later. Call `createPostgresLocks` once before.
 *
 * Each lock, and each of the first two callers that wait for it, has a connection of its own. The connections must go to the
 * server directly, or through a pooler in session mode. A pooler in transaction or statement mode is
 * refused with `invalid-option`.
 *
 * @example
 * const locks = postgresLocks({ database: new Pool({ connectionString }) })
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function postgresLocks(
  options: ClientOptions & PostgresLockStoreOptions,
): Locks & AsyncDisposable {
  return new StoredLocks({ ...options, store: new PostgresLockStore(options) })
}
