/**
 * Makes the commit of a statement flush PostgreSQL's whole WAL.
 *
 * A commit waits for the disk only if its own transaction has written to the log. But `nextval` logs 32
 * values at once, and that record may belong to a transaction that is still open.
 */
import type { ServerRisk } from '../server-risks.ts'

/** Skips the write if the WAL is already flushed. Aurora lacks these functions. */
const isUnflushed = `pg_current_wal_flush_lsn() < pg_current_wal_insert_lsn()
  or current_setting('synchronous_standby_names') <> ''`

/** WAL writes without a lasting effect, the smallest first. By default every role may run them. */
const writes = ["pg_logical_emit_message(true, 'lockstep', ''::text)", 'lo_unlink(lo_create(0))']

/** The SQLSTATE codes of a function that is forbidden, missing, turned off or not supported. */
const unusable: ReadonlySet<unknown> = new Set(['42501', '42883', '55000', '0A000'])

/** The risk of a sequence for which there is no `forcedFlush`. */
export const unflushedSequence: ServerRisk = {
  problem: 'this role cannot flush the log, so a crash can take back values of a sequence',
  remedy: 'grant it EXECUTE on pg_logical_emit_message',
  needsPowerLoss: false,
}

/**
 * Finds an expression that forces the flush with what this role and this server allow, or else `undefined`.
 * Its attempts can fail, so `query` must not run in a transaction.
 */
export async function forcedFlush(
  query: (sql: string) => Promise<unknown>,
): Promise<string | undefined> {
  const works = async (expression: string): Promise<boolean> => {
    try {
      await query(`select (${expression})::text`)
      return true
    } catch (error) {
      if (unusable.has(Reflect.get(Object(error), 'code'))) return false
      throw error
    }
  }
  for (const write of writes) {
    if (!(await works(write))) continue
    return (await works(isUnflushed)) ? `case when ${isUnflushed} then ${write} end` : write
  }
  return undefined
}
