import type { MysqlPool, SqlDriver } from '@lockstep/drivers'
import { markAsProxyOf, sqlOf, withReserve } from '@lockstep/drivers/internal'
import { warn } from '@lockstep/process/internal'
import { TxError } from '../core/tx-error.ts'
import { driverOf } from '../local/client-checks.ts'
import type { BranchConnection, Method } from './branch-connection.ts'
import { bindingCallbacks, bound, type Send, withBoundCallback } from './bound-callbacks.ts'
import {
  BranchResolver,
  type Callback,
  callbackOrPromise,
  type Following,
  noopEmitter,
  proxyPool,
} from './branch-resolver.ts'
import { RoutedClient } from './routed-client.ts'

type Run = (method: Method, statement: readonly unknown[]) => Promise<unknown>
type Options = Readonly<Record<string, unknown>>

/** The subset of a `mysql2` callback or promise pool that this file uses. */
interface RealPool extends Record<Method, Send> {
  readonly config?: { readonly connectionConfig?: { readonly timezone?: string } }
  escape(value: unknown): string
  escapeId(name: string): string
  getConnection(callback?: (error: unknown, connection: Record<Method, Send>) => void): unknown
}

const emptyResult = (): unknown => [{ affectedRows: 0, insertId: 0, warningStatus: 0 }, undefined]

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
 * Wraps a `mysql2/promise` pool as the callback pool that ORMs expect. In a global transaction its statements
 * run in the branch of `resource`, which is the name of the same database among the resources. Outside of
 * one, they run on `pool`.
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
  const resolver = new BranchResolver(resource, emptyResult, driver)
  const core = pool.pool as RealPool
  return proxyPool(pool.pool, driver, {
    ...withCallbacks(core, resolver, {}),
    promise: () => markAsProxyOf(driver, withPromises(pool as object as RealPool, core, resolver)),
    inSession: resolver.inSession,
    module: {
      createPool: (settings: Options) =>
        withCallbacks(core, resolver, optionsIn(inZoneOfPool(core, settings))),
      createConnection: (settings: Options) =>
        sequelizeConnection(driver, resolver, optionsIn(settings)),
    },
  })
}

function withCallbacks(core: RealPool, resolver: BranchResolver, options: Options): object {
  const callbackConnection = (branchConnection: BranchConnection): Record<Method, Send> =>
    connectionOn((...sent) => branchConnection.run(...sent), options)
  const sender =
    (method: Method): Send =>
    (...statement) => {
      const branchConnection = resolver.currentConnection()
      return (branchConnection === undefined ? core : callbackConnection(branchConnection))[method](
        ...withBoundCallback(statement),
      )
    }
  return {
    query: sender('query'),
    execute: sender('execute'),
    getConnection: (callback: Callback): void => {
      const branchConnection = resolver.currentConnection()
      if (branchConnection !== undefined)
        void callbackOrPromise(Promise.resolve(callbackConnection(branchConnection)), callback)
      else
        core.getConnection(
          bound((error, real) =>
            callback(error, real && withOptions(bindingCallbacks(real), options)),
          ),
        )
    },
    end: (callback?: Callback): unknown => callbackOrPromise(Promise.resolve(), callback),
  }
}

function withPromises(pool: RealPool, core: RealPool, resolver: BranchResolver): object {
  const sender =
    (method: Method): Send =>
    (...statement) =>
      resolver.currentConnection()?.run(method, statement) ?? pool[method](...statement)
  return {
    query: sender('query'),
    execute: sender('execute'),
    getConnection: async (): Promise<unknown> => {
      const branchConnection = resolver.currentConnection()
      if (branchConnection === undefined) return await pool.getConnection()
      const connection = connectionOn((...sent) => branchConnection.run(...sent), {}).promise()
      // A driver reads the character set from `config`.
      return {
        ...connection,
        escapeId: (name: string) => pool.escapeId(name),
        config: core.config?.connectionConfig,
      }
    },
    // By this method or `escapeId` a driver knows `mysql2`, which must not round integers or escape with backslashes.
    escape: (value: unknown) => pool.escape(value),
    end: () => Promise.resolve(),
  }
}

/**
 * Drops a `timezone` that differs from the pool's. `mysql2` reads dates in the zone of the statement, but writes
 * them in that of the connection, so they would shift.
 */
function inZoneOfPool(core: RealPool, settings: Options): Options {
  const wanted = settings['timezone']
  const own = core.config?.connectionConfig?.timezone ?? 'local'
  const instantsIn = (zone: string): string =>
    ['01', '07']
      .map((month) => Date.parse(`2026-${month}-01T00:00${zone === 'local' ? '' : zone}`))
      .join()
  if (typeof wanted !== 'string' || instantsIn(wanted) === instantsIn(own)) return settings
  warn(
    `the ORM's timezone ${wanted} has no effect, because the pool has ${own}. Give the pool that timezone too`,
  )
  return { ...settings, timezone: undefined }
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
  const promiseMethod =
    (method: Method) =>
    (sql: unknown, ...rest: readonly unknown[]): Promise<unknown> =>
      run(method, [configured(sql, options), ...rest])
  const callbackMethod =
    (method: Method): Send =>
    (sql, ...rest) => {
      const reply = rest.at(-1)
      if (typeof reply !== 'function')
        throw new TxError(
          'invalid-option',
          'this connection cannot stream rows. Read them in pages',
        )
      promiseMethod(method)(sql, ...rest.slice(0, -1)).then(
        (result) => (reply as Callback)(null, ...(result as readonly unknown[])),
        reply as Callback,
      )
      return noopEmitter
    }
  const release = (): void => undefined
  const connection = {
    ...noopEmitter,
    query: callbackMethod('query'),
    execute: callbackMethod('execute'),
    release,
    destroy: release,
    promise: (): object => ({
      query: promiseMethod('query'),
      execute: promiseMethod('execute'),
      release,
      destroy: release,
      connection,
    }),
  }
  return connection
}

function sequelizeConnection(
  driver: SqlDriver,
  resolver: BranchResolver,
  options: Options,
): object {
  const client = new RoutedClient(driver, resolver)
  let isNew = true
  const run: Run = (method, statement) => {
    const [, zone] = (isNew ? /^SET time_zone = '([^']*)'$/.exec(sqlOf(statement)) : null) ?? []
    isNew = false
    return zone === undefined ? client.run(method, statement) : checkZone(driver, zone)
  }
  return {
    ...connectionOn(run, options),
    stream: { destroyed: false },
    once: (event: string, listener: Callback) =>
      event === 'connect' && callbackOrPromise(Promise.resolve(), listener),
    end: (callback: Callback) => callbackOrPromise(client.end(), callback),
  }
}

/**
 * Per-connection settings do not apply to the branches, so the pool's connections must already have them.
 * Uses the reserve connection, because the caller's transaction may hold the pool's last one.
 */
async function checkZone(driver: SqlDriver, zone: string): Promise<unknown> {
  const sql = "select 1 from dual where convert_tz(utc_timestamp(), '+00:00', ?) = now()"
  if ((await withReserve(driver).direct.query(sql, [zone])).rows.length > 0) return emptyResult()
  const text = `Sequelize wants the time zone ${zone}, but the pool's connections have another one. Set time_zone on the pool's 'connection' event`
  throw new TxError('invalid-option', text)
}
