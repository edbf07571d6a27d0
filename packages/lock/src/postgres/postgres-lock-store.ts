/**
 * Locks by the advisory locks of PostgreSQL, version 14 or later.
 *
 * An advisory lock belongs to a connection, and ends with it. So each holder has a connection of its
 * own, and the server keeps the queue of those who wait. The server ends a connection on which nothing
 * was said for the time to live of the lock (`idle_session_timeout`). That makes a lease of it.
 */
import type { PostgresClient, SqlDatabase } from '@lockstep/idgen'
import { HolderSteps } from '../holder-steps.ts'
import { LockError } from '../lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../lock-store.ts'
import type { Holder } from '../locks.ts'
import { nameOf, textOf } from '../queue/names.ts'

/** The functions of a `Client` of `pg` that the locks use. */
export interface PostgresConnection extends PostgresClient {
  connect(): Promise<unknown>
  end(): Promise<void>
  on(event: 'error' | 'end', heard: () => void): unknown
}

/** Says how to connect. */
export interface PostgresLockStoreOptions {
  /** Makes a new `Client` of `pg` that is not connected yet. */
  readonly connect: () => PostgresConnection
}

/**
 * Creates the sequence `lock_tokens`, which gives the fencing tokens. It begins with the time, so the
 * tokens of a new database are higher than those of the one before.
 */
export async function createPostgresLocks(database: SqlDatabase): Promise<void> {
  // Where the sequence exists, this needs no right to create one.
  const { rows } = await database.query(`select to_regclass('lock_tokens') is not null as "isThere",
    (extract(epoch from clock_timestamp()) * 1000000)::bigint::text as micros`)
  const { isThere, micros } = rows[0] as { readonly isThere: boolean; readonly micros: string }
  if (isThere) return
  await database.query(`create sequence if not exists lock_tokens start with ${BigInt(micros)}`)
}

/** A holder with its connection, which has the lock or waits for it. */
interface Place {
  readonly connection: PostgresConnection
  readonly ended: AbortController
  /** The process of the server that has the lock for this connection. */
  pid: unknown
  hasLock: boolean
  /** Why the connection cannot be used any more. */
  failure: unknown
}

/** Two names with the same hash share a lock. With 64 bits this does not happen by chance. */
const key = "hashtextextended('lockstep/' || $1, 0)"

/** Without the second setting, the server would not notice that a caller who waits has left. */
const prepare = `select set_config('idle_session_timeout', $1, false),
  set_config('client_connection_check_interval', '1000', false)`

/** A holder shows its token and its client in the name of its connection, which keeps 63 characters. */
const drawToken = `select token, pg_backend_pid() as pid, set_config('application_name', token || ' ' || $1, false)
  from (select nextval('lock_tokens')::text as token) as drawn`

const findHolder = `select application_name as name from pg_locks join pg_stat_activity using (pid)
  where locktype = 'advisory' and granted and objsubid = 1 and datname = current_database()
  and (classid::bigint << 32 | objid::bigint) = ${key}`

/** Keeps locks in one PostgreSQL server. */
export class PostgresLockStore implements LockStore {
  readonly #connect: () => PostgresConnection
  readonly #places = new Map<string, Place>()
  readonly #steps = new HolderSteps()
  #woken: (holder: string) => void = () => undefined

  constructor({ connect }: PostgresLockStoreOptions) {
    this.#connect = connect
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
    const { rows } = await place.connection.query('select pg_backend_pid() as pid')
    return isSame(place, rows[0])
  }

  leave({ resource, holder }: LockClaim): Promise<boolean> {
    return this.#steps.run(holder, async () => {
      const place = this.#places.get(holder)
      if (place === undefined) return false
      try {
        // The next holder need not wait until the server has noticed the end of the connection.
        if (place.hasLock) {
          await place.connection.query(`select pg_advisory_unlock(${key})`, [nameOf(resource)])
        }
        return place.hasLock && !place.ended.signal.aborted
      } finally {
        this.#end(holder)
      }
    })
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const connection = this.#connect()
    connection.on('error', () => undefined)
    try {
      await connection.connect()
      const { rows } = await connection.query(findHolder, [nameOf(resource)])
      const { name = '' } = (rows[0] ?? {}) as { readonly name?: string }
      const [, token, client] = /^(\d+) (.+)$/.exec(name) ?? []
      return client === undefined ? undefined : { client: textOf(client), token: Number(token) }
    } finally {
      leave(connection)
    }
  }

  async listen(_client: string, woken: (holder: string) => void): Promise<void> {
    this.#woken = woken
  }

  async close(): Promise<void> {
    for (const [holder, { ended }] of this.#places) {
      ended.abort()
      this.#end(holder)
    }
  }

  /** Connects a holder, and tries to get the lock or begins to wait for it. */
  async #begin({ resource, holder, ttlMs }: LockClaim, waits: boolean): Promise<Place> {
    const connection = this.#connect()
    const ended = new AbortController()
    connection.on('error', () => ended.abort())
    connection.on('end', () => ended.abort())
    try {
      await connection.connect()
      await connection.query(prepare, [String(ttlMs)])
      const place: Place = {
        connection,
        ended,
        pid: undefined,
        hasLock: false,
        failure: undefined,
      }
      const name = nameOf(resource)
      await lock(place, `pg_try_advisory_lock(${key})`, name)
      if (waits && !place.hasLock) void this.#wait(holder, place, name)
      this.#places.set(holder, place)
      // The holder of a lost lock never leaves. One who waits must still hear the failure.
      ended.signal.addEventListener('abort', () => {
        if (place.hasLock) this.#end(holder)
      })
      return place
    } catch (error) {
      leave(connection)
      throw error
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
    if (place !== undefined) leave(place.connection)
  }
}

/** Asks for the lock by a call that says whether the connection has it. */
async function lock(place: Place, call: string, name: string): Promise<void> {
  const sql = `select pg_backend_pid() as pid, ${call} as "hasLock"`
  const { rows } = await place.connection.query(sql, [name])
  const { pid, hasLock } = rows[0] as { readonly pid: unknown; readonly hasLock: boolean }
  place.pid = pid
  place.hasLock = hasLock
}

/** The server ends the session whether it still hears the good-bye or not. */
function leave(connection: PostgresConnection): void {
  connection.end().catch(() => undefined)
}

/** Draws the token. The idle time of the server begins again here, and so does that of the holder. */
async function granted({ holder, ttlMs }: LockClaim, place: Place): Promise<LockAnswer> {
  const { rows } = await place.connection.query(drawToken, [nameOf(clientOf(holder))])
  if (!isSame(place, rows[0])) {
    const text = 'a pooler moves statements between connections: let the locks connect directly'
    throw new Error(text)
  }
  const { token } = rows[0] as { readonly token: string }
  return { is: 'granted', token: Number(token), session: { ttlMs, ended: place.ended.signal } }
}

/** Whether the process that has the lock has answered. */
function isSame({ pid }: Place, row: unknown): boolean {
  return (row as { readonly pid: unknown }).pid === pid
}
