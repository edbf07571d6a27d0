import type { Locks } from '../../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../../core/stored-locks.ts'
import { RedlockStore, type RedlockStoreOptions } from './redlock-store.ts'

/**
 * Locks in several independent Redis servers, by the Redlock algorithm. They work while a majority of
 * the servers does.
 *
 * A snapshot lacks the newest locks, so each request compares the `run_id` of `INFO` with the key `lock:run`.
 * Without snapshots, `checksServer: false` is safe. A foreign value in a lock's key, `lock:since` or `lock:run` is
 * left alone, and fails with the kind `invalid`; choose another `prefix` then.
 *
 * @example
 * const masters = urls.map((url) => new Redis(url))
 * const locks = redlockLocks({ masters })
 */
export function redlockLocks(
  options: ClientOptions & RedlockStoreOptions,
): Locks & AsyncDisposable {
  return new StoredLocks({ ...options, store: new RedlockStore(options) })
}
