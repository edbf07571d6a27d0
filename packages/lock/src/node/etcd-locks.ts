import { type EtcdClient, type EtcdDriver, etcdDriver } from '@lockstep/drivers'
import {
  checkLockOptions,
  type ClientOptions,
  type LeasedKeys,
  leasedKeySessions,
  type LeaseSettings,
  type Locks,
  QueueLockStore,
  storedLocks,
} from '@lockstep/lock'
import { option } from '@lockstep/process/async'

/** The options of locks in etcd. */
export interface EtcdLocksOptions extends ClientOptions, LeaseSettings {
  /** The client address, such as `http://127.0.0.1:2379`, or a driver. */
  readonly etcd?: EtcdClient
  /** @deprecated Give it as `etcd`. */
  readonly url?: string
  /** Sends the requests to an address. Default: the platform's `fetch`. */
  readonly fetch?: typeof fetch
}

/**
 * Locks in etcd, version 3.4 or later. They use its JSON gateway, so they need no client library.
 *
 * @example
 * const locks = etcdLocks({ etcd: 'http://127.0.0.1:2379' })
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function etcdLocks(options: EtcdLocksOptions): Locks & AsyncDisposable {
  return storedLocks({ ...options, store: etcdLockStore(options) })
}

/** The store behind `etcdLocks`. */
export function etcdLockStore(options: EtcdLocksOptions): QueueLockStore {
  checkLockOptions<Pick<EtcdLocksOptions, 'etcd' | 'url' | 'fetch'>>(options, {
    etcd: options.url === undefined ? option.required(option.any) : option.any,
    url: option.text,
    fetch: option.callback,
  })
  const { url = '', etcd = url, fetch } = options
  return new QueueLockStore(leasedKeySessions(keysIn(etcdDriver(etcd, { fetch })), options))
}

function keysIn(etcd: EtcdDriver): LeasedKeys<string> {
  return {
    grant: (ttlMs) => etcd.grant(ttlMs),
    keepAlive: (lease) => etcd.keepAlive(lease),
    revoke: (lease) => etcd.revoke(lease),
    create: (key, lease) => etcd.put({ key, value: '', lease }),
    list: async (prefix) =>
      (await etcd.list(prefix)).map(({ suffix, createRevision }) => ({
        key: prefix + suffix,
        createRevision,
      })),
    find: async (key) => {
      const entry = await etcd.get(key)
      return entry && { key, createRevision: entry.createRevision }
    },
    remove: (key) => etcd.remove(key),
    write: (key, value) => etcd.write(key, value),
    watch: (key, changed, signal) => etcd.watch(key, changed, signal),
  }
}
