import { postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { sqlOf, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { isRowLocked } from '../lock-wait.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import type { Attempts } from '../undecided/attempts.ts'
import type { Reader } from '../undecided/reader.ts'
import { UndecidedCheck } from '../undecided/undecided-check.ts'
import { type LogRunner, PostgresUndoLog } from './postgres-undo-log.ts'

/** Runs a statement, in any form of `pg` without a callback. `send` gets it, or the same with another text. */
export type CheckedRun = <Given extends readonly unknown[]>(
  statement: Given,
  send: (statement: Given) => Promise<unknown>,
  attempts?: Attempts,
) => Promise<unknown>

/** A pooler may have no second connection while the failed transaction keeps its own. */
const outsideMs: Milliseconds = 2_000
const queuedMs: Milliseconds = 10

/** The SQLSTATE for a row that another transaction has changed, and has not ended. */
export const lockedState = 'LS001'

/** The `UndecidedCheck` of the transaction in which `own` runs statements. */
export function postgresCheck(driver: SqlDriver, own: LogRunner, reader: Reader): CheckedRun {
  const outside: LogRunner = {
    query: (...sent) => withQueryTimeout(withReserve(driver, queuedMs).query(...sent), outsideMs),
    execute: (...sent) =>
      withQueryTimeout(withReserve(driver, queuedMs).execute(...sent), outsideMs),
  }
  const check = new UndecidedCheck(
    {
      log: new PostgresUndoLog(driver, own, reader, 'within'),
      logAfterFailure: new PostgresUndoLog(driver, outside, reader, 'outside'),
      locksDuplicates: false,
      countRows,
      query: (sql) => own.query(sql),
    },
    reader,
  )
  return async (given, send, attempts) => {
    const config = Object(given[0]) as { readonly values?: unknown }
    const statement = {
      sql: sqlOf(given),
      values: given[1] ?? config.values,
      isCursor: 'submit' in config,
    }
    try {
      return await check.run(
        statement,
        (text) => send(text === undefined ? given : withText(given, text)),
        attempts,
      )
    } catch (error) {
      if (!isRowLocked(error)) throw error
      const raised = await raiseLocked(own, messageOf(error))
      throw reader.at === undefined ? raised : error
    }
  }
}

/** PGlite counts only changed rows. A script has a list of results, and is taken to have found a row. */
function countRows(result: unknown): number {
  const { rowCount, affectedRows, rows } = Object(result) as {
    readonly rowCount?: number | null
    readonly affectedRows?: number
    readonly rows?: readonly unknown[]
  }
  return Math.max(rowCount ?? affectedRows ?? 1, rows?.length ?? 0)
}

/** A prepared statement has one text for each name, so this one has no name. */
function withText<Given extends readonly unknown[]>(given: Given, text: string): Given {
  const [sql, ...rest] = given
  const { values } = Object(sql) as { readonly values?: unknown }
  const config = typeof sql === 'string' ? text : { ...Object(sql), text, values, name: undefined }
  return [config, ...rest] as readonly unknown[] as Given
}

/** Fails as a trigger does, so that work which catches the error cannot commit the statement. Returns that error. */
async function raiseLocked(own: LogRunner, text: string): Promise<unknown> {
  const body = `begin raise exception using errcode = '${lockedState}', message = ${postgresLiteral(text)}; end`
  const raised: unknown = await own
    .query(`do ${postgresLiteral(body)}`)
    .catch((error: unknown) => error)
  // The statement itself may have aborted the transaction.
  return Reflect.get(Object(raised), 'code') === lockedState
    ? raised
    : Object.assign(new Error(text), { code: lockedState })
}
