import type { Locks } from '../core/locks.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { MemoryLockStore } from './memory-lock-store.ts'

/**
 * Locks within this process. Use them in tests, or where one process does all the work.
 *
 * @example
 * const locks = memoryLocks()
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function memoryLocks(options: ClientOptions = {}): Locks & AsyncDisposable {
  return new StoredLocks({ ...options, store: new MemoryLockStore(options.clock) })
}
