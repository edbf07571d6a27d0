import type { SqlDriver } from '@lockstep/drivers'
import { sqlOf, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { isRowLocked } from '../lock-wait.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import {
  mayWriteOrLock,
  type Reader,
  refuseUndecided,
  UndecidedCheck,
} from '../undecided/undecided-check.ts'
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
const abort =
  "do 'begin raise exception ''a row has a global lock'' using errcode = ''LS001''; end'"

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
      // As after an error of the server, work that catches this one cannot commit the statement.
      if (isRowLocked(error)) await own.query(abort).catch(() => undefined)
      throw error
    }
  }
}
