/**
 * A decision or the renewal of a lease must not wait in a pool's queue behind the work that it governs:
 *
 * 1. A branch is prepared, and keeps the lock of a row.
 * 2. Ten statements of the application take all connections, and wait for this row.
 * 3. The commit of the branch finds no connection.
 *
 * Such a statement therefore gets one more connection, from a second pool with the same settings. That pool exists
 * only while somebody needs it.
 */
import { Cancellation, type Milliseconds, systemClock } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import { CommonDriver } from './common-driver.ts'
import type { SqlConnection, SqlDriver } from './port.ts'
import { type SqlClient, sqlDriver } from './sql-driver.ts'
import { ownDriver } from './stand-in.ts'

/** What the pools of `pg` and `mysql2` have in common. */
interface LibraryPool {
  readonly constructor: new (options: object) => LibraryPool
  listeners(event: string): readonly unknown[]
  on(event: string, listener: unknown): unknown
  end(done: () => void): unknown
}

const withReserves = new WeakMap<SqlDriver, Map<Milliseconds, SqlDriver>>()

/**
 * A driver for the same database that does not wait long for an exhausted pool of `pg` or `mysql2`. A pool that has
 * lent nothing for `queuedMs` counts as exhausted.
 */
export function withReserve(client: SqlClient, queuedMs: Milliseconds = 250): SqlDriver {
  const driver = ownDriver(client)
  const byWait = withReserves.get(driver) ?? new Map<Milliseconds, SqlDriver>()
  const known = byWait.get(queuedMs) ?? made(driver, queuedMs)
  withReserves.set(driver, byWait.set(queuedMs, known))
  return known
}

function made(driver: SqlDriver, queuedMs: Milliseconds): SqlDriver {
  const common = CommonDriver.of(driver)
  if (common?.isPool !== true) return driver
  // The promise form of `mysql2` wraps the pool with callbacks.
  const pool: unknown = Reflect.get(common.given, 'pool') ?? common.given
  if (!hasMethods(pool, 'listeners', 'end')) return driver
  const reserve = new Reserve(pool as LibraryPool, driver.dialect === 'postgres')
  return common.connectingBy((signal) => firstOf(driver.connect(signal), reserve, queuedMs))
}

/** The connection that comes first. The other one goes back, and a failure of the reserve does not count. */
function firstOf(
  usual: Promise<SqlConnection>,
  reserve: Reserve,
  queuedMs: Milliseconds,
): Promise<SqlConnection> {
  const answered = new Cancellation()
  return new Promise((resolve, reject) => {
    const take = (connection: SqlConnection): void => {
      if (answered.aborted) connection.release()
      else resolve(connection)
      answered.cancel()
    }
    usual.then(take, (error: unknown) => {
      answered.cancel()
      reject(error)
    })
    systemClock
      .sleep(queuedMs, { signal: answered, background: true })
      .then(() => reserve.connect())
      .then(take, () => undefined)
  })
}

/** One connection beside a pool. */
class Reserve {
  readonly #pool: LibraryPool
  readonly #isPostgres: boolean
  #open: { readonly pool: LibraryPool; users: number } | undefined

  constructor(pool: LibraryPool, isPostgres: boolean) {
    this.#pool = pool
    this.#isPostgres = isPostgres
  }

  async connect(): Promise<SqlConnection> {
    const open = (this.#open ??= { pool: this.#twin(), users: 0 })
    open.users++
    let hasLeft = false
    const leave = (): void => {
      if (hasLeft) return
      hasLeft = true
      if (--open.users > 0) return
      this.#open = undefined
      open.pool.end(() => undefined)
    }
    try {
      const connection = await sqlDriver(open.pool as object as SqlClient).connect()
      const release = (isBroken?: boolean): void => {
        connection.release(isBroken)
        leave()
      }
      return { ...connection, release }
    } catch (error) {
      leave()
      throw error
    }
  }

  /** The application may set up each new connection in a listener, such as its `search_path` or role. */
  #twin(): LibraryPool {
    const { options, config } = this.#pool as {
      readonly options?: Settings
      readonly config?: Settings
    }
    // `pg` hides the password from copies.
    const twin = new this.#pool.constructor(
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
    for (const listener of this.#pool.listeners(event)) twin.on(event, listener)
    twin.on('error', () => undefined)
    return twin
  }
}

type Settings = Readonly<Record<string, unknown>>
