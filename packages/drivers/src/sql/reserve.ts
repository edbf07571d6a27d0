/**
 * A decision or the renewal of a lease must not wait in a pool's queue behind the work that it governs:
 *
 * 1. A branch is prepared, and keeps the lock of a row.
 * 2. Ten statements of the application take all connections, and wait for this row.
 * 3. The commit of the branch finds no connection.
 *
 * Such a statement therefore gets one more connection, from a second pool with the same settings. That pool
 * exists only while it is in use.
 */
import { Cancellation, type Milliseconds, systemClock } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import { CommonDriver } from './common-driver.ts'
import { connectionOf } from './connections.ts'
import type { SqlConnection, SqlDriver } from './port.ts'
import { type SqlClient, sqlDriver } from './sql-driver.ts'
import { unwrappedDriver } from './client-proxy.ts'

/** The members that the pools of `pg` and `mysql2` share. */
interface LibraryPool {
  readonly constructor: new (options: object) => LibraryPool
  listeners(event: string): readonly unknown[]
  on(event: string, listener: unknown): unknown
  end(done: () => void): unknown
}

const withReserves = new WeakMap<SqlDriver, Map<Milliseconds, SqlDriver>>()

/**
 * A driver for the same database that does not wait long for an exhausted pool of `pg` or `mysql2`. A pool
 * that yields no connection within `queuedMs` counts as exhausted.
 */
export function withReserve(client: SqlClient, queuedMs: Milliseconds = 250): SqlDriver {
  const driver = unwrappedDriver(client)
  const byWait = withReserves.get(driver) ?? new Map<Milliseconds, SqlDriver>()
  const known = byWait.get(queuedMs) ?? addReserve(driver, queuedMs)
  withReserves.set(driver, byWait.set(queuedMs, known))
  return known
}

function addReserve(driver: SqlDriver, queuedMs: Milliseconds): SqlDriver {
  const common = CommonDriver.of(driver)
  if (common?.isPool !== true) return driver
  // The promise pool of `mysql2` wraps a callback pool.
  const pool: unknown = Reflect.get(common.applicationClient, 'pool') ?? common.applicationClient
  if (!hasMethods(pool, 'listeners', 'end')) return driver
  const reserve = new Reserve(pool as LibraryPool, driver.dialect === 'postgres')
  return common.withConnect((signal) => firstOf(driver.connect(signal), reserve, queuedMs))
}

/** Races the pool against the reserve. The loser is released, and a failure of the reserve is ignored. */
function firstOf(
  primary: Promise<SqlConnection>,
  reserve: Reserve,
  queuedMs: Milliseconds,
): Promise<SqlConnection> {
  const settled = new Cancellation()
  return new Promise((resolve, reject) => {
    const take = (connection: SqlConnection): void => {
      if (settled.aborted) connection.release()
      else resolve(connection)
      settled.cancel()
    }
    primary.then(take, (error: unknown) => {
      settled.cancel()
      reject(error)
    })
    systemClock
      .sleep(queuedMs, { signal: settled, background: true })
      .then(() => reserve.connect())
      .then(take, () => undefined)
  })
}

/** One extra connection outside a pool. */
class Reserve {
  readonly #pool: LibraryPool
  readonly #isPostgres: boolean
  #open: { readonly pool: LibraryPool; users: number } | undefined

  constructor(pool: LibraryPool, isPostgres: boolean) {
    this.#pool = pool
    this.#isPostgres = isPostgres
  }

  async connect(): Promise<SqlConnection> {
    const open = (this.#open ??= { pool: this.#clonePool(), users: 0 })
    open.users++
    const releasePool = (): void => {
      if (--open.users > 0) return
      this.#open = undefined
      open.pool.end(() => undefined)
    }
    try {
      const connection = await sqlDriver(open.pool as object as SqlClient).connect()
      return connectionOf(connection, connection.client, (isBroken) => {
        connection.release(isBroken)
        releasePool()
      })
    } catch (error) {
      releasePool()
      throw error
    }
  }

  /** The application may set up each new connection in a listener, such as its `search_path` or role. */
  #clonePool(): LibraryPool {
    const { options, config } = this.#pool as {
      readonly options?: Settings
      readonly config?: Settings
    }
    // `pg` makes the password non-enumerable.
    const clone = new this.#pool.constructor(
      this.#isPostgres
        ? { ...options, password: options?.['password'], max: 1, min: 0 }
        : {
            config: {
              ...config,
              connectionLimit: 1,
              maxIdle: 1,
              queueLimit: 0,
              waitForConnections: true,
            },
          },
    )
    const event = this.#isPostgres ? 'connect' : 'connection'
    for (const listener of this.#pool.listeners(event)) clone.on(event, listener)
    clone.on('error', () => undefined)
    return clone
  }
}

type Settings = Readonly<Record<string, unknown>>
