/**
 * The local transactions of a service that takes part in AT. A plain one would ignore the global locks:
 *
 * 1. A caller's AT branch takes an item, and commits locally.
 * 2. A local method adds ten items to that row.
 * 3. The caller rolls back. That finds a dirty write, and the row stays locked until an operator decides.
 */
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import type { TransactionManager } from '@lockstep/framework/transactions'
import type { Milliseconds } from '@lockstep/process'
import { transactionsOf } from '@lockstep/tx'
import { type Following, outsideTransaction } from '@lockstep/tx/orm'
import type { DistributedServiceOptions } from './options.ts'

interface Guarded {
  readonly session: object
  readonly isReadOnly: boolean
  readonly end: (commits: boolean) => Promise<unknown>
}

/** As for a global transaction. */
const defaultTimeoutMs: Milliseconds = 60_000

/** Like global transactions, these have neither savepoints nor isolation levels. */
export function guardedManager(
  { database, globalLockCheck }: DistributedServiceOptions,
  pool: Following,
  sql: SqlSessionTemplate,
): TransactionManager<Guarded> {
  const transactions = transactionsOf<object>(database, { globalLockCheck })
  return {
    begin: ({ isReadOnly, timeoutMs = defaultTimeoutMs }) =>
      new Promise((begun, fail) => {
        // For the database, the work lasts until `end` is called.
        const work = (session: object): Promise<void> =>
          new Promise((commit, rollback) => {
            const end = (commits: boolean): Promise<unknown> => {
              if (commits) commit()
              else rollback(new Error('the application has rolled back'))
              return running
            }
            begun({ session, isReadOnly, end })
          })
        const running = transactions.transaction(timeoutMs, work)
        running.catch(fail)
      }),
    commit: ({ end }) => end(true),
    rollback: ({ end }) => end(false).catch(() => undefined),
    around(transaction, work) {
      if (transaction === undefined) return outsideTransaction(work)
      const { session, isReadOnly } = transaction
      return pool.inSession(session, () =>
        isReadOnly ? sql.transactions.run(work, { isReadOnly }) : work(),
      )
    },
  }
}
