/**
 * Locks built on the advisory locks of PostgreSQL, version 14 or later.
 *
 * An advisory lock belongs to a connection, and ends with it. So each holder has a connection of its own, and
 * so has each waiter. The server ends a connection that is idle for the lock's TTL (`idle_session_timeout`).
 * That turns the lock into a lease.
 */
import type { SqlClient } from '@lockstep/drivers'
import { backendOf, sharesBackends } from '@lockstep/drivers/internal'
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
import { closedError, LockError } from '../core/lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../core/lock-store.ts'
import type { Holder } from '../core/locks.ts'
import { checkLockOptions } from '../core/options.ts'
import { encodeName, decodeName } from '../queue/names.ts'
import { enterQueue, holderNameOf, tryLock, unlock, waitInQueue } from './advisory-queue.ts'
import { type Backend, inBackend, inOwnBackend, sharedBackends } from './backend.ts'
import {
  newConnections,
  type OpenConnection,
  pooledConnections,
  type PostgresConnection,
  type Queryable,
} from './connections.ts'
import { Tokens } from './tokens.ts'

/** The connection options. Give either `database` or `connect`. */
export interface PostgresLockStoreOptions {
  /**
   * A `Pool` of `pg`. Each holder and each waiter opens a connection with its settings, and closes it at the end. These
   * leave the pool's own connections to the application, and are at most as many again.
   */
  readonly database?: SqlClient
  /** Creates a new `Client` of `pg` that is not connected yet. */
  readonly connect?: () => PostgresConnection
  /**
   * True refuses a sequence that a crash can set back and the role cannot advance. False accepts it, and by
   * default it causes one warning.
   */
  readonly checksServer?: boolean
  /** Default: the system clock. */
  readonly clock?: InterruptibleClock
}

/** A holder with its connection, which has the lock or waits for it. */
interface Contender {
  /** Aborted when the connection has ended. Cancelling it closes the connection. */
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
const lookupTimeoutMs: Milliseconds = 60_000

/** Keeps locks in one PostgreSQL server. */
export class PostgresLockStore implements LockStore {
  /** Each waiter costs a connection. With two, the next one is in the queue when the first gets the lock. */
  readonly waitersMax = 2
  readonly #open: OpenConnection
  readonly #clock: InterruptibleClock
  readonly #tokens: Tokens
  readonly #contenders = new Map<string, Contender>()
  /** A cancellation for each open or pending connection. */
  readonly #connections = new Set<Cancellation>()
  readonly #connecting = new Semaphore(connectingMax)
  #onWake: (holder: string) => void = () => undefined
  /** The check of the pooler, if there is one. A failed check is retried. */
  #poolerCheck: Promise<void> | undefined
  #isVersionChecked = false

  constructor(options: PostgresLockStoreOptions) {
    checkLockOptions(options, {
      database: option.any,
      connect: option.callback,
      checksServer: option.flag,
      clock: option.having('sleep'),
    })
    const { database, connect, checksServer, clock = systemClock } = options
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
    const contender = this.#contenders.get(claim.holder) ?? this.#newContender(claim.holder)
    try {
      const backend = (contender.backend ??= await this.#begin(claim, contender, waits))
      if (contender.failure !== undefined) throw contender.failure as Error
      if (contender.hasLock) {
        // This statement restarts the server's idle timer, and so the holder's lease.
        const token = await this.#tokens.draw(backend, encodeName(clientOf(claim.holder)))
        return {
          is: 'granted',
          token,
          session: { ttlMs: claim.ttlMs, ended: contender.ended.signal },
        }
      }
    } catch (error) {
      contender.ended.cancel()
      throw error
    }
    if (!waits) contender.ended.cancel()
    return { is: 'taken', againMs: claim.ttlMs }
  }

  async extend({ holder }: LockClaim): Promise<boolean> {
    const backend = this.#contenders.get(holder)?.backend
    return backend !== undefined && (await backendOf(backend.connection)) === backend.pid
  }

  async leave({ holder }: LockClaim): Promise<boolean> {
    const contender = this.#contenders.get(holder)
    try {
      // If an earlier attempt is still in flight, the connection hangs.
      if (contender?.backend === undefined || !contender.hasLock || contender.isLeaving)
        return false
      contender.isLeaving = true
      return await unlock(contender.backend)
    } finally {
      contender?.ended.cancel()
    }
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const ended = this.#newCancellation()
    // The store is not told when its caller times out, so it closes a hung connection itself.
    const late = (): void => ended.cancel(new Error(`no answer came within ${lookupTimeoutMs} ms`))
    ended.addEventListener(
      'abort',
      setAlarm(this.#clock, lookupTimeoutMs, late, { background: true }),
    )
    try {
      const name = await this.#connect(ended, (connection) =>
        holderNameOf(connection, encodeName(resource)),
      )
      const [, token, client] = /^(\d+) (.+)$/.exec(name) ?? []
      return client === undefined ? undefined : { client: decodeName(client), token: Number(token) }
    } finally {
      ended.cancel()
    }
  }

  async listen(_client: string, onWake: (holder: string) => void): Promise<void> {
    this.#onWake = onWake
  }

  async close(): Promise<void> {
    for (const ended of this.#connections) ended.cancel(closedError())
  }

  #newCancellation(): Cancellation {
    const ended = new Cancellation()
    this.#connections.add(ended)
    ended.addEventListener('abort', () => this.#connections.delete(ended))
    return ended
  }

  /** A waiter whose connection has ended starts over with its next request. */
  #newContender(holder: string): Contender {
    const contender = {
      ended: this.#newCancellation(),
      backend: undefined,
      hasLock: false,
      isLeaving: false,
    }
    this.#contenders.set(holder, contender)
    contender.ended.addEventListener('abort', () => this.#contenders.delete(holder))
    return contender
  }

  /** Opens a connection that lasts until `ended`, and does its first work. */
  #connect<Result>(
    ended: Cancellation,
    work: (connection: Queryable) => Promise<Result>,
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
  #begin(
    { resource, holder, ttlMs }: LockClaim,
    contender: Contender,
    waits: boolean,
  ): Promise<Backend> {
    return this.#connect(contender.ended, async (connection) => {
      const backend = { connection, pid: await this.#prepare(connection, String(ttlMs)) }
      const name = encodeName(resource)
      contender.hasLock = await tryLock(backend, name)
      if (contender.hasLock || !waits) return backend
      const ticket = await enterQueue(backend, name)
      void waitInQueue(backend, name, ticket)
        .then(
          () => (contender.hasLock = true),
          (error: unknown) => (contender.failure = error),
        )
        .then(() => this.#onWake(holder))
      return backend
    })
  }

  /**
   * Configures a connection, and returns its backend's PID. The server reports that PID in the handshake. A
   * pooler reports a made-up one, and then nothing is set until the pooler has been checked.
   */
  async #prepare(connection: Queryable, ttl: string): Promise<string> {
    if (!this.#isVersionChecked) await connection.require('postgresLocks', { PostgreSQL: '14' })
    this.#isVersionChecked = true
    const { handshakeId } = connection
    if (handshakeId !== undefined) {
      const { rows } = await connection.query(prepare, [ttl, String(handshakeId)])
      if (rows.length > 0) return String(handshakeId)
    }
    // A backend that comes with a lock is shared, even if the pooler was in session mode before.
    if ((await connection.query(holdsAny)).rows.length > 0) throw sharedBackends()
    await (this.#poolerCheck ??= this.#checkPooler(connection))
    const pid = await backendOf(connection)
    await inBackend({ connection, pid }, prepare, ttl)
    return pid
  }

  async #checkPooler(first: Queryable): Promise<void> {
    const second = this.#open()
    // If the first connection fails, nobody else waits for this one.
    second.opened.catch(() => undefined)
    try {
      if (await sharesBackends(first, second.opened, this.#clock)) throw sharedBackends()
    } catch (error) {
      this.#poolerCheck = undefined
      throw error
    } finally {
      second.end()
    }
  }
}
