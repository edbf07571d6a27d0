import { createPostgresLocks, type Locks, postgresLocks, redisLocks } from '@lockstep/lock'
import type { NodeZooKeeperSession } from '@lockstep/lock/node'
import { UsageError } from '../terminal/usage.ts'

/** The first answer also waits for a connection and a session, and a command is in no hurry. */
const answerMs = 10_000

/** Locks with their connections. */
export interface OpenedLocks {
  readonly locks: Locks
  close(): Promise<void>
}

/** Opens the locks that a URL names. Each client is loaded only when it is needed. */
export async function openLocks(url: string, sessionMs: number): Promise<OpenedLocks> {
  const [, scheme, address = ''] = /^(\w+):\/\/(.+)$/.exec(url) ?? []
  switch (scheme) {
    case 'redis':
    case 'rediss':
      return openRedis(url)
    case 'etcd': {
      const { etcdLocks } = await import('@lockstep/lock/node')
      return alone(etcdLocks({ etcd: `http://${address}`, sessionMs, answerMs }))
    }
    case 'zookeeper': {
      const { zooKeeperLocks } = await import('@lockstep/lock/node')
      const { createClient } = await import('node-zookeeper-client')
      const connect = (): NodeZooKeeperSession =>
        createClient(address, { sessionTimeout: sessionMs })
      return alone(zooKeeperLocks({ connect, answerMs }))
    }
    case 'postgres':
    case 'postgresql':
      return openPostgres(url)
    case undefined:
    default:
      throw new UsageError(
        `--at: '${url}' names no store of locks. Write redis://HOST:6379, etcd://HOST:2379, zookeeper://HOST:2181 or postgres://USER@HOST/DATABASE.`,
      )
  }
}

async function openRedis(url: string): Promise<OpenedLocks> {
  const { createClient } = await import('redis')
  let wasConnected = false
  const reconnectStrategy = (retries: number, cause: Error): number | Error =>
    wasConnected ? Math.min(50 * retries, 1_000) : cause
  const client = createClient({ url, disableOfflineQueue: true, socket: { reconnectStrategy } })
  // The questions of the locks report the errors that matter.
  client.on('error', () => undefined)
  await client.connect()
  wasConnected = true
  const locks = redisLocks({ redis: client, answerMs })
  const close = async (): Promise<void> => {
    await locks.close()
    client.destroy()
  }
  return { locks, close }
}

async function openPostgres(url: string): Promise<OpenedLocks> {
  const { Client } = await import('pg')
  const connect = (): InstanceType<typeof Client> => new Client({ connectionString: url })
  // The query reports a broken connection too.
  const client = connect().on('error', () => {})
  await client.connect()
  try {
    await createPostgresLocks(client)
  } finally {
    await client.end()
  }
  return alone(postgresLocks({ connect, answerMs }))
}

/** Locks that open and close their own connections. */
function alone(locks: Locks): OpenedLocks {
  return { locks, close: () => locks.close() }
}
