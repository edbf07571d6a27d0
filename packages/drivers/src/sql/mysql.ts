import { checkOptions, option } from '@lockstep/process/async'
import { hasMethods } from '../methods.ts'
import { mysqlRisks } from '../server-risks.ts'
import { type Autocommit, type SqlAdapter, statementsOnly } from './adapter.ts'
import { driverFor } from './common-driver.ts'
import { connectionOf, fromPool, lending, onConnection } from './connections.ts'
import {
  leavesTransaction,
  type MysqlReply,
  plainResult,
  resultOf,
  safeValue,
} from './mysql-formats.ts'
import type { SqlConnection, SqlDriver, SqlRunner } from './port.ts'
import { asText } from './text-rows.ts'
import { serverOf } from './versions.ts'

/** What Lockstep uses of a connection of `mysql2/promise`. */
export interface MysqlClient {
  query(sql: string, values?: string[]): Promise<MysqlReply>
  execute?(sql: string, values: string[]): Promise<MysqlReply>
}

/** What Lockstep uses of a connection that a pool of `mysql2/promise` has lent. */
export interface MysqlConnection extends MysqlClient {
  release(): void
  /** Closes the connection at once. */
  destroy(): void
}

/** What Lockstep uses of a pool of `mysql2/promise`. */
export interface MysqlPool<Connection extends MysqlConnection = MysqlConnection> {
  getConnection(): Promise<Connection>
}

/** Says what a driver of MySQL or MariaDB accepts. */
export interface MysqlOptions {
  /** Whether a server is refused if it could take back a commit. Default: true. */
  readonly checksServer?: boolean
}

/** The driver for a pool or a connection of `mysql2`, to MySQL or MariaDB. */
export function mysqlDriver<Connection extends MysqlConnection>(
  pool: MysqlPool<Connection>,
  options?: MysqlOptions,
): SqlDriver<Connection>
export function mysqlDriver(
  client: MysqlPool | MysqlClient,
  options?: MysqlOptions,
): SqlDriver<MysqlClient>
export function mysqlDriver(
  given: MysqlPool | MysqlClient,
  options?: MysqlOptions,
): SqlDriver<MysqlClient> {
  // As the callback of `map`, this function gets an index here.
  if (typeof options === 'object') checkOptions(options, { checksServer: option.flag })
  return driverFor(given, () => adapterOf(given), options?.checksServer)
}

function adapterOf(given: MysqlPool | MysqlClient): SqlAdapter<MysqlClient> {
  // The callback form of `mysql2` can make the promise form.
  const client = (given as { promise?(): MysqlPool | MysqlClient }).promise?.() ?? given
  const isMysql2 = hasMethods(client, 'escapeId')
  if (!('getConnection' in client)) {
    const direct = runnerOf(client)
    if (!isMysql2) return statementsOnly(direct)
    const autocommit = autocommitOf(client)
    const isInTransaction = async (): Promise<boolean> => !(await autocommit('do 0')).isCommitted
    return { direct, probe, autocommit, source: { type: 'single', client, isInTransaction } }
  }
  const connect = async (): Promise<SqlConnection<MysqlClient>> => {
    const lent = await client.getConnection()
    const release = (isBroken: boolean): void => (isBroken ? lent.destroy() : lent.release())
    return connectionOf(runnerOf(lent), lent, release)
  }
  // A pool cluster and its namespaces lack some methods of a pool, but they lend the same connections.
  const isCluster = 'poolCluster' in client || 'poolNamespace' in client
  const querying =
    hasMethods(client, 'query') && !isCluster ? (client as MysqlPool & MysqlClient) : undefined
  const onLent: Autocommit = (sql, values) =>
    onConnection(connect, (lent) => autocommitOf(lent.client)(sql, values))
  return {
    ...((isMysql2 || isCluster) && {
      probe,
      autocommit: querying === undefined ? onLent : autocommitOf(querying),
    }),
    direct: querying === undefined ? lending('mysql', connect) : runnerOf(querying),
    source: {
      type: 'pool',
      size: sizeOf(client),
      connect: (signal) => fromPool(connect(), signal),
      autocommitOn: autocommitOf,
    },
  }
}

/** The pool with promises wraps one with callbacks, whose limit of 0 means none. */
function sizeOf(pool: MysqlPool): number | undefined {
  const { pool: core } = pool as {
    readonly pool?: { readonly config?: { readonly connectionLimit?: number } }
  }
  const limit = core?.config?.connectionLimit
  return limit === 0 ? undefined : limit
}

const probe: SqlAdapter<unknown>['probe'] = {
  sql: `select version() as version, cast(@@autocommit + 0 as char) as autocommit, concat(@@completion_type) as completion,
    concat(@@innodb_flush_log_at_trx_commit) as \`flush\`, concat(if(@@log_bin, @@sync_binlog, 1)) as \`binlog\``,
  read: ({ version = null, autocommit, completion, ...settings }) => ({
    server: serverOf(version?.includes('MariaDB') === true ? 'MariaDB' : 'MySQL', version),
    defaults: {
      autocommits: autocommit !== '0',
      completion:
        completion === 'CHAIN' || completion === 'RELEASE' ? ' and no chain no release' : '',
    },
    risks: mysqlRisks(settings),
  }),
}

function autocommitOf(client: MysqlClient): Autocommit {
  return async (sql, values = []) => {
    const reply = await client.query(sql, values.map(safeValue) as string[])
    return { result: asText(plainResult(reply)), isCommitted: !leavesTransaction(reply) }
  }
}

function runnerOf(client: MysqlClient): SqlRunner {
  const isMysql2 = hasMethods(client, 'escapeId')
  return {
    dialect: 'mysql',
    query: async (sql, values = []) => {
      const safe = values.map((value) => (isMysql2 ? safeValue(value) : value))
      return asText(plainResult(await client.query(sql, safe as string[])))
    },
    // A prepared statement keeps the values apart from the text. Not every statement can be prepared.
    execute: async (sql, values = []) => {
      const given = [...values] as string[]
      // Otherwise the client rounds an integer above 2^53, such as a Snowflake ID. Now it gives its text.
      const statement = (isMysql2 ? { sql, supportBigNumbers: true } : sql) as string
      const prepared = given.length === 0 ? undefined : client.execute?.(statement, given)
      return resultOf(await (prepared ?? client.query(statement, given)))
    },
  }
}
