import type { SqlClient, SqlStatements } from '@lockstep/drivers'
import {
  checkOptions,
  InvalidOptionError,
  option,
  type OptionRules,
  Semaphore,
} from '@lockstep/process/async'
import { type AmbientTransaction, enableTransactionTracking } from '@lockstep/process/internal'
import { isolations } from '../transactions/isolation.ts'
import { BaseExecutor, type Executor, type LocalCacheScope } from './base-executor.ts'
import { CachingExecutor } from './caching-executor.ts'
import { type DataSource, dataSourceOf, type SqlResult } from './data-source.ts'
import { admitInGlobalTransaction, globalTransactionOf } from './global-transaction.ts'
import { type WaitOptions, waitRules } from './key-locks.ts'
import type { MappedStatement, SelectStatement, UpdateStatement } from './mapped-statement.ts'
import { boundSql, cacheKeyOf, type RowBounds } from './query.ts'
import { SqlSessionError } from './sql-session-error.ts'
import { shapeOf } from './statement-shape.ts'
import { type SessionOptions, Transaction } from './transaction.ts'

/** The configuration of one database's sessions. `timeoutMs` limits the wait for a connection. */
export interface SqlConfiguration extends WaitOptions {
  /** The name of the database in cache keys. Two databases need two names. */
  readonly environment: string
  /** A pool of `pg` or `mysql2`, a `DatabaseSync`, a PGlite, or a data source of your own. */
  readonly dataSource: SqlClient | DataSource
  /** False switches all second-level caches off. True by default. */
  readonly cacheEnabled?: boolean
  /** `session` by default. With `statement`, the first-level cache is never hit. */
  readonly localCacheScope?: LocalCacheScope
}

const sessionRules: OptionRules<SessionOptions> = {
  isAutoCommit: option.flag,
  isReadOnly: option.flag,
  isolation: option.oneOf(...isolations),
}

type CheckedConfiguration = SqlConfiguration & { readonly dataSource: DataSource }

/** Opens sessions of one database. */
export class SqlSessionFactory {
  readonly #configuration: CheckedConfiguration

  constructor(configuration: SqlConfiguration) {
    checkOptions(configuration, {
      ...waitRules,
      environment: option.text,
      dataSource: option.required(option.any),
      cacheEnabled: option.flag,
      localCacheScope: option.oneOf('session', 'statement'),
    })
    enableTransactionTracking()
    const dataSource = dataSourceOf(configuration.dataSource, configuration)
    this.#configuration = { ...configuration, dataSource }
  }

  /** The global transaction that a session joins if the calling code uses it. @internal */
  globalTransaction(): object | undefined {
    return globalTransactionOf(this.#configuration.dataSource)
  }

  /** Opens a session, which its owner must close. The session takes a connection only when it needs one. */
  openSession(options: SessionOptions = {}): SqlSession {
    checkOptions(options, sessionRules)
    return new SqlSession(this.#configuration, options)
  }
}

/**
 * Runs mapped statements in successive transactions, and owns the first-level cache.
 *
 * Concurrent calls run in the order of their arrival. Methods reject with `SqlSessionError`, or with the
 * error of the database or of a cache.
 */
export class SqlSession {
  protected readonly executor: Executor
  readonly #configuration: CheckedConfiguration
  readonly #options: SessionOptions
  readonly #mutex = new Semaphore()
  /** Whether the transaction has changes that are not committed. */
  #isDirty = false
  /** The global transaction in which the session's connection was taken. */
  #global: AmbientTransaction | undefined
  #closing: Promise<void> | undefined

  constructor(configuration: CheckedConfiguration, options: SessionOptions) {
    const { dataSource, cacheEnabled = true, localCacheScope = 'session' } = configuration
    const transaction = new Transaction(dataSource, options)
    const base = new BaseExecutor(transaction, localCacheScope)
    this.executor = cacheEnabled ? new CachingExecutor(base) : base
    this.#configuration = configuration
    this.#options = options
  }

  /** Returns all results of a statement. Do not change them, because a cache may hold the same objects. */
  async selectList<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
    bounds?: RowBounds,
  ): Promise<readonly R[]> {
    const { dataSource, environment } = this.#configuration
    if (bounds !== undefined && !(bounds.offset >= 0 && bounds.limit >= 0))
      throw new SqlSessionError(
        'invalid-parameter',
        `${statement.id}: offset and limit must be at least 0`,
      )
    const { writes, locks } = shapeOf(statement, dataSource.dialect)
    const isUndecided = this.#admit(statement, writes, true)
    const query = {
      statement,
      bounds,
      isCacheable: !writes && !locks && !isUndecided,
      flushCache: statement.flushCache || writes,
      ...boundSql(statement, parameters, dataSource),
    }
    const rows = await this.#serially(() => {
      if (writes) this.#isDirty = this.#options.isAutoCommit !== true
      return this.executor.query(query, cacheKeyOf(query, environment))
    })
    const { resultMap } = statement
    return resultMap === undefined ? (rows as readonly R[]) : rows.map((row) => resultMap(row))
  }

  /** Returns the only result, or undefined. @throws {SqlSessionError} `too-many-results` */
  async selectOne<P, R>(statement: SelectStatement<P, R>, parameters: P): Promise<R | undefined> {
    const results = await this.selectList(statement, parameters)
    if (results.length <= 1) return results[0]
    throw new SqlSessionError(
      'too-many-results',
      `${statement.id} found ${results.length} rows; use selectList`,
    )
  }

  /** Runs an `insert`, `update` or `delete`, and clears the first-level cache. */
  async update<P>(statement: UpdateStatement<P>, parameters: P): Promise<SqlResult> {
    this.#admit(statement, true, statement.flushCache)
    const sql = boundSql(statement, parameters, this.#configuration.dataSource)
    return this.#serially(() => {
      this.#isDirty = this.#options.isAutoCommit !== true
      return this.executor.update(statement, sql)
    })
  }

  /**
   * Runs work with plain statements in the session's transaction, as `passSqlFence` does. The work must not call the
   * session itself. It may take locks, so until the end of the transaction no query gets a result that was cached before.
   *
   * @throws {SqlSessionError} `no-transaction` under auto-commit, unless a global transaction is open.
   */
  async withTransaction<R>(work: (statements: SqlStatements) => Promise<R>): Promise<R> {
    const { dialect } = this.#configuration.dataSource
    if (dialect === undefined)
      throw new InvalidOptionError('plain statements need a data source with a dialect')
    this.#admit({ id: 'a fence or another plain statement', cache: undefined }, true, false)
    if (this.#options.isAutoCommit === true && this.#joinedGlobal() === undefined) {
      const message =
        'this needs a transaction, but each statement commits alone; begin one around it'
      throw new SqlSessionError('no-transaction', message)
    }
    const query: SqlStatements['query'] = async (sql, values = []) => {
      const { rows, rowCount } = await this.executor.lock({ sql, values })
      return { rows, changed: rowCount, insertId: '' }
    }
    return this.#serially(() => {
      this.#isDirty = this.#options.isAutoCommit !== true
      return work({ dialect, query })
    })
  }

  /** Sets a savepoint, and returns a function that rolls back to it. Not for auto-commit. */
  async savepoint(): Promise<() => Promise<void>> {
    this.#joinedGlobal()
    const undo = await this.#serially(() => this.executor.savepoint())
    return () => this.#serially(undo)
  }

  /**
   * Commits in the database. Then it clears and fills the second-level caches.
   *
   * @throws {SqlSessionError} `rollback-only` after a rollback, and `cache-failed` after the commit. After
   * an error of the connection, the outcome is unknown.
   */
  commit(): Promise<void> {
    return this.#endTransaction(() => this.executor.commit())
  }

  /** Rolls the transaction back. If it had changes, its reads are not published to other sessions. */
  rollback(): Promise<void> {
    return this.#endTransaction((isDirty) => this.executor.rollback(isDirty))
  }

  /** Clears the first-level cache. */
  clearCache(): Promise<void> {
    return this.#serially(() => this.executor.clearLocalCache())
  }

  /** Closes the session and rolls back uncommitted changes. Without any, it publishes what it has read. */
  close(): Promise<void> {
    this.#closing ??= this.#endTransaction((isDirty) => this.executor.close(isDirty))
    return this.#closing
  }

  /** Closes the session after a failure. It rolls back all changes, and publishes nothing that it has read. */
  abort(): Promise<void> {
    this.#closing ??= this.#endTransaction(() => this.executor.close(true))
    return this.#closing
  }

  /** Lets `await using` close the session. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** Returns whether the statement may see changes of a global transaction. */
  #admit(
    statement: Pick<MappedStatement<never>, 'id' | 'cache'>,
    writes: boolean,
    flushes: boolean,
  ): boolean {
    if (writes && this.#options.isReadOnly === true) {
      throw new SqlSessionError(
        'read-only',
        `${statement.id} writes; use a session that is not read-only`,
      )
    }
    const { dataSource, cacheEnabled = true } = this.#configuration
    const clearsCache = flushes && cacheEnabled && statement.cache !== undefined
    return admitInGlobalTransaction(
      statement,
      { writes, clearsCache },
      dataSource,
      this.#joinedGlobal(),
    )
  }

  /** The global transaction in which the next statement runs. */
  #joinedGlobal(): AmbientTransaction | undefined {
    const isBound =
      this.#options.isAutoCommit !== true && (this.executor.hasConnection || this.#mutex.held > 0)
    if (!isBound) this.#global = globalTransactionOf(this.#configuration.dataSource)
    return this.#global
  }

  #endTransaction(end: (isDirty: boolean) => Promise<void>): Promise<void> {
    return this.#serially(() => {
      const isDirty = this.#isDirty
      this.#isDirty = false
      return end(isDirty)
    })
  }

  #serially<R>(work: () => R | Promise<R>): Promise<R> {
    if (this.#closing === undefined) return this.#mutex.run(async () => work())
    return Promise.reject(new SqlSessionError('closed', 'the session is closed; open a new one'))
  }
}
