/**
 * Lets a transaction of another mode respect the global locks of AT in SQLite. It cannot wait for one, because it keeps
 * the whole database locked. So a trigger refuses the change at once.
 */
import type { SqlConnection } from '@lockstep/drivers'
import { messageOf } from '@lockstep/process/async'
import { TxError } from '../core/tx-error.ts'

/** Its row never commits. So the triggers can tell such a transaction from other programs. */
export const guardedTable = 'lockstep_guarded'
const lockedMark = 'another transaction has the global lock of a row of '

/** The body of a trigger that refuses a change of locked rows. `keys` are expressions. */
export function lockCheckingBody(
  table: string,
  keys: readonly string[],
  text: (text: string) => string,
): string {
  return `when exists (select 1 from ${guardedTable}) begin
    select raise(abort, ${text(lockedMark + table)}) from lockstep_change, ${guardedTable}
    where relation = ${text(table)} and row_key in (${keys.join(', ')})
      and (own = '' or substr(branch, 1, length(own)) <> own);
  end`
}

/** Turns the triggers on for a transaction that has begun. Returns false if the database has no AT. */
export async function guardWrites(
  connection: SqlConnection,
  branch: string | undefined,
): Promise<boolean> {
  const { rows } = await connection.query('select 1 from sqlite_schema where name = ?', [
    guardedTable,
  ])
  if (rows.length === 0) return false
  // Without this setting, `REPLACE` deletes rows and runs no trigger.
  await connection.query('pragma recursive_triggers = on')
  await connection.query(`insert into ${guardedTable} values (?)`, [
    branch?.replace(/[^/]*$/, '') ?? '',
  ])
  return true
}

/** Throws an error again, and the refusal of a trigger as `row-locked`. */
export function asRowLocked(cause: unknown): never {
  const text = messageOf(cause)
  throw text.startsWith(lockedMark) ? new TxError('row-locked', text, { cause }) : cause
}
