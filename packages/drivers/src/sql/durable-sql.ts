/**
 * Durable writes for ids, leases and decisions. A write that has resolved is committed and on disk, and the
 * caller's rollback cannot undo it. A write inside a transaction is rejected, and a server that can lose it is reported.
 */
import { DriverError } from '../driver-error.ts'
import { reportRisks, type ServerRisk } from '../server-risks.ts'
import { CommonDriver, createAll } from './common-driver.ts'
import type { SqlDialect, SqlDriver, SqlResult, TextRow } from './port.ts'
import { forcedFlush, unflushedSequence } from './postgres-flush.ts'
import type { SqlClient } from './sql-driver.ts'
import { unwrappedDriver } from './client-proxy.ts'
import { tableRisks } from './table-risks.ts'

interface DurableOptions {
  /** As in `reportRisks`. False also lets a write join the caller's transaction. */
  readonly checksServer?: boolean | undefined
  /** The table or sequence that must survive a crash. */
  readonly table: string
}

/**
 * Reports a server that can lose a commit in a `crash` of its process, or also in a `power-loss`.
 *
 * @throws {DriverError} `unsupported-server`.
 */
export async function checkSqlServer(
  driver: SqlDriver,
  survives: 'crash' | 'power-loss',
  checksServer: boolean | undefined = CommonDriver.of(driver)?.checksServer,
): Promise<void> {
  const common = CommonDriver.of(driver)
  if (common === undefined || checksServer === false) return
  const isRelevant = (risk: ServerRisk): boolean =>
    survives === 'power-loss' || !risk.needsPowerLoss
  const risks = await common.risks(isRelevant, checksServer === true)
  reportRisks(risks, checksServer, common.applicationClient)
}

/** The risks of each driver's tables, so that a new store costs no round trip. */
const checkedTables = new WeakMap<SqlDriver, Map<string, readonly ServerRisk[]>>()

/** The `forcedFlush` of each driver that has one. */
const flushes = new WeakMap<SqlDriver, string>()

/** Runs the statements of one store, each as a durable transaction of its own. */
export class DurableSql {
  readonly dialect: SqlDialect
  /** The driver of the underlying client, if a transaction-aware proxy was passed. */
  readonly driver: SqlDriver
  readonly table: string
  readonly #common: CommonDriver<unknown> | undefined
  readonly #checksServer: boolean | undefined

  constructor(client: SqlClient, { checksServer, table }: DurableOptions) {
    this.driver = unwrappedDriver(client)
    this.dialect = this.driver.dialect
    this.#common = CommonDriver.of(this.driver)
    const ofDriver = this.#common === undefined ? false : this.#common.checksServer
    this.#checksServer = ofDriver === false ? false : (checksServer ?? ofDriver)
    this.table = table
  }

  /**
   * Runs a statement. Reads use it too: in the caller's transaction they could see data that is later rolled
   * back.
   *
   * @throws {DriverError} `unsupported-server` for a risky setting under `checksServer: true`, and
   * `unsupported-client` for a connection that is in a transaction.
   */
  async query(sql: string, values?: readonly string[]): Promise<SqlResult<TextRow>> {
    const isUnchecked = this.#checksServer === false
    if (!isUnchecked) await this.#check()
    return this.#common?.write(sql, values, isUnchecked) ?? this.driver.query(sql, values)
  }

  /** As `SqlDriver.create`. */
  create(...statements: readonly string[]): Promise<void> {
    if (this.#common === undefined) return this.driver.create(...statements)
    return createAll(this, statements)
  }

  /**
   * The `forcedFlush` for a statement that calls `nextval`. If there is none and the risk is not refused, it is `null`.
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
      if (hasJoined && this.#checksServer === false) return undefined
      throw error
    })
    if (found !== undefined) flushes.set(this.driver, found)
    else this.#report([unflushedSequence])
    return found ?? 'null'
  }

  async #check(): Promise<void> {
    await checkSqlServer(this.driver, 'power-loss', this.#checksServer)
    const checked = checkedTables.get(this.driver) ?? new Map<string, readonly ServerRisk[]>()
    const known = checked.get(this.table)
    // A refused table is read again, so that a fix takes effect immediately.
    if (known?.length === 0 || (known !== undefined && !this.#checksServer))
      return this.#report(known)
    // A custom adapter reports nothing about its server.
    if ((await this.driver.server()) === undefined) return
    checkedTables.set(this.driver, checked)
    const risks = await tableRisks(this.driver, this.table)
    if (risks !== undefined) checked.set(this.table, risks)
    this.#report(risks ?? [])
  }

  #report(risks: readonly ServerRisk[]): void {
    reportRisks(risks, this.#checksServer, this.#common?.applicationClient ?? this.driver)
  }
}
