import type { SqlConnection, SqlDriver, SqliteClient, SqlResult, SqlValue } from '@lockstep/drivers'
import { type Milliseconds, orAborted } from '@lockstep/process'
import { connectionTo, withBranchDeadline } from '../connection.ts'
import { driverOf } from '../client-checks.ts'
import { refuseEnding } from '../ending-statements.ts'
import type { LocalUse, SqlDatabase, SqlDialect, Statement } from '../port.ts'
import { asRowLocked, guardedTable, guardWrites, withGuards } from './global-locks.ts'
import { StatementGuard } from '../statement-guard.ts'
import type { Reader } from '../undecided/reader.ts'
import { UndecidedCheck } from '../undecided/undecided-check.ts'
import { sqliteUndoLog } from './sqlite-undo-log.ts'

/** Runs statements of one transaction in SQLite. */
export interface SqliteSession {
  /** Runs one statement. A `?` stands for each value. A change has rows only with `RETURNING`. */
  query(
    sql: string,
    values?: readonly unknown[],
  ): Promise<{ readonly rows: readonly Readonly<Record<string, unknown>>[] }>
}

const dialect: SqlDialect = {
  now: 'unixepoch()',
  name: 'text',
  counter: 'integer',
  text: 'text',
  // Each transaction locks the whole database.
  forUpdate: '',
  unlessExists: (key) => `on conflict (${key}) do nothing`,
}

/** AT's locking reads keep this for the check. SQLite itself does not know it. */
const lockingClause = /\bfor update(?: nowait| skip locked)?$/

function checkOf(driver: SqlDriver, connection: SqlConnection, reader: Reader): UndecidedCheck {
  return new UndecidedCheck(
    {
      log: sqliteUndoLog(driver, connection, reader),
      locksDuplicates: false,
      countRows: ({ rows, changed }: SqlResult) => Math.max(rows.length, changed),
      query: (sql) => connection.query(sql),
    },
    reader,
  )
}

/** Local transactions in SQLite. A client is one connection, so the transactions are serialized. */
export class SqliteTransactions implements SqlDatabase<SqliteSession> {
  readonly dialect: SqlDialect = dialect
  /** @internal */
  readonly builtOn: SqlDriver

  constructor(client: SqliteClient | SqlDriver) {
    this.builtOn = driverOf(client, 'sqlite')
  }

  create(sql: string): Promise<void> {
    return this.builtOn.create(sql)
  }

  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: SqliteSession, run: Statement) => Promise<Value>,
    {
      branch,
      heard: onStatement,
      isAt = false,
      globalLockCheck,
      reader = { id: branch?.id, globalLockCheck },
    }: LocalUse = {},
  ): Promise<Value> {
    return withBranchDeadline(branch ?? { timeoutMs }, async (deadline) => {
      const connection = await connectionTo(this.builtOn, deadline, branch)
      const guard = new StatementGuard()
      const run: Statement = async (sql, values) =>
        (await guard.run(() => connection.query(sql, values?.map(String)))).rows
      let isGuarded: boolean | undefined = isAt ? false : undefined
      const check = checkOf(this.builtOn, connection, reader)
      const session: SqliteSession = {
        query: async (sql, values) => {
          onStatement?.(sql)
          const { rows } = await guard.run(async () => {
            refuseEnding(sql, 'sqlite')
            isGuarded ??= await guardWrites(connection, branch?.id)
            const send = async (checked = sql): Promise<SqlResult> => {
              const text = isAt ? checked.replace(lockingClause, '') : checked
              const execute = (): Promise<SqlResult> =>
                connection.execute(text, values as readonly SqlValue[]).catch(asRowLocked)
              const result = await (isGuarded ? withGuards(connection, sql, execute) : execute())
              // After a read, the count is that of an earlier statement.
              return text === checked ? result : { ...result, changed: 0 }
            }
            return await (isGuarded || reader.at ? check.run({ sql, values }, send) : send())
          })
          return { rows }
        },
      }
      let hasBegun = false
      try {
        await connection.query('begin immediate')
        hasBegun = true
        const value = await orAborted(work(session, run), deadline)
        guard.closeForCommit()
        if (isGuarded) await connection.query(`delete from ${guardedTable}`)
        await connection.query('commit')
        return value
      } catch (error) {
        guard.close()
        // After some errors SQLite has rolled back already.
        if (hasBegun) await connection.query('rollback').catch(() => undefined)
        throw error
      } finally {
        connection.release()
      }
    })
  }
}
