import { setAlarm, systemClock } from '@lockstep/process'
import { platform, warnOfMisspelling } from '@lockstep/process/internal'
import { DriverError } from '../driver-error.ts'
import { hasMethods } from '../methods.ts'
import type { NodeBuffer, NodeZooKeeperClient, NodeZooKeeperSession } from './client.ts'
import { stopConnecting } from './connection-manager.ts'
import { ZnodeCreator } from './znode-creator.ts'
import type { ZooKeeperDriver, ZooKeeperSession } from './port.ts'
import { ZooKeeperRequests } from './requests.ts'

/** A ZooKeeper argument: a driver, or the application's connected client. */
export type ZooKeeperClient = ZooKeeperDriver | NodeZooKeeperClient

const [ephemeral, ephemeralSequential] = [1, 3]

/** The client runs only in Node. It takes and returns buffers, whose `toString` reads UTF-8. */
const bufferOf = (text: string): NodeBuffer => platform.Buffer?.from(text) as NodeBuffer

const drivers = new WeakMap<object, ZooKeeperDriver>()

/**
 * The driver for a connected client of `node-zookeeper-client`, which remains the caller's. The same client
 * always gets the same driver, and a driver is returned as it is.
 *
 * @throws {DriverError} `unsupported-client`.
 */
export function zooKeeperDriver(given: ZooKeeperClient): ZooKeeperDriver {
  if (hasMethods(given, 'createEphemeralSequential')) return given as ZooKeeperDriver
  if (!hasMethods(given, 'mkdirp')) {
    const text =
      'this is not a ZooKeeper client that Lockstep knows. Give one of node-zookeeper-client'
    throw new DriverError('unsupported-client', text)
  }
  const client = given as NodeZooKeeperClient
  const driver = drivers.get(client) ?? driverOf(client, new ZooKeeperRequests(client))
  drivers.set(client, driver)
  return driver
}

/**
 * Connects a new client of `node-zookeeper-client`, and closes it at the end of its session. Requests wait
 * for the connection. The session gives `acl` to each znode that it creates.
 */
export function openZooKeeperSession(
  client: NodeZooKeeperSession,
  options: { readonly acl?: readonly object[] | undefined } = {},
): ZooKeeperSession {
  warnOfMisspelling(options, ['acl'])
  const requests = new ZooKeeperRequests(client)
  keepConnected(client, requests)
  return {
    ...driverOf(client, requests, options.acl),
    ended: requests.ended,
    async createdBy(path) {
      const stat = await requests.ifThere((done) => client.exists(path, done))
      const { czxid } = (stat ?? {}) as { readonly czxid?: { readBigInt64BE(): bigint } }
      return czxid && Number(czxid.readBigInt64BE())
    },
    async isEphemeral(path) {
      const stat = await requests.ifThere((done) => client.exists(path, done))
      const { ephemeralOwner } = (stat ?? {}) as { readonly ephemeralOwner?: Uint8Array }
      return ephemeralOwner?.some((byte) => byte !== 0) ?? false
    },
    write: (path, text) => requests.ask((done) => client.setData(path, bufferOf(text), done)),
    watch: async (path, changed) =>
      textOf(await requests.ask((done) => client.getData(path, changed, done))),
    close: () => requests.end(),
  }
}

function driverOf(
  client: NodeZooKeeperClient,
  requests: ZooKeeperRequests,
  acl?: readonly object[],
): ZooKeeperDriver {
  const creator = new ZnodeCreator(client, requests, acl)
  return {
    sessionMs: () => client.getSessionTimeout(),
    createEphemeralSequential: (path) => creator.create(path, ephemeralSequential),
    createEphemeral: async (path) => void (await creator.create(path, ephemeral)),
    ensure: (path, text) => creator.ensure(path, text === undefined ? [] : [bufferOf(text)]),
    children: (path) => requests.ask((done) => client.getChildren(path, done)),
    async exists(path) {
      const stat = await requests.ifThere((done) => client.exists(path, done))
      return stat !== null && stat !== undefined
    },
    remove: (path) => requests.ask((done) => client.remove(path, done)),
    read: async (path) => textOf(await requests.ask((done) => client.getData(path, done))),
    async writeIf(guard, path, text) {
      const transaction = client.transaction()
      transaction.check(guard)
      transaction.setData(path, bufferOf(text))
      const isWritten = await requests.ifThere<true>((done) =>
        transaction.commit((error) => done(error, true)),
      )
      return isWritten ?? false
    },
  }
}

function textOf(data: NodeBuffer | undefined): string {
  return data?.toString() ?? ''
}

/** Abandons a session after a full timeout offline, because a ZooKeeper that lost its data never expires it. */
function keepConnected(client: NodeZooKeeperSession, requests: ZooKeeperRequests): void {
  const end = (): void => requests.end()
  /** Set while there is no connection. */
  let clearAlarm: (() => void) | undefined
  const disconnected = (): void => {
    requests.hold()
    clearAlarm ??= setAlarm(systemClock, client.getSessionTimeout(), end, { background: true })
  }
  client.on('connected', () => {
    clearAlarm?.()
    clearAlarm = undefined
    requests.resume()
  })
  client.on('disconnected', disconnected)
  client.on('authenticationFailed', end)
  requests.ended.addEventListener('abort', () => {
    if (clearAlarm === undefined) return client.close()
    clearAlarm()
    stopConnecting(client)
  })
  disconnected()
  client.connect()
}
