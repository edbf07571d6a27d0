import { postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { sqlOf, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { isRowLocked } from '../lock-wait.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import type { Reader } from '../undecided/reader.ts'
import { mayWriteOrLock, refuseUndecided, UndecidedCheck } from '../undecided/undecided-check.ts'
import { type LogRunner, PostgresUndoLog } from './postgres-undo-log.ts'

/** Runs a statement, in any form of `pg` without a callback, by `send`. */
export type CheckedRun = (
  statement: readonly unknown[],
  send: () => Promise<unknown>,
) => Promise<unknown>

/** A pooler may have no second connection while the failed transaction keeps its own. */
const outsideMs: Milliseconds = 2_000
const queuedMs: Milliseconds = 10

const savepoints = {
  set: 'savepoint',
  rollback: 'rollback to savepoint',
  release: 'release savepoint',
}

/** The SQLSTATE for a row that another transaction has changed, and has not ended. */
export const lockedState = 'LS001'

/** The `UndecidedCheck` of the transaction in which `own` runs statements. */
export function postgresCheck(driver: SqlDriver, own: LogRunner, reader: Reader): CheckedRun {
  const outside: LogRunner = {
    query: (...sent) => withQueryTimeout(withReserve(driver, queuedMs).query(...sent), outsideMs),
    execute: (...sent) =>
      withQueryTimeout(withReserve(driver, queuedMs).execute(...sent), outsideMs),
  }
  const log = new PostgresUndoLog(driver, own, reader.at === undefined ? 'other mode' : 'at')
  const check = new UndecidedCheck(
    {
      log,
      logAfterFailure: new PostgresUndoLog(driver, outside, 'outside'),
      locksDuplicates: false,
      hasFoundRow: (result) => Reflect.get(Object(result), 'rowCount') !== 0,
      savepoint: (action) => own.query(`${savepoints[action]} lockstep_check`),
    },
    reader,
  )
  return async (given, send) => {
    const config = Object(given[0]) as { readonly values?: unknown }
    const statement = { sql: sqlOf(given), values: given[1] ?? config.values }
    try {
      if (driver.isPool && !('submit' in config)) return await check.run(statement, send)
      if (driver.isPool) await check.before(statement)
      else if (mayWriteOrLock(statement.sql) && (await check.isNeeded()))
        await refuseUndecided(log, reader, statement)
      return await send()
    } catch (error) {
      if (!isRowLocked(error)) throw error
      const raised = await raiseLocked(own, messageOf(error))
      throw reader.at === undefined ? raised : error
    }
  }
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
