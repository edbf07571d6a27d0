/**
 * Two caches: a query tries the cache of its namespace, then the cache of its session, then the database.
 *
 * ```text
 * SqlSession ──▶ CachingExecutor ──▶ BaseExecutor ──▶ database
 *                second level        first level
 *                all sessions        one session
 * ```
 *
 * When not to use it: if other applications write the same tables. The second-level cache does not see their
 * changes.
 *
 * Lockstep uses decorators here. `CachingExecutor` wraps another executor, and each option of a cache wraps
 * another cache.
 */
import type { Executor } from './base-executor.ts'
import { TransactionalCaches } from './cache/transactional-caches.ts'
import type { Row, SqlResult } from './data-source.ts'
import type { MappedStatement, UpdateStatement } from './mapped-statement.ts'
import type { BoundSql, Query } from './query.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** Puts the second-level caches in front of an executor. */
export class CachingExecutor implements Executor {
  protected readonly delegate: Executor
  /** Begins with the first statement of any namespace, as the snapshot of a database does. */
  #caches: TransactionalCaches | undefined
  /** The lock's last holder clears a cache only after its commit, and never the cache of another process. */
  #hasLock = false

  constructor(delegate: Executor) {
    this.delegate = delegate
  }

  get hasConnection(): boolean {
    return this.delegate.hasConnection
  }

  async query(query: Query, key: string): Promise<readonly Row[]> {
    const { cache, useCache } = query.statement
    const caches = this.#flushIfRequired({ cache, flushCache: query.flushCache })
    if (cache === undefined || !useCache || !query.isCacheable || this.#hasLock)
      return this.delegate.query(query, key)
    const shared = await caches.get(cache, key, this.hasConnection)
    if (shared !== undefined) return shared
    const rows = await this.delegate.query(query, key)
    caches.put(cache, key, rows)
    return rows
  }

  update(statement: UpdateStatement<never>, sql: BoundSql): Promise<SqlResult> {
    this.#flushIfRequired(statement)
    return this.delegate.update(statement, sql)
  }

  lock(sql: BoundSql): Promise<SqlResult> {
    this.#caches ??= new TransactionalCaches()
    this.#hasLock = true
    return this.delegate.lock(sql)
  }

  async savepoint(): Promise<() => Promise<void>> {
    const undo = await this.delegate.savepoint()
    return () => {
      this.#caches?.dropResults()
      return undo()
    }
  }

  async commit(): Promise<void> {
    this.#hasLock = false
    try {
      await this.delegate.commit()
    } catch (error) {
      await this.#clearChanged()
      throw error
    }
    // A procedure may have rolled back what the results show.
    if (this.delegate.hasEndedEarly === true) this.#caches?.dropResults()
    await this.#publish()
  }

  async rollback(isDirty: boolean): Promise<void> {
    this.#hasLock = false
    await this.delegate.rollback(isDirty)
    if (this.delegate.hasEndedEarly === true) await this.#clearChanged()
    // A session without changes has read committed rows only. It may still publish them.
    const caches = isDirty ? this.#takeCaches() : this.#caches
    caches?.release()
  }

  async close(isDirty: boolean): Promise<void> {
    await this.delegate.close(isDirty)
    if (this.delegate.hasEndedEarly === true) await this.#clearChanged()
    if (isDirty) this.#takeCaches()?.release()
    else await this.#publish()
  }

  clearLocalCache(): void {
    this.delegate.clearLocalCache()
  }

  #flushIfRequired({
    cache,
    flushCache,
  }: Pick<MappedStatement<never>, 'cache' | 'flushCache'>): TransactionalCaches {
    this.#caches ??= new TransactionalCaches()
    if (cache !== undefined && flushCache) this.#caches.clear(cache)
    return this.#caches
  }

  /** The database may have committed. Empty caches are right in both cases. */
  async #clearChanged(): Promise<void> {
    this.#caches?.dropResults()
    await this.#takeCaches()?.commit()
  }

  async #publish(): Promise<void> {
    const errors = (await this.#takeCaches()?.commit()) ?? []
    if (errors.length === 0) return
    const message = `the transaction has committed, but a second-level cache has failed and may hold stale rows: ${String(errors[0])}`
    throw new SqlSessionError('cache-failed', message, { cause: errors[0] })
  }

  #takeCaches(): TransactionalCaches | undefined {
    const caches = this.#caches
    this.#caches = undefined
    return caches
  }
}
