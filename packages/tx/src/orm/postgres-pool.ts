import type { PgliteClient, PostgresClient, PostgresPool, SqlDriver } from '@lockstep/drivers'
import { sqlOf, withQueryForms, withReserve } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'
import { driverOf } from '../local/client-checks.ts'
import type { BranchConnection } from './branch-connection.ts'
import { bindingCallbacks, type Send, withBoundCallback } from './bound-callbacks.ts'
import {
  BranchResolver,
  type Callback,
  callbackOrPromise,
  type Following,
  noopEmitter,
  proxyPool,
} from './branch-resolver.ts'
import { pglitePool } from './pglite-pool.ts'
import { RoutedClient } from './routed-client.ts'

/** The subset of the class `Client` of `pg` that this file uses. */
type ClientClass = new () => { getTypeParser(oid: number, format?: string): unknown }

const emptyResult = (): unknown => ({ command: '', rowCount: null, rows: [], fields: [] })

/**
 * Wraps a `pg` `Pool` for ORMs. In a global transaction its statements run in the branch of `resource`, which
 * is the name of the same database among the resources. Outside of one, they run on `pool`.
 *
 * Its `end` does nothing, because `pool` also serves the resource.
 *
 * @throws {TxError} `invalid-option`.
 */
export function postgresOrmPool<Pool extends PostgresPool>(
  pool: Pool,
  resource: string,
): Pool & Following
/** Wraps a PGlite in the same way, for SQL sessions and for `query` with a SQL string and values. */
export function postgresOrmPool(
  pglite: PgliteClient,
  resource: string,
): PostgresPool & PostgresClient & Following
export function postgresOrmPool(
  given: PostgresPool | PgliteClient,
  resource: string,
): PostgresPool & Following {
  const driver = driverOf<PostgresClient>(given, 'postgres')
  if (!driver.isPool && !('exec' in given))
    throw new TxError('invalid-option', 'an ORM needs a Pool of pg')
  const pool = driver.isPool ? (given as PostgresPool) : pglitePool(driver)
  const resolver = new BranchResolver(resource, emptyResult, driver)
  const members = {
    query: (...statement: readonly unknown[]): unknown => {
      const branchConnection = resolver.currentConnection()
      const target = branchConnection === undefined ? pool : branchClient(branchConnection)
      return (target as { readonly query: Send }).query(...withBoundCallback(statement))
    },
    connect: (callback?: Callback): unknown => {
      const branchConnection = resolver.currentConnection()
      const client: Promise<{ release(isBroken?: boolean): void }> =
        branchConnection === undefined
          ? pool.connect().then(bindingCallbacks)
          : Promise.resolve(branchClient(branchConnection))
      return callbackOrPromise(client, callback, (pooled) => [
        (isBroken?: boolean) => pooled.release(isBroken),
      ])
    },
    end: (callback?: Callback): unknown => callbackOrPromise(Promise.resolve(), callback),
    inSession: resolver.inSession,
    module: {
      Pool: function () {
        return ormPool
      },
      Client: function (settings: { readonly types?: unknown }) {
        return sequelizeClient(driver, resolver, settings.types)
      },
      types: typesOf(pool),
    },
  }
  const ormPool: PostgresPool & Following = proxyPool(pool, driver, members)
  return ormPool
}

function branchClient(branchConnection: BranchConnection): {
  readonly query: Send
  release(): void
} {
  const query = withQueryForms((...statement) => branchConnection.run('query', statement))
  return { ...noopEmitter, query, release: () => undefined }
}

/** Sequelize builds its parsers on those of the library, which a client knows without being connected. */
function typesOf(pool: object): object {
  let client: InstanceType<ClientClass> | undefined
  const getTypeParser = (oid: number, format?: string): unknown =>
    (client ??= new (pool as { readonly Client: ClientClass }).Client()).getTypeParser(oid, format)
  const arrayParser = {
    create: (text: string, read: (item: string) => unknown) => ({
      parse: () => mapDeep((getTypeParser(textArray) as (text: string) => unknown)(text), read),
    }),
  }
  return { getTypeParser, arrayParser }
}

/** The OID of the type `text[]`. */
const textArray = 1_009

function mapDeep(value: unknown, read: (item: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapDeep(item, read))
  return typeof value === 'string' ? read(value) : value
}

/** The first statement that Sequelize sends on each connection. */
const setup =
  /^(?:SET standard_conforming_strings=on;)(?:SET client_min_messages TO \w+;)?(?:SET (TIME ZONE [^;]+);)?$/

/** Sequelize's option `searchPath` puts this before each statement. It must not stay on the real pool's connection. */
const searchPathPrefix = /^SET (search_path to [^;]+;\s*\S)/

function sequelizeClient(driver: SqlDriver, resolver: BranchResolver, types: unknown): object {
  const client = new RoutedClient(driver, resolver)
  let isNew = true
  return {
    ...noopEmitter,
    connection: noopEmitter,
    query: withQueryForms((...statement) => {
      const text = sqlOf(statement)
      const [settings, zone] = (isNew ? setup.exec(text) : null) ?? []
      isNew = false
      if (settings !== undefined) return checkSettings(driver, zone)
      return client.run('query', [
        { text: text.replace(searchPathPrefix, 'SET LOCAL $1'), types },
        ...statement.slice(1),
      ])
    }),
    connect: (callback: Callback) => callbackOrPromise(Promise.resolve(), callback),
    end: (callback: Callback) => callbackOrPromise(client.end(), callback),
  }
}

const offsets = `concat_ws(' ', extract(timezone from date_trunc('year', now())),
  extract(timezone from date_trunc('year', now()) + interval '6 months'))`

/**
 * Per-connection settings do not apply to the branches, so the pool's connections must already have them.
 * Uses the reserve connection, because the caller's transaction may hold the pool's last one.
 */
async function checkSettings(driver: SqlDriver, zone: string | undefined): Promise<unknown> {
  const probe = `select ${offsets} as offsets, current_setting('standard_conforming_strings') as strings`
  const { direct } = withReserve(driver)
  const [own] = (await direct.query(probe)).rows
  const [wanted] =
    zone === undefined ? [own] : (await direct.query(`set local ${zone}; ${probe}`)).rows
  if (own?.['strings'] !== 'on')
    throw new TxError('invalid-option', 'Sequelize needs standard_conforming_strings on the pool')
  if (own['offsets'] === wanted?.['offsets']) return emptyResult()
  const text = `Sequelize wants the ${zone}, but the pool's connections have another one. Give the pool that zone, as in options: '-c TimeZone=UTC'`
  throw new TxError('invalid-option', text)
}
