/**
 * Durable writes for ids, leases and decisions. A write that has resolved is committed and on disk, and the
 * caller's rollback cannot undo it. It is rejected where that cannot be guaranteed.
 */
import { DriverError } from '../driver-error.ts'
import { refuseRisks } from '../server-risks.ts'
import { CommonDriver, createAll } from './common-driver.ts'
import type { SqlDialect, SqlDriver, SqlResult, TextRow } from './port.ts'
import { forcedFlush, unflushedSequence } from './postgres-flush.ts'
import type { SqlClient } from './sql-driver.ts'
import { unwrappedDriver } from './client-proxy.ts'
import { tableRisks } from './table-risks.ts'
interface DurableOptions {
  /** False skips the durability checks. Default: true. */
  readonly checksServer?: boolean | undefined
  /** The table or sequence that must survive a crash. */
  readonly table: string
}

/**
 * Rejects a server that can lose a commit in a `crash` of its process, or also in a `power-loss`.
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

/** Each driver's tables that passed the check, so that a new store costs no round trip. */
const checkedTables = new WeakMap<SqlDriver, Set<string>>()

/** The `forcedFlush` of each driver that has one. */
const flushes = new WeakMap<SqlDriver, string>()

/** Runs the statements of one store, each as a durable transaction of its own. */
export class DurableSql {
  readonly dialect: SqlDialect
  /** The driver of the underlying client, if a transaction-aware proxy was passed. */
  readonly driver: SqlDriver
  readonly table: string
  readonly #common: CommonDriver<unknown> | undefined
  readonly #checksServer: boolean

  constructor(client: SqlClient, { checksServer = true, table }: DurableOptions) {
    this.driver = unwrappedDriver(client)
    this.dialect = this.driver.dialect
    this.#common = CommonDriver.of(this.driver)
    this.#checksServer = checksServer && this.#common?.checksServer === true
    this.table = table
  }

  /**
   * Runs a statement. Reads use it too: in the caller's transaction they could see data that is later rolled
   * back.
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
    const autocommit = (sql: string): Promise<unknown> =>
      this.#common?.write(sql, undefined, false) ?? this.driver.query(sql)
    const found = await forcedFlush(autocommit).catch((error: unknown) => {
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
    const checked = checkedTables.get(this.driver) ?? new Set()
    // A custom adapter reports nothing about its server.
    if (checked.has(this.table) || (await this.driver.server()) === undefined) return
    checkedTables.set(this.driver, checked)
    const risks = await tableRisks(this.driver, this.table)
    refuseRisks(risks ?? [])
    if (risks !== undefined) checked.add(this.table)
  }
}
