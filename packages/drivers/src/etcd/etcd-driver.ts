import {
  type AbortSignal,
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
} from '@lockstep/process'
import { checkOptions, messageOf, option } from '@lockstep/process/async'
import { platform } from '@lockstep/process/internal'
import { DriverError } from '../driver-error.ts'
import { hasMethods } from '../methods.ts'
import { addressesOf } from './addresses.ts'
import { bytesOf, fromBase64, toBase64 } from './base64.ts'
import { type Gateway, gatewayAt, type GatewayFetch } from './gateway.ts'
import type { EtcdCall, EtcdDriver, EtcdEntry, EtcdKey, EtcdPut } from './port.ts'

/** An etcd argument: a driver, the members' client URLs, or a function that calls the gateway. */
export type EtcdClient = EtcdDriver | string | readonly string[] | EtcdCall

/** Options of `etcdDriver`. */
export interface EtcdOptions {
  /** Pass a custom one for TLS settings. It must send the `headers`. Default: the platform's `fetch`. */
  readonly fetch?: GatewayFetch | undefined
  /** The user name, if etcd has authentication. It can also be part of a URL, with its password. */
  readonly user?: string | undefined
  readonly password?: string | undefined
  /** Default: the system clock. */
  readonly clock?: InterruptibleClock | undefined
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

/** The delay before a failed watch tells its caller to re-read, because the next watch could fail too. */
const failedWatchMs: Milliseconds = 1_000

/**
 * The driver for etcd at one or more client addresses, such as `http://127.0.0.1:2379`. It uses the JSON gateway, so it
 * needs no client library. A driver is returned as it is.
 *
 * A request may take 5 s. A read moves to the next member after a failure or 500 ms of silence, and a write only if
 * it was certainly not sent. An expired token is renewed. Through an `EtcdCall`, watches poll once a second.
 *
 * @throws {DriverError} `unsupported-client`.
 */
export function etcdDriver(client: EtcdClient, options: EtcdOptions = {}): EtcdDriver {
  // The password has no rule, because a validation error would show it.
  checkOptions(options, {
    fetch: option.callback,
    user: option.text,
    password: option.any,
    clock: option.having('elapsed', 'sleep'),
  })
  const {
    fetch = (url, request) => platform.fetch(url, request),
    user,
    password,
    clock = systemClock,
  } = options
  if (isAddresses(client)) {
    const { urls, credentials: inUrl } = addressesOf(client)
    const name = user ?? inUrl?.name
    const credentials =
      name === undefined ? undefined : { name, password: password ?? inUrl?.password ?? '' }
    if (password !== undefined && (name === undefined || typeof password !== 'string')) {
      throw new DriverError(
        'unsupported-client',
        'the password for etcd must be a string, and needs a user',
      )
    }
    return driverOf(gatewayAt({ urls, credentials }, fetch, clock), clock)
  }
  if (user !== undefined || password !== undefined) {
    throw new DriverError('unsupported-client', 'user and password need the addresses of etcd')
  }
  if (typeof client === 'function') {
    // A function has no stream. So each watch fails, and its caller polls.
    return driverOf(
      { call: client, firstEvent: () => Promise.reject(new Error('no stream')) },
      clock,
    )
  }
  if (hasMethods(client, 'grant', 'putIf')) return client
  const text =
    "this is not an etcd that Lockstep knows. Give a URL, such as 'http://127.0.0.1:2379'"
  throw new DriverError('unsupported-client', text)
}

function isAddresses(client: EtcdClient): client is string | readonly string[] {
  return [client].flat().every((one) => typeof one === 'string')
}

function driverOf(gateway: Gateway, clock: InterruptibleClock): EtcdDriver {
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
      if (entry !== undefined && !signal.aborted)
        void nextChange(gateway, clock, key, found, signal).then(changed)
      return entry?.value
    },
  }
}

/** Also resolves some time after the watch has failed, because an event may have been lost. */
function nextChange(
  gateway: Gateway,
  clock: InterruptibleClock,
  key: EtcdKey,
  { header }: Reply,
  signal: AbortSignal,
): Promise<void> {
  const from = String(Number(header.revision) + 1)
  return gateway
    .firstEvent({ create_request: { key: toBase64(key), start_revision: from } }, signal)
    .catch(() => clock.sleep(failedWatchMs, { signal, background: true }))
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
