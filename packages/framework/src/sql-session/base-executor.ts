import type { Row, SqlResult } from './data-source.ts'
import type { UpdateStatement } from './mapped-statement.ts'
import type { BoundSql, Query } from './query.ts'
import type { Transaction } from './transaction.ts'

/** Runs the statements of one session, one at a time. */
export interface Executor {
  query(query: Query, key: string): Promise<readonly Row[]>
  update(statement: UpdateStatement<never>, sql: BoundSql): Promise<SqlResult>
  /** Runs a statement that may take a lock. No result that a cache has from before is used after it. */
  lock(sql: BoundSql): Promise<SqlResult>
  savepoint(): Promise<() => Promise<void>>
  commit(): Promise<void>
  /** `isDirty` says whether the rollback undoes a change. */
  rollback(isDirty: boolean): Promise<void>
  close(isDirty: boolean): Promise<void>
  clearLocalCache(): void
  /** Whether the session holds a connection, for which others may be waiting. */
  readonly hasConnection: boolean
  /** Whether a statement had ended the transaction before the latest commit or rollback. */
  readonly hasEndedEarly?: boolean
}

/** How long the first-level cache keeps a result. */
export type LocalCacheScope = 'session' | 'statement'

/** Queries the first-level cache, and then the database. Each update, commit and rollback clears the cache. */
export class BaseExecutor implements Executor {
  protected readonly localCache: Map<string, readonly Row[]> = new Map()
  readonly #transaction: Transaction
  readonly #scope: LocalCacheScope

  constructor(transaction: Transaction, scope: LocalCacheScope) {
    this.#transaction = transaction
    this.#scope = scope
  }

  get hasConnection(): boolean {
    return this.#transaction.hasConnection
  }

  get hasEndedEarly(): boolean {
    return this.#transaction.hasEndedEarly
  }

  async query(query: Query, key: string): Promise<readonly Row[]> {
    // A locking read may have waited for a change that the cached rows do not show.
    if (query.flushCache || !query.isCacheable) this.clearLocalCache()
    const rows = this.localCache.get(key) ?? (await this.#queryFromDatabase(query))
    if (this.#scope === 'session' && query.isCacheable) this.localCache.set(key, rows)
    return rows
  }

  async update(_: UpdateStatement<never>, sql: BoundSql): Promise<SqlResult> {
    this.clearLocalCache()
    const { rows, rowCount, insertId } = await this.#transaction.execute(sql)
    return { rows: rows.map(plainRow), rowCount, ...(insertId !== undefined && { insertId }) }
  }

  lock(sql: BoundSql): Promise<SqlResult> {
    this.clearLocalCache()
    return this.#transaction.execute(sql)
  }

  async savepoint(): Promise<() => Promise<void>> {
    const undo = await this.#transaction.savepoint()
    return () => {
      this.clearLocalCache()
      return undo()
    }
  }

  commit(): Promise<void> {
    this.clearLocalCache()
    return this.#transaction.commit()
  }

  rollback(): Promise<void> {
    this.clearLocalCache()
    return this.#transaction.rollback()
  }

  close(): Promise<void> {
    return this.rollback()
  }

  clearLocalCache(): void {
    this.localCache.clear()
  }

  async #queryFromDatabase(query: Query): Promise<readonly Row[]> {
    const { rows } = await this.#transaction.execute(query)
    const { offset, limit } = query.bounds ?? { offset: 0, limit: rows.length }
    return Object.freeze(rows.slice(offset, offset + limit).map(plainRow))
  }
}

/**
 * Normalizes a driver's row. A row is frozen, because the caches keep the object that the caller gets. Bytes
 * are copied, because a driver's buffer also holds other data.
 */
function plainRow(row: Row): Row {
  const columns = Object.entries(row).map(
    ([name, value]) => [name, value instanceof Uint8Array ? new Uint8Array(value) : value] as const,
  )
  return Object.freeze(Object.fromEntries(columns))
}
