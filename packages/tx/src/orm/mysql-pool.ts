import type { MysqlPool, SqlDriver } from '@lockstep/drivers'
import { standingInFor, withReserve } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'
import { driverOf } from '../sql/drivers.ts'
import { textIn } from '../sql/query-forms.ts'
import type { Borrower, Method } from './borrower.ts'
import { bindingCallbacks, bound, withBoundCallback } from './bound-callbacks.ts'
import { Follower, type Following, inPlaceOf, quiet, replied } from './following.ts'
import { RoutedClient } from './routed-client.ts'

type Callback = (error: unknown, ...results: readonly unknown[]) => void
type Send = (...statement: readonly unknown[]) => unknown
type Run = (method: Method, statement: readonly unknown[]) => Promise<unknown>
type Options = Readonly<Record<string, unknown>>

/** What this file uses of a pool of `mysql2`, with callbacks or with promises. */
interface RealPool extends Record<Method, Send> {
  readonly config?: { readonly connectionConfig?: { readonly timezone?: string } }
  getConnection(callback?: (error: unknown, connection: Record<Method, Send>) => void): unknown
}

const nothing = (): unknown => [{ affectedRows: 0, insertId: 0, warningStatus: 0 }, undefined]

/** The settings of an ORM's connections that `mysql2` also takes with each statement. */
const perStatement = [
  'typeCast',
  'timezone',
  'supportBigNumbers',
  'bigNumberStrings',
  'dateStrings',
  'decimalNumbers',
]

/**
 * Takes a pool of `mysql2/promise`, and stands in for the pool with callbacks that ORMs want. In a global
 * transaction its statements run in the branch of `resource`, which is the name of the same database among the
 * resources. Outside of one, they run on `pool`.
 *
 * Its `end` does nothing, because `pool` also serves the resource.
 *
 * @throws {TxError} `invalid-option`.
 */
export function mysqlOrmPool<Core extends object>(
  pool: MysqlPool & { readonly pool: Core },
  resource: string,
): Core & Following {
  const driver = driverOf(pool, 'mysql')
  if (typeof pool.pool !== 'object')
    throw new TxError('invalid-option', 'an ORM needs a pool of mysql2/promise')
  const follower = new Follower(resource, nothing, driver)
  const core = pool.pool as RealPool
  return inPlaceOf(pool.pool, driver, {
    ...withCallbacks(core, follower, {}),
    promise: () => standingInFor(driver, withPromises(pool as object as RealPool, follower)),
    inSession: follower.inSession,
    module: {
      createPool: (settings: Options) => {
        refuseOtherZone(core, settings['timezone'])
        return withCallbacks(core, follower, optionsIn(settings))
      },
      createConnection: (settings: Options) =>
        sequelizeConnection(driver, follower, optionsIn(settings)),
    },
  })
}

function withCallbacks(core: RealPool, follower: Follower, options: Options): object {
  const borrowed = (borrower: Borrower): Record<Method, Send> =>
    connectionOn((...sent) => borrower.run(...sent), options)
  const sender =
    (method: Method): Send =>
    (...statement) => {
      const borrower = follower.borrow()
      return (borrower === undefined ? core : borrowed(borrower))[method](
        ...withBoundCallback(statement),
      )
    }
  return {
    query: sender('query'),
    execute: sender('execute'),
    getConnection: (callback: Callback): void => {
      const borrower = follower.borrow()
      if (borrower !== undefined) void replied(Promise.resolve(borrowed(borrower)), callback)
      else
        core.getConnection(
          bound((error, real) =>
            callback(error, real && withOptions(bindingCallbacks(real), options)),
          ),
        )
    },
    end: (callback?: Callback): unknown => replied(Promise.resolve(), callback),
  }
}

function withPromises(pool: RealPool, follower: Follower): object {
  const sender =
    (method: Method): Send =>
    (...statement) =>
      follower.borrow()?.run(method, statement) ?? pool[method](...statement)
  return {
    query: sender('query'),
    execute: sender('execute'),
    getConnection: async (): Promise<unknown> => {
      const borrower = follower.borrow()
      if (borrower === undefined) return await pool.getConnection()
      return connectionOn((...sent) => borrower.run(...sent), {}).promise()
    },
    end: () => Promise.resolve(),
  }
}

/** `mysql2` reads dates in the zone of the statement, but writes them in that of the connection. */
function refuseOtherZone(core: RealPool, wanted: unknown): void {
  const own = core.config?.connectionConfig?.timezone ?? 'local'
  const instantsIn = (zone: string): string =>
    ['01', '07']
      .map((month) => Date.parse(`2026-${month}-01T00:00${zone === 'local' ? '' : zone}`))
      .join()
  if (typeof wanted !== 'string' || instantsIn(wanted) === instantsIn(own)) return
  const text = `the ORM has the timezone ${wanted} and the pool ${own}, so dates would shift. Give the pool that timezone too`
  throw new TxError('invalid-option', text)
}

function optionsIn(settings: Options): Options {
  const given = perStatement.filter((name) => settings[name] !== undefined)
  return Object.fromEntries(given.map((name) => [name, settings[name]]))
}

function configured(sql: unknown, options: Options): unknown {
  return Object.assign({}, options, typeof sql === 'string' ? { sql } : sql)
}

/** A connection of the real pool whose statements have the options of an ORM. */
function withOptions(real: Record<Method, Send>, options: Options): object {
  if (Object.keys(options).length === 0) return real
  return new Proxy(real, {
    get: (_, name): unknown => {
      if (name === 'query' || name === 'execute')
        return (sql: unknown, ...rest: readonly unknown[]) =>
          real[name](configured(sql, options), ...rest)
      const found: unknown = Reflect.get(real, name)
      if (name === 'promise' && typeof found === 'function')
        return () => withOptions(found.call(real) as typeof real, options)
      return typeof found === 'function' ? found.bind(real) : found
    },
  })
}

/** A connection with callbacks, on top of a function that returns a promise. */
function connectionOn(run: Run, options: Options): Record<Method, Send> & { promise(): object } {
  const promising =
    (method: Method) =>
    (sql: unknown, ...rest: readonly unknown[]): Promise<unknown> =>
      run(method, [configured(sql, options), ...rest])
  const replying =
    (method: Method): Send =>
    (sql, ...rest) => {
      const reply = rest.at(-1)
      if (typeof reply !== 'function')
        throw new TxError(
          'invalid-option',
          'this connection cannot stream rows. Read them in pages',
        )
      promising(method)(sql, ...rest.slice(0, -1)).then(
        (answer) => (reply as Callback)(null, ...(answer as readonly unknown[])),
        reply as Callback,
      )
      return quiet
    }
  const release = (): void => undefined
  const connection = {
    ...quiet,
    query: replying('query'),
    execute: replying('execute'),
    release,
    destroy: release,
    promise: (): object => ({
      query: promising('query'),
      execute: promising('execute'),
      release,
      destroy: release,
      connection,
    }),
  }
  return connection
}

function sequelizeConnection(driver: SqlDriver, follower: Follower, options: Options): object {
  const client = new RoutedClient(driver, follower)
  let isNew = true
  const run: Run = (method, statement) => {
    const [, zone] = (isNew ? /^SET time_zone = '([^']*)'$/.exec(textIn(statement)) : null) ?? []
    isNew = false
    return zone === undefined ? client.run(method, statement) : checkZone(driver, zone)
  }
  return {
    ...connectionOn(run, options),
    stream: { destroyed: false },
    once: (event: string, listener: Callback) =>
      event === 'connect' && replied(Promise.resolve(), listener),
    end: (callback: Callback) => replied(client.end(), callback),
  }
}

/**
 * Settings of a connection cannot reach the branches, so the connections of the pool must have them already. The
 * transaction for which Sequelize connects may hold the pool's last connection.
 */
async function checkZone(driver: SqlDriver, zone: string): Promise<unknown> {
  const sql = "select 1 from dual where convert_tz(utc_timestamp(), '+00:00', ?) = now()"
  if ((await withReserve(driver).direct.query(sql, [zone])).rows.length > 0) return nothing()
  const text = `Sequelize wants the time zone ${zone}, but the pool's connections have another one. Set time_zone on the pool's 'connection' event`
  throw new TxError('invalid-option', text)
}
