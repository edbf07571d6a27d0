import { type AbortSignal, type Milliseconds, systemClock } from '@lockstep/process'
import { checkOptions, messageOf, option } from '@lockstep/process/async'
import { DriverError } from '../driver-error.ts'
import { hasMethods } from '../methods.ts'
import { bytesOf, fromBase64, toBase64 } from './base64.ts'
import { type Gateway, gatewayAt, type GatewayFetch } from './gateway.ts'
import type { EtcdCall, EtcdDriver, EtcdEntry, EtcdKey, EtcdPut } from './port.ts'

/** What every package takes as an etcd: a driver, a client address, or a function that calls the gateway. */
export type EtcdClient = EtcdDriver | string | EtcdCall

/** Says how requests are sent to a URL. */
export interface EtcdOptions {
  /** Give your own for TLS settings or a token. Default: the platform's `fetch`. */
  readonly fetch?: GatewayFetch | undefined
}

/** The gateway leaves out every field that is empty, false or 0. */
interface Reply {
  readonly header: { readonly revision: string }
  readonly ID: string
  readonly TTL: string
  readonly result?: { readonly TTL?: string }
  readonly succeeded?: boolean
  readonly deleted?: string
  readonly kvs?: readonly {
    readonly key: string
    readonly value?: string
    readonly create_revision: string
  }[]
}

/** After a watch has failed the caller looks again, but not at once: the next one could fail as well. */
const failedWatchMs: Milliseconds = 1_000

const platform = globalThis as unknown as { readonly fetch: GatewayFetch }

/**
 * The driver for etcd at a client address, such as `http://127.0.0.1:2379`. It uses the JSON gateway, so it
 * needs no client library. A driver is returned as it is.
 *
 * @throws {DriverError} `unsupported-client`.
 */
export function etcdDriver(client: EtcdClient, options: EtcdOptions = {}): EtcdDriver {
  checkOptions(options, { fetch: option.callback })
  const { fetch = (url, request) => platform.fetch(url, request) } = options
  if (typeof client === 'string') return driverOf(gatewayAt(client, fetch))
  if (typeof client === 'function') {
    // A function has no stream. So each watch fails, and its caller polls.
    return driverOf({ call: client, firstEvent: () => Promise.reject(new Error('no stream')) })
  }
  if (hasMethods(client, 'grant', 'putIf')) return client
  const text =
    "this is not an etcd that Lockstep knows. Give a URL, such as 'http://127.0.0.1:2379'"
  throw new DriverError('unsupported-client', text)
}

function driverOf(gateway: Gateway): EtcdDriver {
  const call = gateway.call as (...call: Parameters<EtcdCall>) => Promise<Reply>
  return {
    async grant(ttlMs) {
      const { ID, TTL } = await call('lease/grant', { TTL: String(Math.ceil(ttlMs / 1000)) })
      return { lease: ID, ttlMs: Number(TTL) * 1000 }
    },
    keepAlive: async (ID) => Number((await call('lease/keepalive', { ID })).result?.TTL ?? 0) > 0,
    revoke: async (ID) => void (await call('lease/revoke', { ID })),
    get: async (key) => entriesIn(await call('kv/range', { key: toBase64(key) }), key)[0],
    async list(prefix) {
      const start = bytesOf(prefix)
      const end = start.map((byte, at) => (at === start.length - 1 ? byte + 1 : byte))
      const range = { key: toBase64(start), range_end: toBase64(end) }
      return entriesIn(await call('kv/range', range), start)
    },
    put: (put) =>
      call('kv/put', encoded(put)).then(
        () => true,
        (error: unknown) =>
          /lease not found/.test(messageOf(error)) ? false : Promise.reject(error),
      ),
    async putIf({ key, lease }, put) {
      const target =
        lease === undefined
          ? { target: 'CREATE', create_revision: '0' }
          : { target: 'LEASE', lease }
      const compare = [{ result: 'EQUAL', key: toBase64(key), ...target }]
      const reply = await call('kv/txn', { compare, success: [{ requestPut: encoded(put) }] })
      return reply.succeeded === true
    },
    write: async (key, value) =>
      void (await call('kv/put', { ...encoded({ key, value }), ignore_lease: true })),
    remove: async (key) =>
      Number((await call('kv/deleterange', { key: toBase64(key) })).deleted ?? 0) > 0,
    async watch(key, changed, signal) {
      const found = await call('kv/range', { key: toBase64(key) })
      const [entry] = entriesIn(found, key)
      if (entry !== undefined) void nextChange(gateway, key, found, signal).then(changed)
      return entry?.value
    },
  }
}

/** Also resolves some time after the watch has failed, because an event may have been lost. */
function nextChange(
  gateway: Gateway,
  key: EtcdKey,
  { header }: Reply,
  signal: AbortSignal,
): Promise<void> {
  const from = String(Number(header.revision) + 1)
  return gateway
    .firstEvent({ create_request: { key: toBase64(key), start_revision: from } }, signal)
    .catch(() => systemClock.sleep(failedWatchMs, { signal, background: true }))
    .catch(() => undefined)
}

function encoded({ key, value, ...lease }: EtcdPut): object {
  return { key: toBase64(key), value: toBase64(value), ...lease }
}

function entriesIn({ kvs = [] }: Reply, prefix: EtcdKey): readonly EtcdEntry[] {
  const skipped = bytesOf(prefix).length
  return kvs.map(({ key, value = '', create_revision }) => ({
    suffix: fromBase64(key, skipped),
    value: fromBase64(value),
    createRevision: Number(create_revision),
  }))
}
