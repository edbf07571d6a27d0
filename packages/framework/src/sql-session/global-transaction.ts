/** What a session may do while a global transaction of `@lockstep/tx` is current. */
import { transactionVariables } from '@lockstep/process/internal'
import { callersTransactions } from '../transactions/callers-transactions.ts'
import { commitsAlone, type DataSource } from './data-source.ts'
import type { MappedStatement } from './mapped-statement.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** What a statement is about to do. */
interface Effects {
  readonly writes: boolean
  readonly clearsCache: boolean
}

/**
 * Refuses a statement that a global rollback would not undo, or after which a cache would be stale. The decision
 * may reach another replica, so no cache can be cleared after it.
 *
 * Returns whether the statement may see changes that are not decided yet. No cache may keep its rows then.
 *
 * @throws {SqlSessionError} `global-transaction`.
 */
export function admitInGlobalTransaction(
  { id }: Pick<MappedStatement<never>, 'id'>,
  { writes, clearsCache }: Effects,
  source: DataSource,
): boolean {
  const transaction = transactionVariables()?.global.getStore()
  if (transaction === undefined) return false
  if (commitsAlone(source)) {
    if (!writes || !(transaction.isOpen || callersTransactions.has(transaction))) return false
    const text = `${id} would commit apart from the global transaction; give the sessions a postgresOrmPool or mysqlOrmPool as their dataSource, or call it in outsideTransaction`
    throw new SqlSessionError('global-transaction', text)
  }
  if (!writes || !clearsCache) return true
  const text = `${id} writes in a global transaction, after whose end nobody could clear its second-level cache; take the cache from its namespace`
  throw new SqlSessionError('global-transaction', text)
}
