/** Keeps a service from waiting for a connection that it holds itself. */
import { type SqlDriver, sqlDriver } from '@lockstep/drivers'
import { type ConnectionHolder, holderOf, withOverflow } from '@lockstep/drivers/internal'
import {
  IdError,
  LeasedSnowflake,
  type LeasedSnowflakeOptions,
  SqlWorkerLeases,
} from '@lockstep/idgen'
import type { Milliseconds } from '@lockstep/process'
import { LockstepError } from '@lockstep/process/async'
import { warnOnce } from '@lockstep/process/internal'
import { asGlobal } from './current-transaction.ts'
import type { ServiceDatabase } from './options.ts'

/**
 * PGlite can neither save the high-water mark nor renew the lease during a transaction, so both last this long. A
 * restart after a crash does not wait for them, because it leases another of the 1,024 worker ids.
 */
const embeddedAheadMs: Milliseconds = 600_000

/** Nothing reports the end of a prepared branch, so the oldest entries are dropped. */
const transactionsMax = 1_000

const mayHaveDeadlocked =
  'a transaction timed out while another one ran, and the database has only one connection. Its holder must not wait for other work that needs it, such as a saga or the holder of a lock. Run the saga after the transaction, take the lock in the outermost method, or use a pool with more connections'

/** Runs a service's work so that it does not need a connection that its caller holds. */
export class OnlyConnection {
  readonly #driver: SqlDriver
  /** The work of each global transaction that may hold a connection in this service. */
  readonly #holders = new Map<string, readonly ConnectionHolder[]>()
  #embeddedIds: LeasedSnowflake | undefined
  #begun = 0
  #ended = 0

  constructor(database: ServiceDatabase) {
    this.#driver = sqlDriver(database)
  }

  /** Opens the service's ids. With a pool, they write through its reserve connection. */
  async openIds(options: Omit<LeasedSnowflakeOptions, 'leases'>): Promise<LeasedSnowflake> {
    const database = this.#driver
    if (database.isPool)
      return await LeasedSnowflake.open({ ...options, leases: new SqlWorkerLeases({ database }) })
    const leases = new SqlWorkerLeases({ database, leaseMs: embeddedAheadMs })
    const ids = await LeasedSnowflake.open({ ...options, leases, markAheadMs: embeddedAheadMs })
    this.#embeddedIds = ids
    return ids
  }

  /**
   * Runs work whose callers hold no connection. If the clock has passed the high-water mark, as after a laptop's sleep,
   * a new mark is saved first. Any other failure is left to the work that needs an id.
   */
  outermost<R>(work: () => Promise<R>): Promise<R> {
    const run = (): Promise<R> => this.apart(work)
    const ids = this.#embeddedIds
    try {
      ids?.nextSync()
    } catch (error) {
      if (ids !== undefined && error instanceof IdError && error.code === 'unavailable')
        return ids.next().then(run, run)
    }
    return run()
  }

  /** Runs work that needs a connection beside that of its caller's transaction. */
  apart<R>(work: () => Promise<R>, remote?: readonly ConnectionHolder[]): Promise<R> {
    const run = (): Promise<R> => withOverflow(this.#driver, work, remote)
    return this.#driver.connectionsMax === 1 ? this.#explainingTimeout(run) : run()
  }

  /** Runs a caller's request. Each has a branch of its own, beside those that its transaction has here already. */
  request<R>(transaction: unknown, work: () => Promise<R>): Promise<R> {
    const global = asGlobal(transaction)
    if (global === undefined) return work()
    const run = (): Promise<R> => {
      // A prepared XA branch of MySQL keeps its connection until the decision.
      if (this.#driver.dialect === 'mysql' && global.mode === 'xa') this.#register(global.id)
      return work()
    }
    const earlier = this.#holders.get(global.id)
    return earlier === undefined ? this.outermost(run) : this.apart(run, earlier)
  }

  /** Runs the work of a transaction, which may come back to this service as a request. */
  async holding<R>(transaction: unknown, work: () => Promise<R>): Promise<R> {
    const global = asGlobal(transaction)
    const unregister = global && this.#register(global.id)
    return await work().finally(unregister)
  }

  /** Adds the calling work to the holders of a transaction. Returns a function that removes it, if it is new. */
  #register(id: string): (() => void) | undefined {
    const holder = holderOf(this.#driver)
    const known = this.#holders.get(id) ?? []
    if (holder === undefined || known.includes(holder)) return undefined
    this.#holders.set(id, [...known, holder])
    if (this.#holders.size > transactionsMax) {
      const [oldest = id] = this.#holders.keys()
      this.#holders.delete(oldest)
    }
    return () => {
      const others = this.#holders.get(id)?.filter((one) => one !== holder) ?? []
      if (others.length > 0) this.#holders.set(id, others)
      else this.#holders.delete(id)
    }
  }

  /** Nothing shows that a transaction waits for another one that it has not called, so only a timeout reveals it. */
  async #explainingTimeout<R>(work: () => Promise<R>): Promise<R> {
    const endedBefore = this.#ended
    this.#begun++
    try {
      return await work()
    } catch (error) {
      const hasOverlapped = this.#begun - endedBefore > 1
      if (hasOverlapped && error instanceof LockstepError && error.kind === 'timeout')
        warnOnce(mayHaveDeadlocked)
      throw error
    } finally {
      this.#ended++
    }
  }
}
