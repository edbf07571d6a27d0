/** Opens the clients that the flags name. Keep the branch for your own servers, and delete the others. */
import { allowKeyRetrievalOnLoopback, sqlDriver } from '@lockstep/drivers'
import {
  createPostgresLocks,
  type Locks,
  memoryLocks,
  postgresLocks,
  redisLocks,
} from '@lockstep/lock'
import { etcdLocks, zooKeeperLocks } from '@lockstep/lock/node'
import type { Closeable } from '@lockstep/framework/ioc'
import type { Observer } from '@lockstep/process/observe'
import type { ServiceDatabase } from '@lockstep/starter'
import { lockMs } from './sale.ts'
import type { Settings } from './settings.ts'

const connectMs = 5_000

/** The database of one service. It is created if it does not exist. */
export async function openDatabase(
  url: string | undefined,
  service: string,
): Promise<ServiceDatabase & Closeable> {
  if (url === undefined) return await openEmbedded()
  const own = new URL(url)
  const name = `${own.pathname.slice(1) || 'shop'}_${service}`
  if (!/^\w+$/.test(name))
    throw new Error('--database must name a database in letters, digits and _')
  own.pathname = name
  return await (url.startsWith('mysql') ? openMysql : openPostgres)(url, own.href, name)
}

/** A copy of an empty database starts much sooner than a new one. */
let emptyDatabase: Blob | undefined

async function openEmbedded() {
  const { PGlite } = await import('@electric-sql/pglite').catch((cause: unknown) => {
    throw new Error('give --database, or run: npm install @electric-sql/pglite', { cause })
  })
  const startParams = [...PGlite.defaultStartParams, '-c', 'max_prepared_transactions=16']
  if (emptyDatabase !== undefined)
    return await PGlite.create({ startParams, loadDataDir: emptyDatabase })
  const database = await PGlite.create({ startParams })
  emptyDatabase = await database.dumpDataDir('none')
  return database
}

async function openMysql(server: string, own: string, name: string) {
  const { createPool } = await import('mysql2/promise')
  const open = (uri: string) =>
    allowKeyRetrievalOnLoopback(createPool({ uri, connectTimeout: connectMs }), uri)
  const setup = open(new URL('/', server).href + new URL(server).search)
  const driver = sqlDriver(setup)
  try {
    await driver.query(`create database if not exists \`${name}\``)
  } catch (cause) {
    if (!hasCode(cause, 'ER_DBACCESS_DENIED_ERROR')) throw cause
    const { rows } = await driver.query('select current_user() account')
    const account = String(rows[0]?.['account']).replace(/(.*)@(.*)/, "'$1'@'$2'")
    const databases = name.replace(/[^_]+$/, '%').replaceAll('_', '\\_')
    const lines = [
      `each service needs a database of its own, and this account may not create ${name}. Run:`,
      `GRANT ALL ON \`${databases}\`.* TO ${account};`,
      `GRANT XA_RECOVER_ADMIN ON *.* TO ${account}; -- not in MariaDB`,
    ]
    throw new Error(lines.join('\n  '), { cause })
  } finally {
    await setup.end()
  }
  return open(own)
}

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code
}

async function openPostgres(server: string, own: string, name: string) {
  const { Client, Pool } = await import('pg')
  const setup = new Client({ connectionString: server, connectionTimeoutMillis: connectMs })
  await setup.connect()
  try {
    // Replicas that start together take turns.
    await setup.query('select pg_advisory_lock(hashtext($1))', [name])
    const found = await setup.query('select 1 from pg_database where datname = $1', [name])
    if (found.rowCount === 0) await setup.query(`create database "${name}"`)
  } catch (cause) {
    if (!hasCode(cause, '42501')) throw cause
    const text = `each service needs a database of its own, and this role may not create ${name}. Run: ALTER ROLE "${setup.user}" CREATEDB`
    throw new Error(text, { cause })
  } finally {
    await setup.end()
  }
  // An idle connection breaks with its server. The next statement reports that.
  return new Pool({ connectionString: own }).on('error', () => undefined)
}

/** The locks, and what must be closed with them. */
export async function openLocks(
  { locks: url, database }: Settings,
  observer: Observer,
): Promise<{ readonly locks: Locks; readonly closes: readonly Closeable[] }> {
  const hosts = url?.split('://')[1] ?? ''
  const opened = (locks: Locks, ...clients: readonly Closeable[]) => ({
    locks,
    closes: [...clients, locks],
  })
  if (url?.startsWith('redis') === true) {
    const { Redis } = await import('ioredis')
    // After a failover, only a new connection leads to the new master.
    const reconnectOnError = ({ message }: Error): boolean => message.includes('READONLY')
    // The locks report an outage, so the client need not report each attempt to reconnect.
    const redis = new Redis(url, { reconnectOnError }).on('error', () => undefined)
    return opened(redisLocks({ redis, observer }), redis)
  }
  if (url?.startsWith('zookeeper') === true) {
    const { default: zooKeeper } = await import('node-zookeeper-client')
    const connect = () => zooKeeper.createClient(hosts, { sessionTimeout: lockMs })
    return opened(zooKeeperLocks({ connect, observer }))
  }
  if (url !== undefined) {
    const etcd = hosts.split(',').map((host) => `http://${host}`)
    return opened(etcdLocks({ etcd, sessionMs: lockMs, observer }))
  }
  if (database === undefined) return opened(memoryLocks({ observer }))
  const { Pool } = await import('pg')
  const pool = new Pool({ connectionString: database }).on('error', () => undefined)
  await createPostgresLocks(pool)
  return opened(postgresLocks({ database: pool, observer }), pool)
}
