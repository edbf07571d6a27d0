import type { NodeZooKeeperSession } from '@lockstep/drivers'
import {
  checkLockOptions,
  type ClientOptions,
  type Locks,
  QueueLockStore,
  storedLocks,
  treeQueues,
  type TreeSettings,
} from '@lockstep/lock'
import { option } from '@lockstep/process/async'
import { zooKeeperSession } from './zookeeper-session.ts'

/** The options of locks in ZooKeeper. */
export interface ZooKeeperLocksOptions extends ClientOptions, TreeSettings {
  /** Creates a new client of `node-zookeeper-client` that is not connected yet. */
  readonly connect: () => NodeZooKeeperSession
  /**
   * The ACL of the znodes that the locks create, as `ACL` objects of the client library. Call
   * `addAuthInfo` in `connect`. Default: open to all.
   */
  readonly acl?: readonly object[]
}

/**
 * Locks in ZooKeeper, version 3.4 or later.
 *
 * All locks of the returned object end with its session, and the session is as long as
 * `sessionTimeout` says. After the end of a session, the next call opens a new one.
 *
 * The client must be allowed to read, write, create and delete at `path` and below, and a chroot must exist.
 *
 * @example
 * import { createClient } from 'node-zookeeper-client'
 *
 * const connect = () => createClient('127.0.0.1:2181', { sessionTimeout: 10_000 })
 * const locks = zooKeeperLocks({ connect })
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function zooKeeperLocks(options: ZooKeeperLocksOptions): Locks & AsyncDisposable {
  checkLockOptions<Pick<ZooKeeperLocksOptions, 'connect' | 'acl'>>(options, {
    connect: option.required(option.callback),
    acl: option.list,
  })
  const open = treeQueues(() => zooKeeperSession(options.connect(), options.acl), options)
  return storedLocks({ ...options, store: new QueueLockStore(open) })
}
