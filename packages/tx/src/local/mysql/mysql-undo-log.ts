import {
  type SqlConnection,
  type SqlDriver,
  sqlFailureOf,
  type SqlRunner,
  type TextRow,
} from '@lockstep/drivers'
import { hexLiteral, isPermissionDenied, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { queryTimeoutMs, withQueryTimeout } from '../query-timeout.ts'
import { bindPositionally } from '../undecided/parameters.ts'
import { isOtherBranch, type Reader } from '../undecided/reader.ts'
import { inBackticks } from '../undecided/tokens.ts'
import {
  type Activity,
  type BranchChanges,
  branchChangesOf,
  type ChangeQuery,
  type LockedTable,
  type RowTest,
  type SentStatement,
  type UndoLog,
} from '../undecided/undo-log.ts'
import { isUndecided } from './decided-branches.ts'
import { changeQuery, isTraceSince, ownTable, unlimited } from './mysql-change-query.ts'
import { encodeImage } from './mysql-images.ts'
import { type MysqlShape, readRoutines, readShape } from './mysql-shapes.ts'

/** The pool may be full of transactions that each need the second connection. */
export const queuedMs: Milliseconds = 10
/** A test that reads a table may queue behind a migration, which waits for the tested transaction. */
const testMs: Milliseconds = 1_000
/** After this many locked rows, `SKIP LOCKED` no longer skips them one attempt at a time. */
const metLocksMax = 3
/** The warning for a test that compares the name of an enum's value with a number. Its result is then wrong. */
const truncatedValue = '1292'

type Client = Record<
  'query' | 'execute',
  (options: object, values: unknown) => Promise<readonly [readonly TextRow[]]>
> & { unprepare?(options: object): void }

/** Another mode reads on a second connection: its own snapshot may be too old, and must not be fixed by us. */
export class MysqlUndoLog implements UndoLog<MysqlShape> {
  readonly driver: SqlDriver
  readonly isOutside: boolean
  readonly #connection: SqlConnection
  readonly #reader: Reader

  constructor(driver: SqlDriver, connection: SqlConnection, reader: Reader) {
    this.driver = driver
    this.isOutside = reader.at === undefined
    this.#connection = connection
    this.#reader = reader
  }

  /** This reads no row, so it fixes no snapshot, and a database without AT needs no second connection. */
  async exists(): Promise<boolean> {
    try {
      await this.#connection.query('select 1 from lockstep_change limit 0')
      return true
    } catch (error) {
      const hasNoDatabase = Reflect.get(Object(error), 'code') === 'ER_NO_DB_ERROR'
      if (hasNoDatabase || sqlFailureOf(error) === 'missing-table' || isPermissionDenied(error))
        return false
      throw error
    }
  }

  shapeOf(name: readonly string[]): Promise<MysqlShape | undefined> {
    return readShape((sql) => this.#rows(sql), name)
  }

  routines(names: readonly string[]): Promise<readonly string[]> {
    return readRoutines((sql) => this.#rows(sql), names)
  }

  async activity(tables: readonly MysqlShape[], since = 'unix_timestamp()'): Promise<Activity> {
    const flags = tables.map((shape, at) => {
      const traces = `exists (select 1 from ${ownTable(shape, 'branch')} where ${isTraceSince(shape, since)})`
      return `exists (select 1 ${this.#locksOf(shape)}) or ${shape.seesMarkers ? traces : 'false'} as table${at}`
    })
    const [row = {}] = await this.#rows(`select unix_timestamp() as time, ${flags.join(', ')}`)
    return {
      time: String(Number(row['time'])),
      relations: tables.map(({ name }, at) => (row[`table${at}`] === '1' ? [name] : [])),
    }
  }

  async changes(
    query: ChangeQuery<MysqlShape>,
    statement: SentStatement,
  ): Promise<readonly BranchChanges[] | undefined> {
    const { test } = query
    const values: unknown[] = []
    const sql = changeQuery(query, this.#isOther, () =>
      bindPositionally(test?.condition ?? ['true'], statement, values),
    )
    const rows = await (test === undefined
      ? this.#rows(sql)
      : this.#attempt(test, { ...statement, sql, values }))
    return rows?.map(branchChangesOf)
  }

  async openAmong(shape: MysqlShape, branches: readonly string[]): Promise<readonly string[]> {
    const rows = await this.#rows(`select distinct branch from ${ownTable(shape, 'change')}
      where branch in (${branches.map(hexLiteral).join()})`)
    return rows.map(({ branch }) => String(branch))
  }

  async haveCommitted(shape: MysqlShape, branches: readonly string[]): Promise<boolean> {
    const sql = `select 1 from ${ownTable(shape, 'branch')}
      where state = 'committed' and branch in (${branches.map(hexLiteral).join()})`
    return shape.seesMarkers && (await this.#rows(sql)).length === branches.length
  }

  rowKey({ shape, alias }: LockedTable<MysqlShape>): string {
    const values = shape.columns
      .filter(({ isKey }) => isKey)
      .map(({ name, type }) => ({ value: `${alias}.${inBackticks(name)}`, type }))
    return `convert(${encodeImage(values)} using ascii) collate ascii_bin`
  }

  hasKeyAmong(_: LockedTable<MysqlShape>, keys: readonly string[]): string {
    return `lockstep_key in (${listOf(keys)})`
  }

  /** Another mode cannot read the locks within its statement. It lists those that it has met, or in the end all. */
  async isUnlocked(table: LockedTable<MysqlShape>, met: readonly string[]): Promise<string> {
    const [{ shape }, key] = [table, this.rowKey(table)]
    if (!this.isOutside)
      return `(select 1 from ${ownTable(shape, 'change')}
        where relation = ${hexLiteral(shape.name)} and row_key = ${key} and branch <> @lockstep_branch
          and ${isUndecided('branch')} limit 1) is null`
    const rows =
      met.length > metLocksMax
        ? await this.#rows(`select distinct row_key ${this.#locksOf(shape)}`)
        : []
    const keys = [...met, ...rows.map((row) => String(row['row_key']))]
    return keys.length === 0 ? 'true' : `${key} not in (${listOf(keys)})`
  }

  get #isOther(): string {
    const isOther = isOtherBranch(this.#reader, hexLiteral)
    return this.isOutside ? isOther : `${isOther} and ${isUndecided('branch')}`
  }

  #locksOf(shape: MysqlShape): string {
    return `from ${ownTable(shape, 'change')} where relation = ${hexLiteral(shape.name)} and ${this.#isOther}`
  }

  /** Runs a query with the application's values, bound as in its own statement. `undefined` if that fails. */
  async #attempt(
    { columns, reads, limit }: RowTest,
    { sql, values, isPrepared = false }: SentStatement,
  ): Promise<readonly TextRow[] | undefined> {
    const { autocommits } = await this.driver.defaults()
    const second = this.isOutside
      ? await withQueryTimeout(withReserve(this.driver, queuedMs).connect())
      : undefined
    const connection = second ?? this.#connection
    const client = connection.client as Client
    const options = { sql: `${sql} ${unlimited}`, rowsAsArray: false, nestTables: false }
    const timeoutMs = reads.length > 0 || limit !== undefined ? testMs : queryTimeoutMs
    try {
      // The text names the branch and the time, so a prepared statement would only fill the server's memory.
      const request = isPrepared
        ? client.execute(options, values).finally(() => client.unprepare?.(options))
        : client.query(options, values)
      const [rows] = await (second === undefined ? request : withQueryTimeout(request, timeoutMs))
      const isWrong =
        [...columns].some(({ isEnum }) => isEnum) && (await hasWarning(connection, truncatedValue))
      second?.release(!autocommits)
      return isWrong ? undefined : rows
    } catch (error) {
      const isRejected = String(Reflect.get(Object(error), 'sqlState')).startsWith('42')
      second?.release(!isRejected || !autocommits)
      // After a deadlock, the connection's transaction is gone.
      if (sqlFailureOf(error) === 'conflict') throw error
      return undefined
    }
  }

  async #rows(select: string): Promise<readonly TextRow[]> {
    const runner: SqlRunner = this.isOutside ? withReserve(this.driver, queuedMs) : this.#connection
    return (await withQueryTimeout(runner.query(`${select} ${unlimited}`))).rows
  }
}

/** A key consists of numbers and hexadecimal strings, so it has no backslash and no `?`. */
function listOf(keys: readonly string[]): string {
  return keys.map((key) => `'${key.replaceAll("'", "''")}'`).join()
}

/** Whether the connection's last statement has caused a warning with this code. */
export async function hasWarning(connection: SqlConnection, code: string): Promise<boolean> {
  const { rows } = await withQueryTimeout(connection.query(`show warnings ${unlimited}`))
  return rows.some((row) => row['Code'] === code)
}
