/**
 * Whether a transaction in MySQL or MariaDB has touched no table yet, and so has no snapshot. No read of a table can
 * find that out, because it would fix the snapshot itself.
 */
import type { SqlRunner } from './port.ts'

/** A session that knows its own statements replaces the `null`. */
const question = 'select null as lockstep_is_first limit 1'

/**
 * For the session of one transaction. Returns a function that gets each statement of the application, and returns the
 * one to send.
 */
export function answeringIsFirst(): <Statement>(
  sql: string,
  statement: Statement,
) => Statement | string {
  let isFirst = true
  return (sql, statement) => {
    if (sql === question) {
      const answer = question.replace('null', isFirst ? '1' : '0')
      return typeof statement === 'string' ? answer : { ...statement, sql: answer }
    }
    // A caller finds the dialect of a session by this statement.
    isFirst &&= sql === 'select 1'
    return statement
  }
}

/** False also if the server cannot tell. `table` is any table in InnoDB. */
export async function isFirstStatement(database: SqlRunner, table: string): Promise<boolean> {
  const answer = (await database.query(question)).rows[0]?.['lockstep_is_first']
  if (answer !== null) return answer === '1'
  // The server counts a savepoint once for each engine that has joined the transaction. The second savepoint proves
  // that it counts at all, which a proxy or a compatible server may not.
  const count = async (): Promise<number> =>
    Number(
      (await database.query("show session status like 'Handler_savepoint'")).rows[0]?.['Value'],
    )
  const before = await count()
  await database.query('savepoint lockstep_first')
  await database.query(`select 1 from ${table} where false for update`)
  await database.query('savepoint lockstep_second')
  return (await count()) === before + 1
}
