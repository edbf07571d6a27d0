import { hasMethods } from '../methods.ts'
import { postgresRisks } from '../server-risks.ts'
import { type Autocommit, type SqlAdapter, statementsOnly } from './adapter.ts'
import { driverFor } from './common-driver.ts'
import { connectionOf, fromPool } from './connections.ts'
import { replaceNonValues, warnOfOrderedNaN } from './parameters/non-values.ts'
import { type PgliteClient, pgliteClient } from './pglite.ts'
import type {
  Row,
  SqlConnection,
  SqlDriver,
  SqlResult,
  SqlRunner,
  SqlValue,
  TextRow,
} from './port.ts'
import { autocommitted } from './postgres-commit.ts'
import { asText } from './text-rows.ts'
import { serverOf } from './versions.ts'

/** The result of a statement, as `pg` or PGlite return it. */
export interface PostgresResult {
  /** The command tag, such as `PREPARE`. */
  readonly command?: string
  readonly rows: readonly unknown[]
  readonly rowCount?: number | null
  readonly affectedRows?: number
}

/** The subset of a `Client` of `pg` that Lockstep uses. */
export interface PostgresClient {
  query(sql: string, values?: string[]): Promise<PostgresResult>
}

/** The methods that Lockstep uses of a pooled `pg` client. */
export interface PostgresPoolClient extends PostgresClient {
  /** With `true` the connection is closed. */
  release(destroy?: boolean): void
  on(event: 'error', listener: () => void): unknown
  removeListener?(event: 'error', listener: () => void): unknown
  off?(event: 'error', listener: () => void): unknown
}

/** The subset of a `Pool` of `pg` that Lockstep uses. */
export interface PostgresPool<Client extends PostgresPoolClient = PostgresPoolClient> {
  readonly options?: { readonly max?: number | undefined }
  connect(): Promise<Client>
  /** The callback overload. Without it, TypeScript cannot infer the client type of a `Pool`. */
  connect(callback: never): void
  query?(sql: string, values?: string[]): Promise<PostgresResult>
}

/** The driver for a `Pool` or a connected `Client` of `pg`, or for an embedded PGlite. */
export function postgresDriver<Client extends PostgresPoolClient>(
  pool: PostgresPool<Client>,
): SqlDriver<Client>
export function postgresDriver(
  client: PostgresPool | PostgresClient | PgliteClient,
): SqlDriver<PostgresClient>
export function postgresDriver(
  given: PostgresPool | PostgresClient | PgliteClient,
): SqlDriver<PostgresClient> {
  return driverFor(given, (): SqlAdapter<PostgresClient> => {
    // A `Client` has `connect` too.
    const isClient = hasMethods(given, 'escapeLiteral')
    if (hasMethods(given, 'connect') && !isClient) return poolAdapter(given as PostgresPool)
    const isPglite = hasMethods(given, 'exec')
    const client = isPglite ? pgliteClient(given as PgliteClient) : (given as PostgresClient)
    const direct = runnerOf(client)
    if (!isClient && !isPglite) return statementsOnly(direct)
    return {
      direct,
      probe: probeOf(isPglite),
      autocommit: autocommitOf(client),
      source: { type: 'single', client, isInTransaction: () => isInTransaction(given) },
    }
  })
}

/** PGlite never syncs, and leaves durability to the embedding application. */
function probeOf(isPglite: boolean): SqlAdapter<unknown>['probe'] {
  return {
    sql: "select current_setting('server_version') as version, current_setting('synchronous_commit') as sync, current_setting('fsync') as fsync",
    read: (row) => ({
      server: serverOf('PostgreSQL', row['version']),
      defaults: { isDurable: row['sync'] !== 'off' },
      risks: isPglite ? [] : postgresRisks(row),
    }),
  }
}

/** Older versions of `pg` do not expose this. Then only the statement's response reveals it. */
function isInTransaction(given: object): boolean {
  const client = given as { getTransactionStatus?(): string | null; isInTransaction?(): boolean }
  return client.isInTransaction?.() ?? (client.getTransactionStatus?.() ?? 'I') !== 'I'
}

function autocommitOf(client: PostgresClient): Autocommit {
  const send = async (sql: string): Promise<readonly SqlResult<TextRow>[]> =>
    resultsOf(await client.query(sql)).map(asText)
  return (sql, values) => autocommitted(send, sql, values)
}

/** A multi-statement query has a result for each statement. */
function resultsOf(reply: PostgresResult): readonly SqlResult[] {
  return [reply].flat().map(({ rows, affectedRows, rowCount }) => ({
    rows: rows as readonly Row[],
    insertId: '',
    changed: affectedRows ?? rowCount ?? 0,
  }))
}

function poolAdapter(pool: PostgresPool): SqlAdapter<PostgresClient> {
  const query: PostgresClient['query'] = async (sql, values) => {
    if (pool.query !== undefined) return pool.query(sql, values)
    const connection = await borrow(pool)
    return connection.client.query(sql, values).finally(() => connection.release())
  }
  return {
    direct: runnerOf({ query }),
    ...('totalCount' in pool && { probe: probeOf(false), autocommit: autocommitOf({ query }) }),
    source: {
      type: 'pool',
      size: pool.options?.max,
      connect: (signal) => fromPool(borrow(pool), signal),
      autocommitOn: autocommitOf,
    },
  }
}

/**
 * Without an error listener, a connection that breaks between two statements crashes the process. A new
 * connection can break in the same socket read in which it becomes ready, so this uses pg's callback API. An
 * application's wrapper around `connect` may take no callback, and would never call it.
 */
function connectWithErrorListener(
  pool: PostgresPool,
  onError: () => void,
): Promise<PostgresPoolClient> {
  const withListener = (client: PostgresPoolClient): PostgresPoolClient => {
    client.on('error', onError)
    return client
  }
  const takesCallback = 'totalCount' in pool && pool.connect.length === 1
  if (!takesCallback) return pool.connect().then(withListener)
  return new Promise((resolve, reject) => {
    const pooled = (error: unknown, client: PostgresPoolClient | undefined): void =>
      client === undefined ? reject(error) : resolve(withListener(client))
    pool.connect(pooled as never)
  })
}

async function borrow(pool: PostgresPool): Promise<SqlConnection<PostgresClient>> {
  let isLost = false
  const onError = (): void => void (isLost = true)
  const client = await connectWithErrorListener(pool, onError)
  return connectionOf(runnerOf(client), client, (isBroken) => {
    if (client.removeListener === undefined) client.off?.('error', onError)
    else client.removeListener('error', onError)
    client.release(isBroken || isLost)
  })
}

function runnerOf(client: PostgresClient): SqlRunner {
  const run = async (sql: string, values: readonly SqlValue[] | undefined): Promise<SqlResult> => {
    const sent = values && replaceNonValues(sql, values, 'postgres')
    warnOfOrderedNaN(sql, sent ?? [])
    const reply = await client.query(sql, sent && ([...sent] as string[]))
    return resultsOf(reply).at(-1) as SqlResult
  }
  return {
    dialect: 'postgres',
    query: (sql, values) => run(sql, values).then(asText),
    execute: (sql, values = []) => run(sql, values),
  }
}
