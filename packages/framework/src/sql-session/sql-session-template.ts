import type { SqlStatements } from '@lockstep/drivers'
import type { AmbientTransaction } from '@lockstep/process/internal'
import type { GlobalAware } from '../transactions/global-transactions.ts'
import type { TransactionManager } from '../transactions/transaction-manager.ts'
import { Transactions } from '../transactions/transactions.ts'
import type { SqlResult } from './data-source.ts'
import type { SelectStatement, UpdateStatement } from './mapped-statement.ts'
import type { RowBounds } from './query.ts'
import type { SqlSession, SqlSessionFactory } from './sql-session.ts'

/** All templates of a factory share its transactions. Otherwise one would commit alone within those of another. */
const transactionsByFactory = new WeakMap<SqlSessionFactory, Transactions<SqlSession>>()

/** A session's connection stays in the global transaction in which the session has begun, or outside of all. */
function managerOf(
  factory: SqlSessionFactory,
): TransactionManager<SqlSession> & GlobalAware<SqlSession> {
  const globals = new WeakMap<SqlSession, AmbientTransaction>()
  return {
    hasIsolation: true,
    begin: async (options) => {
      const session = factory.openSession(options)
      const global = factory.globalTransaction()
      if (global !== undefined) globals.set(session, global as AmbientTransaction)
      return session
    },
    commit: (session) => Promise.all([session.commit(), session.close()]),
    rollback: (session) => session.abort(),
    savepoint: (session) => session.savepoint(),
    globalOf: (session) => globals.get(session),
    isSuspended: (session) => globals.get(session) !== factory.globalTransaction(),
  }
}

/**
 * Finds the right session for each statement, so that singletons can share one object.
 *
 * Each transaction has one session. Outside of a transaction, each statement has a session of its own.
 */
export class SqlSessionTemplate {
  /** Runs work in one session. `transactionAspect` takes this. */
  readonly transactions: Transactions<SqlSession>
  readonly #factory: SqlSessionFactory

  constructor(factory: SqlSessionFactory) {
    this.#factory = factory
    this.transactions = transactionsByFactory.get(factory) ?? new Transactions(managerOf(factory))
    transactionsByFactory.set(factory, this.transactions)
  }

  /** Works like `SqlSession.selectList`. */
  selectList<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
    bounds?: RowBounds,
  ): Promise<readonly R[]> {
    return this.#inSession((session) => session.selectList(statement, parameters, bounds))
  }

  /** Works like `SqlSession.selectOne`. */
  selectOne<P, R>(statement: SelectStatement<P, R>, parameters: P): Promise<R | undefined> {
    return this.#inSession((session) => session.selectOne(statement, parameters))
  }

  /** Works like `SqlSession.update`. */
  update<P>(statement: UpdateStatement<P>, parameters: P): Promise<SqlResult> {
    return this.#inSession((session) => session.update(statement, parameters))
  }

  /** Works like `SqlSession.withTransaction`, in the current local or global transaction. */
  withTransaction<R>(work: (statements: SqlStatements) => Promise<R>): Promise<R> {
    return this.#inSession((session) => session.withTransaction(work))
  }

  async #inSession<R>(work: (session: SqlSession) => Promise<R>): Promise<R> {
    const current = this.transactions.current()
    if (current !== undefined) return work(current)
    const session = this.#factory.openSession({ isAutoCommit: true })
    const result = await work(session).catch(async (error: unknown) => {
      // The statement's error takes precedence over a cache error.
      await session.close().catch(() => undefined)
      throw error
    })
    await session.close()
    return result
  }
}
