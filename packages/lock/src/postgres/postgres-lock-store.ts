/**
 * Locks by the advisory locks of PostgreSQL, version 14 or later.
 *
 * An advisory lock belongs to a connection, and ends with it. So each holder has a connection of its
 * own, and the server keeps the queue of those who wait. The server ends a connection on which nothing
 * was said for the time to live of the lock (`idle_session_timeout`). That makes a lease of it.
 */
import { type SqlClient, sqlDriver, type TextRow } from '@lockstep/drivers'
import { assert, Cancellation, type InterruptibleClock, systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { HolderSteps } from '../holder-steps.ts'
import { LockError } from '../lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../lock-store.ts'
import type { Holder } from '../locks.ts'
import { checkLockOptions } from '../options.ts'
import { nameOf, textOf } from '../queue/names.ts'
import {
  newConnections,
  type OpenConnection,
  type OwnConnection,
  pooledConnections,
  type PostgresConnection,
  type Statements,
} from './connections.ts'
import { backendOf, checkOwnBackends, sharedBackends } from './pooler.ts'

/** Says how to connect. Give either `database` or `connect`. */
export interface PostgresLockStoreOptions {
  /** A `Pool` of `pg`. Each holder and each waiter takes a connection out of it, and closes it at the end. */
  readonly database?: SqlClient
  /** Makes a new `Client` of `pg` that is not connected yet. */
  readonly connect?: () => PostgresConnection
  /** Default: the clock of this machine. */
  readonly clock?: InterruptibleClock
}

/**
 * Creates the sequence `lock_tokens`, which gives the fencing tokens. It begins with the time, so the
 * tokens of a new database are higher than those of the one before.
 */
export async function createPostgresLocks(database: SqlClient): Promise<void> {
  const driver = sqlDriver(database)
  // Where the sequence exists, this needs no right to create one.
  const { rows } = await driver.query(`select to_regclass('lock_tokens') is not null as "isThere",
    (extract(epoch from clock_timestamp()) * 1000000)::bigint::text as micros`)
  const { isThere, micros } = rows[0] as { readonly isThere: string; readonly micros: string }
  if (isThere === 't') return
  await driver.create(`create sequence if not exists lock_tokens start with ${BigInt(micros)}`)
}

/** A holder with its connection, which has the lock or waits for it. */
interface Place {
  readonly own: OwnConnection
  readonly connection: Statements
  readonly ended: Cancellation
  /** The process of the server that has the lock for this connection. */
  readonly pid: string
  hasLock: boolean
  /** Why the connection cannot be used any more. */
  failure: unknown
}

/** Two names with the same hash share a lock. With 64 bits this does not happen by chance. */
const key = "hashtextextended('lockstep/' || $1, 0)"

/** Each statement that changes a session runs only in the backend `$2`. In another one it gives no row. */
const inOwnBackend = 'where pg_backend_pid() = $2'

/** Without the second setting, the server would not notice that a caller who waits has left. */
const prepare = `select set_config('idle_session_timeout', $1, false),
  set_config('client_connection_check_interval', '1000', false) ${inOwnBackend}`

/** A holder shows its token and its client in the name of its connection, which keeps 63 characters. */
const drawToken = `select token, set_config('application_name', token || ' ' || $1, false)
  from (select nextval('lock_tokens')::text as token ${inOwnBackend}) as drawn`

const holdsAny = `select from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()`

const findHolder = `select application_name as name from pg_locks join pg_stat_activity using (pid)
  where locktype = 'advisory' and granted and objsubid = 1 and datname = current_database()
  and (classid::bigint << 32 | objid::bigint) = ${key}`

/** Keeps locks in one PostgreSQL server. */
export class PostgresLockStore implements LockStore {
  readonly #open: OpenConnection
  readonly #clock: InterruptibleClock
  readonly #places = new Map<string, Place>()
  readonly #steps = new HolderSteps()
  #woken: (holder: string) => void = () => undefined
  /** The check of the pooler before the server, if there is one. A check that failed is made again. */
  #poolerCheck: Promise<void> | undefined
  #isVersionChecked = false

  constructor(options: PostgresLockStoreOptions) {
    checkLockOptions(options, {
      database: option.any,
      connect: option.callback,
      clock: option.having('sleep'),
    })
    const { database, connect, clock = systemClock } = options
    this.#clock = clock
    if (connect !== undefined) this.#open = newConnections(connect)
    else if (database !== undefined) this.#open = pooledConnections(database)
    else throw new LockError('invalid-option', 'locks in PostgreSQL need database or connect')
  }

  async ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    if (claim.holdersMax !== 1) {
      const text = 'locks in PostgreSQL have one holder: leave holdersMax out, or use another store'
      throw new LockError('invalid-option', text)
    }
    return this.#steps.run(claim.holder, async () => {
      const place = this.#places.get(claim.holder) ?? (await this.#begin(claim, waits))
      if (place.failure !== undefined) throw place.failure as Error
      if (place.hasLock) return granted(claim, place)
      if (!waits) this.#end(claim.holder)
      return { is: 'taken', againMs: claim.ttlMs }
    })
  }

  async extend({ holder }: LockClaim): Promise<boolean> {
    const place = this.#places.get(holder)
    if (place === undefined) return false
    return (await backendOf(place.connection)) === place.pid
  }

  leave({ resource, holder }: LockClaim): Promise<boolean> {
    return this.#steps.run(holder, async () => {
      const place = this.#places.get(holder)
      if (place === undefined) return false
      try {
        // The next holder need not wait until the server has noticed the end of the connection.
        if (place.hasLock) {
          await inBackend(
            place,
            `select pg_advisory_unlock(${key}) ${inOwnBackend}`,
            nameOf(resource),
          )
        }
        return place.hasLock && !place.ended.aborted
      } finally {
        this.#end(holder)
      }
    })
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const own = this.#open()
    try {
      const connection = await own.opened
      const { rows } = await connection.query(findHolder, [nameOf(resource)])
      const [, token, client] = /^(\d+) (.+)$/.exec(rows[0]?.['name'] ?? '') ?? []
      return client === undefined ? undefined : { client: textOf(client), token: Number(token) }
    } finally {
      own.end()
    }
  }

  async listen(_client: string, woken: (holder: string) => void): Promise<void> {
    this.#woken = woken
  }

  async close(): Promise<void> {
    for (const [holder, { ended }] of this.#places) {
      ended.cancel()
      this.#end(holder)
    }
  }

  /** Connects a holder, and tries to get the lock or begins to wait for it. */
  async #begin({ resource, holder, ttlMs }: LockClaim, waits: boolean): Promise<Place> {
    const ended = new Cancellation()
    const own = this.#open(() => ended.cancel())
    try {
      const connection = await own.opened
      const pid = await this.#prepare(connection, String(ttlMs))
      const place: Place = { own, connection, ended, pid, hasLock: false, failure: undefined }
      const name = nameOf(resource)
      await lock(place, `pg_try_advisory_lock(${key})`, name)
      if (waits && !place.hasLock) void this.#wait(holder, place, name)
      assert(!this.#places.has(holder), 'a holder has one connection')
      this.#places.set(holder, place)
      // The holder of a lost lock never leaves. One who waits must still hear the failure.
      ended.addEventListener('abort', () => {
        if (place.hasLock) this.#end(holder)
      })
      return place
    } catch (error) {
      own.end()
      throw error
    }
  }

  /**
   * Gives a connection its settings, and returns its backend. The server tells each new connection the
   * id of its backend. A pooler tells one of its own, and then nothing is set before it has been checked.
   */
  async #prepare(connection: Statements, ttl: string): Promise<string> {
    if (!this.#isVersionChecked) await connection.require('postgresLocks', { PostgreSQL: '14' })
    this.#isVersionChecked = true
    const { processID } = connection
    if (typeof processID === 'number') {
      const { rows } = await connection.query(prepare, [ttl, String(processID)])
      if (rows.length > 0) return String(processID)
    }
    // A backend that comes with a lock is shared, even if the pooler was in session mode before.
    if ((await connection.query(holdsAny)).rows.length > 0) throw sharedBackends()
    await (this.#poolerCheck ??= this.#checkPooler(connection))
    const pid = await backendOf(connection)
    await inBackend({ connection, pid }, prepare, ttl)
    return pid
  }

  async #checkPooler(first: Statements): Promise<void> {
    const second = this.#open()
    // If the first connection fails, nobody else waits for this one.
    second.opened.catch(() => undefined)
    try {
      await checkOwnBackends(first, second.opened, this.#clock)
    } catch (error) {
      this.#poolerCheck = undefined
      throw error
    } finally {
      second.end()
    }
  }

  /** Waits in the queue of the server. Then the holder asks again, and hears how the wait has ended. */
  async #wait(holder: string, place: Place, name: string): Promise<void> {
    try {
      await lock(place, `pg_advisory_lock(${key}) is not null`, name)
    } catch (error) {
      place.failure = error
    }
    this.#woken(holder)
  }

  #end(holder: string): void {
    const place = this.#places.get(holder)
    this.#places.delete(holder)
    place?.own.end()
  }
}

/** Asks for the lock by a call that says whether the connection has it. */
async function lock(place: Place, call: string, name: string): Promise<void> {
  const row = await inBackend(place, `select ${call} as "hasLock" ${inOwnBackend}`, name)
  place.hasLock = row['hasLock'] === 't'
}

/** Runs a statement that has the condition `inOwnBackend`, and returns its row. */
async function inBackend(
  { connection, pid }: Pick<Place, 'connection' | 'pid'>,
  sql: string,
  value: string,
): Promise<TextRow> {
  const [row] = (await connection.query(sql, [value, pid])).rows
  if (row === undefined) throw sharedBackends()
  return row
}

/** Draws the token. The idle time of the server begins again here, and so does that of the holder. */
async function granted({ holder, ttlMs }: LockClaim, place: Place): Promise<LockAnswer> {
  const { token } = await inBackend(place, drawToken, nameOf(clientOf(holder)))
  return { is: 'granted', token: Number(token), session: { ttlMs, ended: place.ended.signal } }
}
