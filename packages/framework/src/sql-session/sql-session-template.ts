import { Transactions } from '../transactions/transactions.ts'
import type { SqlResult } from './data-source.ts'
import type { SelectStatement, UpdateStatement } from './mapped-statement.ts'
import type { RowBounds } from './query.ts'
import type { SqlSession, SqlSessionFactory } from './sql-session.ts'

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
    this.transactions = new Transactions({
      hasIsolation: true,
      begin: async (options) => factory.openSession(options),
      commit: (session) => Promise.all([session.commit(), session.close()]),
      rollback: (session) => session.abort(),
      savepoint: (session) => session.savepoint(),
    })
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

  async #inSession<R>(work: (session: SqlSession) => Promise<R>): Promise<R> {
    const current = this.transactions.current()
    if (current !== undefined) return work(current)
    const session = this.#factory.openSession({ isAutoCommit: true })
    const result = await work(session).catch(async (error: unknown) => {
      // The error of the statement explains more than one of a cache.
      await session.close().catch(() => undefined)
      throw error
    })
    await session.close()
    return result
  }
}
