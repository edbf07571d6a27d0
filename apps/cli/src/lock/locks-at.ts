import { unescape } from 'node:querystring'
import { createPostgresLocks, type Locks, postgresLocks, redisLocks } from '@lockstep/lock'
import type { NodeZooKeeperSession } from '@lockstep/lock/node'
import { withDeadline } from '@lockstep/process/async'
import type { Address } from './address.ts'

/** The first answer also waits for a connection and a session, and a command is in no hurry. */
const answerMs = 10_000

/** Locks with their connections. */
export interface OpenedLocks {
  readonly locks: Locks
  close(): Promise<void>
}

/** What the locks are opened with, besides their address. */
export interface Opening {
  readonly sessionMs: number
  readonly checksServer: boolean
}

/** Opens locks whose store has answered. Each client is loaded only when it is needed. */
export function openLocks(address: Address, opening: Opening): Promise<OpenedLocks> {
  const open = {
    redis: openRedis,
    etcd: openEtcd,
    zookeeper: openZooKeeper,
    postgres: openPostgres,
  }
  return open[address.kind](address, opening)
}

async function openRedis({ url, tls }: Address, { checksServer }: Opening): Promise<OpenedLocks> {
  const { createClient } = await import('redis')
  let wasConnected = false
  const reconnectStrategy = (retries: number, cause: Error): number | Error =>
    wasConnected ? Math.min(50 * retries, 1_000) : cause
  const socket = { reconnectStrategy, ...(tls && { tls: true as const, ...tls }) }
  // Redis 5 knows no later protocol.
  const client = createClient({ url, RESP: 2, disableOfflineQueue: true, socket })
  // The questions of the locks report the errors that matter.
  client.on('error', () => undefined)
  const disconnect = (): void => {
    if (client.isOpen) client.destroy()
  }
  await inTime(client.connect()).catch((error: unknown) => {
    disconnect()
    throw error
  })
  wasConnected = true
  const locks = redisLocks({ redis: client, answerMs, checksServer })
  return { locks, close: () => locks.close().finally(disconnect) }
}

async function openEtcd(
  { isTls, userInfo, hosts, tls }: Address,
  { sessionMs }: Opening,
): Promise<OpenedLocks> {
  const { etcdLocks } = await import('@lockstep/lock/node')
  const start = `${isTls ? 'https' : 'http'}://${userInfo === undefined ? '' : `${userInfo}@`}`
  const etcd = hosts.split(',').map((host) => start + host.trim().replace(/^etcds?:\/\//, ''))
  return answering(etcdLocks({ etcd, sessionMs, answerMs, ...(tls && { tls }) }))
}

/** With a user, only that user may touch the new znodes. */
async function openZooKeeper(
  { userInfo, hosts }: Address,
  { sessionMs }: Opening,
): Promise<OpenedLocks> {
  const { zooKeeperLocks } = await import('@lockstep/lock/node')
  const { default: zooKeeper } = await import('node-zookeeper-client')
  const connect = (): NodeZooKeeperSession => {
    const client = zooKeeper.createClient(hosts, { sessionTimeout: sessionMs })
    if (userInfo !== undefined) client.addAuthInfo('digest', Buffer.from(unescape(userInfo)))
    return client
  }
  const creator = new zooKeeper.ACL(zooKeeper.Permission.ALL, new zooKeeper.Id('auth', ''))
  return answering(
    zooKeeperLocks({ connect, answerMs, ...(userInfo !== undefined && { acl: [creator] }) }),
  )
}

async function openPostgres({ url }: Address, { checksServer }: Opening): Promise<OpenedLocks> {
  const { Client } = await import('pg')
  const connect = (): InstanceType<typeof Client> =>
    new Client({ connectionString: url, connectionTimeoutMillis: answerMs })
  // The query reports a broken connection too.
  const client = connect().on('error', () => {})
  try {
    await inTime(client.connect().then(() => createPostgresLocks(client)))
  } finally {
    client.end().catch(() => undefined)
  }
  const locks = postgresLocks({ connect, answerMs, checksServer })
  return { locks, close: () => locks.close() }
}

/** Makes locks that connect by themselves do so now. */
async function answering(locks: Locks): Promise<OpenedLocks> {
  await locks.holderOf('lockstep').catch(async (error: unknown) => {
    await locks.close()
    throw error
  })
  return { locks, close: () => locks.close() }
}

function inTime<Result>(connecting: Promise<Result>): Promise<Result> {
  const late = (): Error => new Error(`no answer came within ${answerMs} ms`)
  return withDeadline(connecting, { timeoutMs: answerMs, late })
}
