import { type EtcdClient, type EtcdDriver, etcdDriver } from '@lockstep/drivers'
import {
  checkLockOptions,
  type ClientOptions,
  type LeasedKeys,
  leasedKeySessions,
  type LeaseSettings,
  LockError,
  type Locks,
  QueueLockStore,
  storedLocks,
} from '@lockstep/lock'
import { option } from '@lockstep/process/async'
import { type EtcdTls, tlsFetch } from './tls-fetch.ts'

/** The options of locks in etcd. */
export interface EtcdLocksOptions extends ClientOptions, LeaseSettings {
  /**
   * The client addresses of the members, such as `['http://etcd-1:2379', 'http://etcd-2:2379']`, or a driver.
   * One string may have several addresses, with commas between them.
   */
  readonly etcd?: EtcdClient
  /** @deprecated Give it as `etcd`. */
  readonly url?: string
  /** The user, if etcd has authentication. It can also be part of a URL, with its password. */
  readonly user?: string
  readonly password?: string
  /** The CA to trust and the client's certificate, for `https` addresses. */
  readonly tls?: EtcdTls
  /** Sends the requests to an address. Default: the platform's `fetch`. */
  readonly fetch?: typeof fetch
}

/**
 * Locks in etcd, version 3.4 or later. They use its JSON gateway, so they need no client library.
 *
 * The user needs `readwrite` on `prefix`. With authentication, etcd's gateway refuses a client certificate that has
 * a common name (CN).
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
  checkLockOptions<Pick<EtcdLocksOptions, 'etcd' | 'url' | 'user' | 'password' | 'tls' | 'fetch'>>(
    options,
    {
      etcd: options.url === undefined ? option.required(option.any) : option.any,
      url: option.any,
      user: option.any,
      password: option.any,
      tls: option.any,
      fetch: option.callback,
    },
  )
  const { url = '', etcd = url, user, password, tls } = options
  const isSecure = [etcd]
    .flat()
    .every((one) => typeof one === 'string' && /^\s*https:/.test(one) && !/,\s*http:/.test(one))
  if (tls !== undefined && (options.fetch !== undefined || !isSecure)) {
    throw new LockError('invalid-option', 'tls needs https addresses as etcd, and no fetch')
  }
  const fetch = tls === undefined ? options.fetch : tlsFetch(tls)
  return new QueueLockStore(
    leasedKeySessions(keysIn(etcdDriver(etcd, { fetch, user, password })), options),
  )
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
