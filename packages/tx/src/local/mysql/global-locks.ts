/**
 * Lets a transaction of another mode respect the global locks of AT in MySQL and MariaDB.
 *
 * The transaction cannot read those locks itself. Its snapshot may be too old, and a locking read would keep
 * AT from removing them. So triggers record the changed rows in session variables, and before the commit a
 * second connection looks for their locks. The transaction holds those rows by then, so nobody can take a new
 * global lock on them.
 */
import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import { hexLiteral, withReserve } from '@lockstep/drivers/internal'
import { TxError } from '../../core/tx-error.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import { isRowLocked, whenUnlocked } from '../lock-wait.ts'
import type { Send } from '../undecided/checked-statement.ts'
import { isOtherBranch, type Reader } from '../undecided/reader.ts'
import { inBackticks } from '../undecided/tokens.ts'
import type { UndecidedCheck } from '../undecided/undecided-check.ts'
import type { SentStatement } from '../undecided/undo-log.ts'
import { findHeldLock } from './held-rows.ts'
import { unlimited } from './mysql-change-query.ts'
import { mysqlUndecidedCheck } from './mysql-check.ts'
import { queuedMs } from './mysql-undo-log.ts'

/** Beyond this many rows, only the database is recorded. */
const rowsMax = 1_000

/** One row, or without a table the whole database. */
interface Write {
  readonly database: string
  readonly table: string | undefined
  readonly key: string | undefined
}

/**
 * The body of a trigger that records changed rows. `table` and `keys` are expressions. `isWide` is the
 * condition under which the change may reach other rows, by a cascade that fires no trigger.
 */
export function writeRecordingBody(table: string, keys: readonly string[], isWide: string): string {
  const rows = keys.map((key) => `hex(database()), '.', hex(${table}), '.', ${key}, ';'`)
  return `if @lockstep_count is not null then
    if @lockstep_count >= ${rowsMax} or ${isWide} then
      if find_in_set(hex(database()), @lockstep_wide) = 0 then
        set @lockstep_wide = concat(@lockstep_wide, ',', hex(database()));
      end if;
    else set @lockstep_count = @lockstep_count + 1, @lockstep_rows = concat(@lockstep_rows, ${rows.join(', ')});
    end if;
  end if`
}

/** The check of one local transaction or XA branch. */
export class GlobalLockCheck {
  readonly #driver: SqlDriver
  readonly #connection: SqlConnection
  readonly #reader: Reader
  readonly #undecided: UndecidedCheck
  #isRecording = false

  constructor(driver: SqlDriver, connection: SqlConnection, reader: Reader) {
    this.#driver = driver
    this.#connection = connection
    this.#reader = reader
    this.#undecided = mysqlUndecidedCheck(driver, connection, this.#reader)
  }

  /**
   * Runs a statement of the application.
   *
   * @throws {TxError} `row-locked`.
   */
  async run<Result>(statement: SentStatement, send: Send<Result>): Promise<Result> {
    if (!this.#isRecording) await this.#startRecording()
    return await this.#undecided.run(statement, send)
  }

  async #startRecording(): Promise<void> {
    this.#isRecording = true
    // Between two statements of the application, this would change what `row_count()` returns.
    await this.#undecided.isNeeded()
    // Under the `sql_mode` EMPTY_STRING_IS_NULL, an empty list would be null.
    await this.#connection.query(
      "set @lockstep_count = 0, @lockstep_rows = ';', @lockstep_wide = ','",
    )
  }

  /**
   * Waits up to a second until no changed row has a global lock.
   *
   * @throws {TxError} `row-locked`.
   */
  async beforeCommit(): Promise<void> {
    if (!this.#isRecording) return
    const writes = await this.#writes()
    for (const database of new Set(writes.map((one) => one.database)))
      await this.#awaitLocks(writes.filter((one) => one.database === database))
  }

  async #writes(): Promise<readonly Write[]> {
    const sql = "select concat(@lockstep_rows, replace(@lockstep_wide, ',', ';')) as noted limit 1"
    const recorded = (await withQueryTimeout(this.#connection.query(sql))).rows[0]?.['noted']
    if (typeof recorded !== 'string') {
      const text =
        'the session has lost its list of changed rows, so their global locks are unknown'
      throw new TxError('rolled-back', text)
    }
    const textOf = (hex: string): string => decodeURIComponent(hex.replaceAll(/../g, '%$&'))
    return [...new Set(recorded.split(';').filter((one) => one !== ''))].map((one) => {
      const [database = '', table, ...key] = one.split('.')
      return { database: textOf(database), table: table && textOf(table), key: key.join('.') }
    })
  }

  async #awaitLocks(writes: readonly Write[]): Promise<void> {
    const isWide = writes.some(({ table }) => table === undefined)
    const rows = isWide ? [] : writes.flatMap(({ table = '', key = '' }) => [table, key])
    const where = isWide ? 'true' : writes.map(() => 'relation = ? and row_key = ?').join(' or ')
    const database = writes[0]?.database ?? ''
    const isByKeys = this.#reader.globalLockCheck === 'keys'
    const sql = `select branch, relation, min(row_key) as row_key from ${inBackticks(database)}.lockstep_change
      where (${where}) and ${isOtherBranch(this.#reader, hexLiteral)} group by branch, relation ${unlimited}`
    // A lock that appears after the first check is on another row.
    let holders: ReadonlySet<unknown> | undefined
    const run = async (): Promise<void> => {
      const found = await withQueryTimeout(withReserve(this.#driver, queuedMs).query(sql, rows))
      const locks = found.rows.filter(({ branch }) => holders?.has(branch) ?? true)
      holders = new Set(locks.map(({ branch }) => branch))
      const lock = isWide && isByKeys ? await findHeldLock(this.#driver, database, locks) : locks[0]
      if (lock === undefined) return
      const choice = isByKeys
        ? ''
        : ". With globalLockCheck: 'keys', only the rows that it has locked count"
      const why = `, which a cascade or a change of over ${rowsMax} rows may reach${choice}`
      const text = `${lock['branch']} has the global lock of the row ${lock['row_key']} of ${lock['relation']}`
      throw new TxError('row-locked', isWide ? text + why : text)
    }
    await whenUnlocked({ run, isLocked: isRowLocked }, {})
  }
}
