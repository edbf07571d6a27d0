import type { PostgresPool, SqlDriver } from '@lockstep/drivers'
import { withReserve } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'
import { driverOf } from '../sql/drivers.ts'
import { textIn, withForms } from '../sql/query-forms.ts'
import type { Borrower } from './borrower.ts'
import { bindingCallbacks, withBoundCallback } from './bound-callbacks.ts'
import { Follower, type Following, inPlaceOf, quiet, replied } from './following.ts'
import { RoutedClient } from './routed-client.ts'

type Callback = (error: unknown, ...results: readonly unknown[]) => void
type Query = (...statement: readonly unknown[]) => unknown

/** What this file uses of the class `Client` of `pg`. */
type ClientClass = new () => { getTypeParser(oid: number, format?: string): unknown }

const nothing = (): unknown => ({ command: '', rowCount: null, rows: [], fields: [] })

/**
 * Stands in for a `Pool` of `pg`. In a global transaction its statements run in the branch of `resource`, which
 * is the name of the same database among the resources. Outside of one, they run on `pool`.
 *
 * Its `end` does nothing, because `pool` also serves the resource.
 *
 * @throws {TxError} `invalid-option`.
 */
export function postgresOrmPool<Pool extends PostgresPool>(
  pool: Pool,
  resource: string,
): Pool & Following {
  const driver = driverOf(pool, 'postgres')
  if (!driver.isPool) throw new TxError('invalid-option', 'an ORM needs a Pool of pg')
  const follower = new Follower(resource, nothing, driver)
  const members = {
    query: (...statement: readonly unknown[]): unknown => {
      const borrower = follower.borrow()
      const target = borrower === undefined ? pool : borrowedClient(borrower)
      return (target as { readonly query: Query }).query(...withBoundCallback(statement))
    },
    connect: (callback?: Callback): unknown => {
      const borrower = follower.borrow()
      const client: Promise<{ release(isBroken?: boolean): void }> =
        borrower === undefined
          ? pool.connect().then(bindingCallbacks)
          : Promise.resolve(borrowedClient(borrower))
      return replied(client, callback, (lent) => [(isBroken?: boolean) => lent.release(isBroken)])
    },
    end: (callback?: Callback): unknown => replied(Promise.resolve(), callback),
    inSession: follower.inSession,
    module: {
      Pool: function () {
        return following
      },
      Client: function (settings: { readonly types?: unknown }) {
        return sequelizeClient(driver, follower, settings.types)
      },
      types: typesOf(pool),
    },
  }
  const following: Pool & Following = inPlaceOf(pool, driver, members)
  return following
}

function borrowedClient(borrower: Borrower): { readonly query: Query; release(): void } {
  const query = withForms((...statement) => borrower.run('query', statement))
  return { ...quiet, query, release: () => undefined }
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

/** The number of the type `text[]`. */
const textArray = 1_009

function mapDeep(value: unknown, read: (item: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapDeep(item, read))
  return typeof value === 'string' ? read(value) : value
}

/** What Sequelize sends first on each connection. */
const setup =
  /^(?:SET standard_conforming_strings=on;)(?:SET client_min_messages TO \w+;)?(?:SET (TIME ZONE [^;]+);)?$/

/** Sequelize's option `searchPath` puts this before each statement. It must not stay on the real pool's connection. */
const ownSearchPath = /^SET (search_path to [^;]+;\s*\S)/

function sequelizeClient(driver: SqlDriver, follower: Follower, types: unknown): object {
  const client = new RoutedClient(driver, follower)
  let isNew = true
  return {
    ...quiet,
    connection: quiet,
    query: withForms((...statement) => {
      const text = textIn(statement)
      const [settings, zone] = (isNew ? setup.exec(text) : null) ?? []
      isNew = false
      if (settings !== undefined) return checkSettings(driver, zone)
      return client.run('query', [
        { text: text.replace(ownSearchPath, 'SET LOCAL $1'), types },
        ...statement.slice(1),
      ])
    }),
    connect: (callback: Callback) => replied(Promise.resolve(), callback),
    end: (callback: Callback) => replied(client.end(), callback),
  }
}

const offsets = `concat_ws(' ', extract(timezone from date_trunc('year', now())),
  extract(timezone from date_trunc('year', now()) + interval '6 months'))`

/**
 * Settings of a connection cannot reach the branches, so the connections of the pool must have them already. The
 * transaction for which Sequelize connects may hold the pool's last connection.
 */
async function checkSettings(driver: SqlDriver, zone: string | undefined): Promise<unknown> {
  const look = `select ${offsets} as offsets, current_setting('standard_conforming_strings') as strings`
  const { direct } = withReserve(driver)
  const [own] = (await direct.query(look)).rows
  const [wanted] =
    zone === undefined ? [own] : (await direct.query(`set local ${zone}; ${look}`)).rows
  if (own?.['strings'] !== 'on')
    throw new TxError('invalid-option', 'Sequelize needs standard_conforming_strings on the pool')
  if (own['offsets'] === wanted?.['offsets']) return nothing()
  const text = `Sequelize wants the ${zone}, but the pool's connections have another one. Give the pool that zone, as in options: '-c TimeZone=UTC'`
  throw new TxError('invalid-option', text)
}
