import { type EtcdCall, etcdHttp } from '@lockstep/idgen'
import {
  type ClientOptions,
  type LeasedKey,
  type LeasedKeys,
  leasedKeySessions,
  type LeaseSettings,
  type Locks,
  QueueLockStore,
  storedLocks,
} from '@lockstep/lock'
import { firstEvent } from './etcd-watch.ts'

/** The options of locks in etcd. */
export interface EtcdLocksOptions extends ClientOptions, LeaseSettings {
  /** The client address, such as `http://127.0.0.1:2379`. */
  readonly url: string
  /** Sends the requests. Default: the platform's `fetch`. */
  readonly fetch?: typeof fetch
}

/**
 * Locks in etcd, version 3.4 or later. They use its JSON gateway, so they need no client library.
 *
 * @example
 * const locks = etcdLocks({ url: 'http://127.0.0.1:2379' })
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function etcdLocks(options: EtcdLocksOptions): Locks {
  return storedLocks({ ...options, store: etcdLockStore(options) })
}

/** The store behind `etcdLocks`. */
export function etcdLockStore(options: EtcdLocksOptions): QueueLockStore {
  return new QueueLockStore(leasedKeySessions(etcdKeys(options), options))
}

interface Range {
  readonly header: { readonly revision: string }
  readonly kvs?: readonly {
    readonly key: string
    readonly create_revision: string
    readonly value?: string
  }[]
}

/** A hanging connection must not hold up the requests that come later. */
const requestMsMax = 5_000

const base64 = (text: string): string => Buffer.from(text).toString('base64')

function etcdKeys({ url, fetch = globalThis.fetch }: EtcdLocksOptions): LeasedKeys<string> {
  const call: EtcdCall = etcdHttp(url, (to, options) =>
    fetch(to, { ...options, signal: AbortSignal.timeout(requestMsMax) }),
  )
  const range = async (key: string, end?: string): Promise<Range> => {
    const ends = end === undefined ? {} : { range_end: base64(end) }
    return (await call('kv/range', { key: base64(key), ...ends })) as Range
  }
  return {
    grant: async (ttlMs) => {
      const answer = await call('lease/grant', { TTL: String(Math.ceil(ttlMs / 1000)) })
      const { ID, TTL } = answer as { readonly ID: string; readonly TTL: string }
      return { lease: ID, ttlMs: Number(TTL) * 1000 }
    },
    keepAlive: async (ID) => {
      const answer = await call('lease/keepalive', { ID })
      return (
        Number((answer as { readonly result?: { readonly TTL?: string } }).result?.TTL ?? 0) > 0
      )
    },
    revoke: async (ID) => void (await call('lease/revoke', { ID })),
    create: (key, lease) =>
      call('kv/put', { key: base64(key), lease }).then(
        () => true,
        (error: unknown) => {
          if (/lease not found/.test(String(error))) return false
          throw error
        },
      ),
    // The end of all keys with this prefix: '0' is the character after '/'.
    list: async (prefix) => keysIn(await range(prefix, `${prefix.slice(0, -1)}0`)),
    find: async (key) => keysIn(await range(key))[0],
    remove: async (key) => {
      const answer = await call('kv/deleterange', { key: base64(key) })
      return Number((answer as { readonly deleted?: string }).deleted ?? 0) > 0
    },
    write: async (key, value) =>
      void (await call('kv/put', { key: base64(key), value: base64(value), ignore_lease: true })),
    watch: async (key, changed, signal) => {
      const found = await range(key)
      if (found.kvs?.[0] === undefined) return undefined
      const from = String(Number(found.header.revision) + 1)
      const request = { create_request: { key: base64(key), start_revision: from } }
      void firstEvent(fetch, `${url}/v3/watch`, request, signal).then(changed)
      return Buffer.from(found.kvs[0].value ?? '', 'base64').toString()
    },
  }
}

function keysIn({ kvs = [] }: Range): readonly LeasedKey[] {
  return kvs.map(({ key, create_revision }) => ({
    key: Buffer.from(key, 'base64').toString(),
    createRevision: Number(create_revision),
  }))
}
