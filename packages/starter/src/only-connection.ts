/** Keeps a service whose database has one connection from waiting for itself. */
import { type SqlDriver, sqlDriver } from '@lockstep/drivers'
import { withOverflow } from '@lockstep/drivers/internal'
import {
  IdError,
  LeasedSnowflake,
  type LeasedSnowflakeOptions,
  SqlWorkerLeases,
} from '@lockstep/idgen'
import type { Milliseconds } from '@lockstep/process'
import { asGlobal } from './current-transaction.ts'
import type { ServiceDatabase } from './options.ts'

/**
 * PGlite can neither save the high-water mark nor renew the lease during a transaction, so both last this long. A
 * restart after a crash does not wait for them, because it leases another of the 1,024 worker ids.
 */
const embeddedAheadMs: Milliseconds = 600_000

/** Nothing reports the end of a prepared branch, so the oldest entries are dropped. */
const transactionsMax = 1_000

/** Runs a service's work so that it does not need a connection that its caller holds. */
export class OnlyConnection {
  readonly #driver: SqlDriver
  readonly #isOnly: boolean
  /** How many connections each global transaction may hold in this service. */
  readonly #held = new Map<string, number>()
  #embeddedIds: LeasedSnowflake | undefined

  constructor(database: ServiceDatabase) {
    this.#driver = sqlDriver(database)
    this.#isOnly = this.#driver.connectionsMax === 1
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
    const ids = this.#embeddedIds
    try {
      ids?.nextSync()
    } catch (error) {
      if (ids !== undefined && error instanceof IdError && error.code === 'unavailable')
        return ids.next().then(work, work)
    }
    return work()
  }

  /** Runs work that needs a connection beside that of its caller's transaction. */
  apart<R>(work: () => Promise<R>): Promise<R> {
    return this.#isOnly ? withOverflow(this.#driver, work) : work()
  }

  /** Runs a caller's request. Each has a branch of its own, beside those that its transaction has here already. */
  request<R>(transaction: unknown, work: () => Promise<R>): Promise<R> {
    const global = asGlobal(transaction)
    if (!this.#isOnly || global === undefined) return work()
    const held = this.#held.get(global.id) ?? 0
    // A prepared XA branch of MySQL keeps its connection until the decision.
    if (this.#driver.dialect === 'mysql' && global.mode === 'xa') this.#count(global.id, 1)
    return held === 0 ? this.outermost(work) : withOverflow(this.#driver, work, held)
  }

  /** Runs the work of a transaction, which may come back to this service as a request. */
  async holding<R>(transaction: unknown, work: () => Promise<R>): Promise<R> {
    const global = asGlobal(transaction)
    if (!this.#isOnly || global === undefined) return await work()
    this.#count(global.id, 1)
    return await work().finally(() => this.#count(global.id, -1))
  }

  #count(id: string, change: number): void {
    const count = (this.#held.get(id) ?? 0) + change
    if (count > 0) this.#held.set(id, count)
    else this.#held.delete(id)
    const [oldest = id] = this.#held.keys()
    if (this.#held.size > transactionsMax) this.#held.delete(oldest)
  }
}
