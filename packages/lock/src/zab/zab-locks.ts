import { option } from '@lockstep/process/async'
import type { TreeClient } from '@lockstep/zab'
import type { Locks } from '../core/locks.ts'
import { checkLockOptions } from '../core/options.ts'
import { QueueLockStore } from '../queue/queue-lock-store.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'
import { treeQueues, type TreeSettings } from '../zookeeper/tree-queues.ts'
import { zabSession } from './zab-session.ts'

/** The options of locks in a tree of `@lockstep/zab`. */
export interface ZabLocksOptions extends ClientOptions, TreeSettings {
  /** Creates a new client. The locks close it. */
  readonly connect: () => TreeClient
}

/**
 * Locks in the tree of `@lockstep/zab`, by the same recipe as in ZooKeeper.
 *
 * All locks of the returned object end with its session. The next call then opens a new session.
 *
 * @example
 * const locks = zabLocks({ connect: () => new TreeClient(connection, { nodes }) })
 * await locks.using('orders', async (lock) => book(lock.token))
 */
export function zabLocks(options: ZabLocksOptions): Locks & AsyncDisposable {
  checkLockOptions<Pick<ZabLocksOptions, 'connect'>>(options, {
    connect: option.required(option.callback),
  })
  const open = treeQueues(() => zabSession(options.connect()), options)
  return new StoredLocks({ ...options, store: new QueueLockStore(open) })
}
