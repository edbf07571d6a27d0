/**
 * Lets a transaction of another mode respect the global locks of AT in SQLite. It cannot wait for one,
 * because it keeps the whole database locked. So a trigger refuses the change immediately.
 */
import type { SqlConnection } from '@lockstep/drivers'
import { messageOf } from '@lockstep/process/async'
import { TxError } from '../../core/tx-error.ts'
import { maskSql } from '../masked-sql.ts'

/** Its row never commits. So the triggers can tell such a transaction from other clients. */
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

/** Turns the triggers on for a transaction that has begun. Returns false if there is no global lock to respect. */
export async function guardWrites(
  connection: SqlConnection,
  branch: string | undefined,
): Promise<boolean> {
  const { rows } = await connection.query('select 1 from sqlite_schema where name = ?', [
    guardedTable,
  ])
  if (rows.length === 0) return false
  // The transaction has locked the database, so no global lock comes later.
  const locks = await connection.query('select 1 from lockstep_change limit 1')
  if (locks.rows.length === 0) return false
  await connection.query(`insert into ${guardedTable} values (?)`, [
    branch?.replace(/[^/]*$/, '') ?? '',
  ])
  return true
}

const replacing = /\breplace\b(?!\s*\()/i
const replacingSchema = `select sql from sqlite_schema
  where type in ('table', 'trigger') and name not glob 'lockstep_*' and sql like '%replace%'`

/**
 * Runs a statement of a guarded transaction. `REPLACE` runs the triggers of the rows that it deletes only
 * under `recursive_triggers`. That setting is on no longer than needed, because with it a trigger of the
 * application that updates its own table never ends.
 */
export async function withGuards<Result>(
  connection: SqlConnection,
  sql: string,
  run: () => Promise<Result>,
): Promise<Result> {
  const definitions = (await connection.query(replacingSchema)).rows.map((row) =>
    String(row['sql']),
  )
  const mayReplace = [sql, ...definitions].some((one) => replacing.test(maskSql(one, 'sqlite')))
  if (!mayReplace) return await run()
  const [setting] = (await connection.query('select * from pragma_recursive_triggers')).rows
  if (Number(setting?.['recursive_triggers']) === 1) return await run()
  await connection.execute('pragma recursive_triggers = on')
  try {
    return await run()
  } finally {
    await connection.execute('pragma recursive_triggers = off')
  }
}

/** Rethrows an error, and converts a trigger's refusal to `row-locked`. */
export function asRowLocked(cause: unknown): never {
  const text = messageOf(cause)
  throw text.startsWith(lockedMark) ? new TxError('row-locked', text, { cause }) : cause
}
