/** The rules for sessions inside a global transaction of `@lockstep/tx`. */
import type { AmbientTransaction } from '@lockstep/process/internal'
import { ambientTransaction, hasCommitted } from '../transactions/global-transactions.ts'
import {
  ignoresGlobalTransactions,
  joinsGlobalTransactions,
  type DataSource,
} from './data-source.ts'
import type { MappedStatement } from './mapped-statement.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** A statement's side effects. */
interface Effects {
  readonly writes: boolean
  readonly clearsCache: boolean
}

/** The global transaction that a connection would join if the caller acquired it now. */
export function globalTransactionOf(source: DataSource): AmbientTransaction | undefined {
  return joinsGlobalTransactions(source) ? ambientTransaction() : undefined
}

/**
 * Refuses a statement that a global rollback would not undo, or after which a cache would be stale. The decision
 * may reach another replica, so no cache can be cleared after it.
 *
 * `joined` is the global transaction of the session's connection.
 *
 * Returns whether the statement may see changes that are not decided yet. No cache may keep its rows then.
 *
 * @throws {SqlSessionError} `global-transaction`.
 */
export function admitInGlobalTransaction(
  { id }: Pick<MappedStatement<never>, 'id'>,
  { writes, clearsCache }: Effects,
  source: DataSource,
  joined: AmbientTransaction | undefined,
): boolean {
  const transaction = ambientTransaction()
  if (writes && joined !== globalTransactionOf(source)) {
    const text = `${id} would not end with the global transaction of its caller, because the session has begun elsewhere; open another session`
    throw new SqlSessionError('global-transaction', text)
  }
  if (transaction === undefined) return joined !== undefined
  if (ignoresGlobalTransactions(source)) {
    if (!writes || hasCommitted(transaction)) return false
    const text = `${id} would commit independently of the global transaction; give the sessions a postgresOrmPool or mysqlOrmPool as their dataSource, or call it in outsideTransaction`
    throw new SqlSessionError('global-transaction', text)
  }
  if (!writes || !clearsCache) return true
  const text = `${id} writes in a global transaction, after whose end nobody could clear its second-level cache; take the cache from its namespace`
  throw new SqlSessionError('global-transaction', text)
}
