import { TxError } from '../../core/tx-error.ts'
import type { Statement } from '../../local/port.ts'
import { quoted } from '../autocommit/engine.ts'
import { triggerNames } from './tables.ts'

const lockName = "concat('lockstep_triggers_', crc32(database()))"
const lockWaitSeconds = 600

/**
 * Drops a trigger if it is still on this table. `DROP TRIGGER` names no table, so without the lock this could happen:
 *
 * 1. Two replicas find the trigger on the old table.
 * 2. One drops it, and creates a trigger of the same name on the new table.
 * 3. The other drops that one.
 *
 * After a failed statement, `MysqlTransactions` closes the connection, which releases the lock.
 */
export async function dropTriggerOn(run: Statement, table: string, name: string): Promise<void> {
  const [lock] = await run(`select get_lock(${lockName}, ${lockWaitSeconds}) as is_held`)
  if (Number(lock?.['is_held']) !== 1)
    throw new TxError(
      'cannot-undo',
      `another process is still changing the triggers of ${table}. Try again`,
    )
  if ((await triggerNames(run, table)).includes(name))
    await run(`drop trigger if exists ${quoted(name)}`)
  await run(`select release_lock(${lockName})`)
}
