import { checkOptions, option } from '@lockstep/process/async'
import { hasMethods } from '../methods.ts'
import { rethrowWithLoginRemedy } from '../mysql-login.ts'
import { mysqlRisks } from '../server-risks.ts'
import { type Autocommit, type Probe, type SqlAdapter, statementsOnly } from './adapter.ts'
import { driverFor } from './common-driver.ts'
import { connectionOf, fromPool, perStatementRunner, onConnection } from './connections.ts'
import {
  leavesTransaction,
  type MysqlReply,
  plainResult,
  resultOf,
  safeValue,
  withUnsignedId,
} from './mysql-formats.ts'
import { notePrepared } from './mysql-prepared.ts'
import { bind, type Bound } from './parameters/mysql-binding.ts'
import { BitColumns } from './parameters/mysql-bit-columns.ts'
import { numericCallsIn, type Select } from './parameters/mysql-orderings.ts'
import { type CountColumns, findInvalidPositions } from './parameters/mysql-positions.ts'
import { Repertoire } from './parameters/mysql-repertoire.ts'
import { syntaxOf } from './parameters/mysql-syntax.ts'
import { replaceNonValues } from './parameters/non-values.ts'
import type { SqlConnection, SqlDriver, SqlRunner, SqlValue, TextRow } from './port.ts'
import { asText } from './text-rows.ts'
import { isBefore, serverOf, type SqlServer } from './versions.ts'

/** The subset of a connection of `mysql2/promise` that Lockstep uses. */
export interface MysqlClient {
  query(sql: string, values?: string[]): Promise<MysqlReply>
  execute?(sql: string, values: string[]): Promise<MysqlReply>
}

/** The methods that Lockstep uses of a pooled `mysql2/promise` connection. */
export interface MysqlConnection extends MysqlClient {
  release(): void
  /** Closes the connection immediately. */
  destroy(): void
}

/** The subset of a pool of `mysql2/promise` that Lockstep uses. */
export interface MysqlPool<Connection extends MysqlConnection = MysqlConnection> {
  getConnection(): Promise<Connection>
}

/** A pool of `mysql2` with callbacks, such as `mysqlOrmPool` returns. */
export interface MysqlCallbackPool {
  promise(): MysqlPool
}

/** Options of `mysqlDriver`. */
export interface MysqlOptions {
  /** True refuses a server that could lose a commit, and false accepts it. By default it causes one warning. */
  readonly checksServer?: boolean
}

/** The driver for a pool or a connection of `mysql2`, to MySQL or MariaDB. */
export function mysqlDriver<Connection extends MysqlConnection>(
  pool: MysqlPool<Connection>,
  options?: MysqlOptions,
): SqlDriver<Connection>
export function mysqlDriver(
  client: MysqlPool | MysqlCallbackPool | MysqlClient,
  options?: MysqlOptions,
): SqlDriver<MysqlClient>
export function mysqlDriver(
  given: MysqlPool | MysqlCallbackPool | MysqlClient,
  options?: MysqlOptions,
): SqlDriver<MysqlClient> {
  // As the callback of `map`, this function gets an index here.
  if (typeof options === 'object') checkOptions(options, { checksServer: option.flag })
  return driverFor(given, () => adapterOf(given), options?.checksServer)
}

/** What the connections of one client have learned. */
interface Known {
  server: SqlServer | undefined
  readonly repertoire: Repertoire
  readonly bitColumns: BitColumns
}

function adapterOf(given: MysqlPool | MysqlCallbackPool | MysqlClient): SqlAdapter<MysqlClient> {
  // Converts the callback API of `mysql2` to its promise API.
  const client =
    (given as { promise?(): MysqlPool | MysqlClient }).promise?.() ??
    (given as MysqlPool | MysqlClient)
  const isMysql2 = hasMethods(client, 'escapeId')
  const known: Known = {
    server: undefined,
    repertoire: new Repertoire(),
    bitColumns: new BitColumns(),
  }
  const probe = probeOf((found) => (known.server = found))
  if (!('getConnection' in client)) {
    const direct = runnerOf(client, known)
    if (!isMysql2) return statementsOnly(direct)
    const autocommit = autocommitOf(client)
    const isInTransaction = async (): Promise<boolean> => !(await autocommit('do 0')).isCommitted
    return { direct, probe, autocommit, source: { type: 'single', client, isInTransaction } }
  }
  const connect = async (): Promise<SqlConnection<MysqlClient>> => {
    const pooled = await Promise.resolve(client.getConnection()).catch(rethrowWithLoginRemedy)
    const release = (isBroken: boolean): void => (isBroken ? pooled.destroy() : pooled.release())
    return connectionOf(runnerOf(pooled, known), pooled, release)
  }
  // A pool cluster and its namespaces lack some methods of a pool, but they hand out the same connections.
  const isCluster = 'poolCluster' in client || 'poolNamespace' in client
  const querying =
    hasMethods(client, 'query') && !isCluster ? (client as MysqlPool & MysqlClient) : undefined
  const onPooled: Autocommit = (sql, values) =>
    onConnection(connect, (pooled) => autocommitOf(pooled.client)(sql, values))
  return {
    ...((isMysql2 || isCluster) && {
      probe,
      autocommit: querying === undefined ? onPooled : autocommitOf(querying),
    }),
    direct:
      querying === undefined
        ? perStatementRunner('mysql', connect)
        : poolRunner(runnerOf(querying, known), connect),
    source: {
      type: 'pool',
      size: sizeOf(client),
      connect: (signal) => fromPool(connect(), signal),
      autocommitOn: autocommitOf,
    },
  }
}

/** A prepared statement belongs to one connection, so the pool must not choose that one unseen. */
function poolRunner(pool: SqlRunner, connect: () => Promise<SqlConnection>): SqlRunner {
  return {
    ...pool,
    async execute(sql, values) {
      const connection = await connect()
      return connection.execute(sql, values).finally(() => connection.release())
    },
  }
}

/** The promise pool wraps a callback pool, where a limit of 0 means unlimited. */
function sizeOf(pool: MysqlPool): number | undefined {
  const { pool: core } = pool as {
    readonly pool?: { readonly config?: { readonly connectionLimit?: number } }
  }
  const limit = core?.config?.connectionLimit
  return limit === 0 ? undefined : limit
}

/** The limit overrides the `sql_select_limit` of the connection. */
const probeSql = `select version() as version, cast(@@autocommit + 0 as char) as autocommit, concat(@@completion_type) as completion,
    concat(@@innodb_flush_log_at_trx_commit) as \`flush\`, concat(if(@@log_bin, @@sync_binlog, 1)) as \`binlog\` limit 1`

function probeIn({ version = null, autocommit, completion, ...settings }: TextRow): Probe {
  return {
    server: serverOf(version?.includes('MariaDB') === true ? 'MariaDB' : 'MySQL', version),
    defaults: {
      autocommits: autocommit !== '0',
      completion:
        completion === 'CHAIN' || completion === 'RELEASE' ? ' and no chain no release' : '',
    },
    risks: mysqlRisks(settings),
  }
}

function probeOf(onServer: (server: SqlServer | undefined) => void): SqlAdapter<unknown>['probe'] {
  return {
    sql: probeSql,
    read(row) {
      const found = probeIn(row)
      onServer(found.server)
      return found
    },
  }
}

function autocommitOf(client: MysqlClient): Autocommit {
  return async (sql, values = []) => {
    const reply = await Promise.resolve(client.query(sql, values.map(safeValue) as string[])).catch(
      rethrowWithLoginRemedy,
    )
    return { result: asText(plainResult(reply)), isCommitted: !leavesTransaction(reply) }
  }
}

function infersTypes({ server }: Known): boolean {
  return server?.product === 'MySQL' && !isBefore(server.version, '8.0.22')
}

function runnerOf(client: MysqlClient, known: Known): SqlRunner {
  const isMysql2 = hasMethods(client, 'escapeId') || hasMethods(client, 'escape')
  // Otherwise the client rounds an integer above 2^53, such as a Snowflake ID. This returns it as a string.
  const statementOf = (sql: string): string =>
    (isMysql2 ? { sql, supportBigNumbers: true } : sql) as string
  const prepared = (sql: string, values: readonly SqlValue[]): Promise<MysqlReply> => {
    const statement = statementOf(sql)
    notePrepared(client, statement)
    return (client as Required<MysqlClient>).execute(statement, [...values] as string[])
  }
  const select: Select = async (sql, values) =>
    asText(plainResult(await prepared(sql, values))).rows
  // A pool for ORMs is not probed.
  const askIfInfersTypes = async (): Promise<boolean> => {
    known.server ??= probeIn((await select(probeSql, []))[0] ?? {}).server
    return infersTypes(known)
  }
  const bindingOf = async (sql: string, values: readonly SqlValue[]): Promise<Bound> => {
    const syntax = syntaxOf(sql)
    return bind(syntax, values, {
      infersTypes: infersTypes(known),
      numericCalls: await numericCallsIn(syntax, values, select, askIfInfersTypes),
      bits: await known.bitColumns.placeholdersIn(syntax, values, (text) => client.query(text)),
      invalidPositions: await findInvalidPositions(syntax, values, countColumns),
      unencodable: await known.repertoire.unencodable(client, values, select),
    })
  }
  const countColumns: CountColumns = async (sql, values) => {
    const bound = await bindingOf(sql, values)
    const [, fields] = await prepared(bound.sql, bound.values)
    return Array.isArray(fields) ? fields.length : undefined
  }
  // Binding may ask the server first. A later statement waits for that, or it would overtake this one.
  let pending: Promise<unknown> | undefined
  const unprepared = async (
    sql: string,
    statement: string,
    values: readonly unknown[],
  ): Promise<MysqlReply> => {
    if (pending !== undefined) await pending
    const reply = await Promise.resolve(client.query(statement, [...values] as string[])).catch(
      rethrowWithLoginRemedy,
    )
    known.bitColumns.note(sql)
    return reply
  }
  const send = async (sql: string, given: readonly SqlValue[]): Promise<MysqlReply> => {
    const values = replaceNonValues(sql, given, 'mysql')
    // Not every statement can be prepared.
    if (values.length === 0 || client.execute === undefined)
      return unprepared(sql, statementOf(sql), values)
    const binding = Promise.resolve(pending).then(() => bindingOf(sql, values))
    const settled = binding.catch(() => undefined)
    pending = settled
    try {
      const bound = await binding
      return prepared(bound.sql, bound.values)
    } finally {
      if (pending === settled) pending = undefined
    }
  }
  return {
    dialect: 'mysql',
    query: async (sql, values = []) => {
      const safe = values.map((value) => (isMysql2 ? safeValue(value) : value))
      return asText(plainResult(await unprepared(sql, sql, safe)))
    },
    execute: async (sql, values = []) => withUnsignedId(resultOf(await send(sql, values))),
  }
}
