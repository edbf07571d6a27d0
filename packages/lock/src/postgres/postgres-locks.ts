import type { Locks } from '../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { PostgresLockStore, type PostgresLockStoreOptions } from './postgres-lock-store.ts'

/**
 * Locks in one PostgreSQL server, version 14 or later. Call `createPostgresLocks` once before.
 *
 * Each lock, and each of the first two callers that wait for it, has a connection of its own. The connections must
 * go to the server directly, or through a pooler in session mode. A pooler in transaction or statement mode is
 * refused with `invalid-option`. That is checked once, on a second connection, so restart after changing
 * `pool_mode`.
 *
 * No statement waits for more than 500 ms, so waiters block neither `VACUUM` nor the holder's `CREATE INDEX
 * CONCURRENTLY`. The sessions of the locks turn off `statement_timeout`, `lock_timeout` and `transaction_timeout`,
 * and turn `synchronous_commit` on if it is off.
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
