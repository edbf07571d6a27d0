/**
 * The write on which ids, leases and decisions rest. Once it has resolved, it is committed and on disk, and no
 * rollback of its caller can take it back. Where that cannot be, it is refused.
 */
import { DriverError } from '../driver-error.ts'
import { refuseRisks } from '../server-risks.ts'
import { CommonDriver, createAll } from './common-driver.ts'
import type { SqlDialect, SqlDriver, SqlResult, TextRow } from './port.ts'
import { forcedFlush, unflushedSequence } from './postgres-flush.ts'
import type { SqlClient } from './sql-driver.ts'
import { ownDriver } from './stand-in.ts'
import { tableRisks } from './table-risks.ts'

/** What a store says about its writes. */
interface DurableOptions {
  /** False accepts what would be refused. Default: true. */
  readonly checksServer?: boolean | undefined
  /** The table or sequence that must survive a crash. */
  readonly table: string
}

/**
 * Refuses a server that can take back a commit in a `crash` of its process, or also in a `power-loss`.
 *
 * @throws {DriverError} `unsupported-server`.
 */
export async function checkSqlServer(
  driver: SqlDriver,
  survives: 'crash' | 'power-loss',
): Promise<void> {
  const common = CommonDriver.of(driver)
  if (common?.checksServer !== true) return
  refuseRisks(await common.risks((risk) => survives === 'power-loss' || !risk.needsPowerLoss))
}

/** The tables of each driver that have passed, so that a new store costs no round trip. */
const soundTables = new WeakMap<SqlDriver, Set<string>>()

/** The `forcedFlush` of each driver that has one. */
const flushes = new WeakMap<SqlDriver, string>()

/** Runs the statements of one store, each as a durable transaction of its own. */
export class DurableSql {
  readonly dialect: SqlDialect
  /** The driver of the real client, if a stand-in was given. */
  readonly driver: SqlDriver
  readonly table: string
  readonly #common: CommonDriver<unknown> | undefined
  readonly #checksServer: boolean

  constructor(client: SqlClient, { checksServer = true, table }: DurableOptions) {
    this.driver = ownDriver(client)
    this.dialect = this.driver.dialect
    this.#common = CommonDriver.of(this.driver)
    this.#checksServer = checksServer && this.#common?.checksServer === true
    this.table = table
  }

  /**
   * Reads go this way too: in a transaction of the caller they could see what is then rolled back.
   *
   * @throws {DriverError} `unsupported-server` for a risky setting, and `unsupported-client` for a connection
   * that is in a transaction.
   */
  async query(sql: string, values?: readonly string[]): Promise<SqlResult<TextRow>> {
    if (this.#checksServer) await this.#check()
    return this.#common?.write(sql, values, !this.#checksServer) ?? this.driver.query(sql, values)
  }

  /** As `SqlDriver.create`. */
  create(...statements: readonly string[]): Promise<void> {
    if (this.#common === undefined) return this.driver.create(...statements)
    return createAll(this, statements)
  }

  /**
   * The `forcedFlush` for a statement that calls `nextval`. If there is none and the risk is accepted, it is `null`.
   *
   * @throws {DriverError} like `query`.
   */
  async flush(): Promise<string> {
    const known = flushes.get(this.driver)
    if (known !== undefined) return known
    const alone = (sql: string): Promise<unknown> =>
      this.#common?.write(sql, undefined, false) ?? this.driver.query(sql)
    const found = await forcedFlush(alone).catch((error: unknown) => {
      const hasJoined = error instanceof DriverError && error.code === 'unsupported-client'
      if (hasJoined && !this.#checksServer) return undefined
      throw error
    })
    if (found !== undefined) flushes.set(this.driver, found)
    else if (this.#checksServer) refuseRisks([unflushedSequence])
    return found ?? 'null'
  }

  async #check(): Promise<void> {
    await checkSqlServer(this.driver, 'power-loss')
    const sound = soundTables.get(this.driver) ?? new Set()
    // An adapter of the application tells nothing about its server.
    if (sound.has(this.table) || (await this.driver.server()) === undefined) return
    soundTables.set(this.driver, sound)
    const risks = await tableRisks(this.driver, this.table)
    refuseRisks(risks ?? [])
    if (risks !== undefined) sound.add(this.table)
  }
}
