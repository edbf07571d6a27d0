/**
 * Locks by the advisory locks of PostgreSQL, version 14 or later.
 *
 * An advisory lock belongs to a connection, and ends with it. So each holder has a connection of its
 * own, and so has each waiter. The server ends a connection on which nothing was said for the time to live
 * of the lock (`idle_session_timeout`). That makes a lease of it.
 */
import type { SqlClient } from '@lockstep/drivers'
import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  setAlarm,
  systemClock,
  throwIfAborted,
} from '@lockstep/process'
import { option, Semaphore } from '@lockstep/process/async'
import { closedError, LockError } from '../lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../lock-store.ts'
import type { Holder } from '../locks.ts'
import { checkLockOptions } from '../options.ts'
import { nameOf, textOf } from '../queue/names.ts'
import { enterQueue, holderNameOf, tryLock, unlock, waitInQueue } from './advisory-queue.ts'
import { type Backend, inBackend, inOwnBackend } from './backend.ts'
import {
  newConnections,
  type OpenConnection,
  pooledConnections,
  type PostgresConnection,
  type Statements,
} from './connections.ts'
import { backendOf, checkOwnBackends, sharedBackends } from './pooler.ts'
import { Tokens } from './tokens.ts'

/** Says how to connect. Give either `database` or `connect`. */
export interface PostgresLockStoreOptions {
  /** A `Pool` of `pg`. Each holder and each waiter takes a connection out of it, and closes it at the end. */
  readonly database?: SqlClient
  /** Makes a new `Client` of `pg` that is not connected yet. */
  readonly connect?: () => PostgresConnection
  /** Whether a sequence that a crash can set back is refused for a role whose tokens cannot follow the clock. Default: true. */
  readonly checksServer?: boolean
  /** Default: the clock of this machine. */
  readonly clock?: InterruptibleClock
}

/** A holder with its connection, which has the lock or waits for it. */
interface Place {
  /** Aborted when the connection has ended, and ends it. */
  readonly ended: Cancellation
  /** Known once the holder has the lock or a ticket. */
  backend: Backend | undefined
  hasLock: boolean
  isLeaving: boolean
  /** Why the wait has ended without the lock. */
  failure?: unknown
}

/**
 * Overrides what the session has inherited from the server, the database and the role. A timeout would end a
 * wait before `waitMs`, and after a crash without `synchronous_commit` the sequence would repeat its tokens.
 * Version 17 has added `transaction_timeout`.
 */
const prepare = `select set_config('idle_session_timeout', $1, false),
  set_config('statement_timeout', '0', false), set_config('lock_timeout', '0', false),
  case when current_setting('transaction_timeout', true) is not null
    then set_config('transaction_timeout', '0', false) end,
  case when current_setting('synchronous_commit') = 'off' then set_config('synchronous_commit', 'on', false) end
  ${inOwnBackend}`

const holdsAny = `select from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()`

/** A burst of callers, most of whom will be refused, must not take all connections of the server. */
const connectingMax = 16

/** A connection of `holderOf` that hangs is ended after this time. */
const lookMsMax: Milliseconds = 60_000

/** Keeps locks in one PostgreSQL server. */
export class PostgresLockStore implements LockStore {
  /** Each waiter costs a connection. With two, the next one is in the queue when the first gets the lock. */
  readonly waitersMax = 2
  readonly #open: OpenConnection
  readonly #clock: InterruptibleClock
  readonly #tokens: Tokens
  readonly #places = new Map<string, Place>()
  /** Ends each connection that is open or wanted. */
  readonly #connections = new Set<Cancellation>()
  readonly #connecting = new Semaphore(connectingMax)
  #woken: (holder: string) => void = () => undefined
  /** The check of the pooler before the server, if there is one. A check that failed is made again. */
  #poolerCheck: Promise<void> | undefined
  #isVersionChecked = false

  constructor(options: PostgresLockStoreOptions) {
    checkLockOptions(options, {
      database: option.any,
      connect: option.callback,
      checksServer: option.flag,
      clock: option.having('sleep'),
    })
    const { database, connect, checksServer = true, clock = systemClock } = options
    this.#tokens = new Tokens(checksServer)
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
    const place = this.#places.get(claim.holder) ?? this.#newPlace(claim.holder)
    try {
      const backend = (place.backend ??= await this.#begin(claim, place, waits))
      if (place.failure !== undefined) throw place.failure as Error
      if (place.hasLock) {
        // The idle time of the server begins again here, and so does that of the holder.
        const token = await this.#tokens.draw(backend, nameOf(clientOf(claim.holder)))
        return { is: 'granted', token, session: { ttlMs: claim.ttlMs, ended: place.ended.signal } }
      }
    } catch (error) {
      place.ended.cancel()
      throw error
    }
    if (!waits) place.ended.cancel()
    return { is: 'taken', againMs: claim.ttlMs }
  }

  async extend({ holder }: LockClaim): Promise<boolean> {
    const backend = this.#places.get(holder)?.backend
    return backend !== undefined && (await backendOf(backend.connection)) === backend.pid
  }

  async leave({ holder }: LockClaim): Promise<boolean> {
    const place = this.#places.get(holder)
    try {
      // If an earlier attempt is still open, the connection hangs.
      if (place?.backend === undefined || !place.hasLock || place.isLeaving) return false
      place.isLeaving = true
      return await unlock(place.backend)
    } finally {
      place?.ended.cancel()
    }
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const ended = this.#newEnd()
    // Nobody tells this call that its caller has given up.
    const late = (): void => ended.cancel(new Error(`no answer came within ${lookMsMax} ms`))
    ended.addEventListener('abort', setAlarm(this.#clock, lookMsMax, late, { background: true }))
    try {
      const name = await this.#connect(ended, (connection) =>
        holderNameOf(connection, nameOf(resource)),
      )
      const [, token, client] = /^(\d+) (.+)$/.exec(name) ?? []
      return client === undefined ? undefined : { client: textOf(client), token: Number(token) }
    } finally {
      ended.cancel()
    }
  }

  async listen(_client: string, woken: (holder: string) => void): Promise<void> {
    this.#woken = woken
  }

  async close(): Promise<void> {
    for (const ended of this.#connections) ended.cancel(closedError())
  }

  #newEnd(): Cancellation {
    const ended = new Cancellation()
    this.#connections.add(ended)
    ended.addEventListener('abort', () => this.#connections.delete(ended))
    return ended
  }

  /** A waiter whose connection has ended asks again, and begins anew. */
  #newPlace(holder: string): Place {
    const place = { ended: this.#newEnd(), backend: undefined, hasLock: false, isLeaving: false }
    this.#places.set(holder, place)
    place.ended.addEventListener('abort', () => this.#places.delete(holder))
    return place
  }

  /** Opens a connection that lasts until `ended`, and does its first work. */
  #connect<Result>(
    ended: Cancellation,
    work: (connection: Statements) => Promise<Result>,
  ): Promise<Result> {
    return this.#connecting.run(() => {
      throwIfAborted(ended)
      const own = this.#open((error) =>
        ended.cancel(error ?? new Error('the connection has ended')),
      )
      ended.addEventListener('abort', () => own.end())
      return orAborted(own.opened.then(work), ended)
    }, ended)
  }

  /** Connects a holder, and tries to get the lock or begins to wait for it. */
  #begin({ resource, holder, ttlMs }: LockClaim, place: Place, waits: boolean): Promise<Backend> {
    return this.#connect(place.ended, async (connection) => {
      const backend = { connection, pid: await this.#prepare(connection, String(ttlMs)) }
      const name = nameOf(resource)
      place.hasLock = await tryLock(backend, name)
      if (place.hasLock || !waits) return backend
      const ticket = await enterQueue(backend, name)
      void waitInQueue(backend, name, ticket)
        .then(
          () => (place.hasLock = true),
          (error: unknown) => (place.failure = error),
        )
        .then(() => this.#woken(holder))
      return backend
    })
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
}
