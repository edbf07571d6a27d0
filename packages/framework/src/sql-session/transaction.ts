import type { SqlDefaults } from '@lockstep/drivers'
import { InvalidOptionError } from '@lockstep/process/async'
import type { Isolation } from '../transactions/isolation.ts'
import {
  type DataSource,
  poolDefaultsOf,
  type SqlConnection,
  type SqlResult,
} from './data-source.ts'
import { type EarlyEndGuard, earlyEndGuardOf, warnOfEarlyEnd } from './early-end.ts'
import { globalTransactionOf } from './global-transaction.ts'
import type { BoundSql } from './query.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** Options of one session. The flags are false by default. */
export interface SessionOptions {
  /** Whether the database commits each statement. The second-level caches still wait for `commit` or `close`. */
  readonly isAutoCommit?: boolean
  /** Whether the session refuses statements that write. PostgreSQL and MySQL enforce it too, in a transaction. */
  readonly isReadOnly?: boolean
  /** By default that of the database. SQLite is always serializable. */
  readonly isolation?: Isolation | undefined
}

/**
 * The connection of a session. The first statement acquires it, and the end of the transaction releases it.
 *
 * After a failed statement, the transaction can only roll back. PostgreSQL would turn a commit into a silent
 * rollback. After a deadlock, MariaDB would commit each further statement alone.
 */
export class Transaction {
  readonly #source: DataSource
  readonly #isAutoCommit: boolean
  readonly #beginStatements: readonly string[]
  /** A global transaction's branch is shared, so it cannot be read-only. The session still rejects writes. */
  readonly #branchBeginStatements: readonly string[]
  #connection: SqlConnection | undefined
  #rollbackOnly: SqlSessionError | undefined
  /** A global transaction's branch has none, because it refuses what would end it. */
  #guard: EarlyEndGuard | undefined
  #hasEndedEarly = false
  #defaults: SqlDefaults | undefined
  #savepoints = 0

  constructor(source: DataSource, options: SessionOptions) {
    this.#source = source
    this.#isAutoCommit = options.isAutoCommit === true
    this.#beginStatements = beginStatementsOf(source, options)
    this.#branchBeginStatements =
      options.isReadOnly === true
        ? beginStatementsOf(source, { ...options, isReadOnly: false })
        : this.#beginStatements
  }

  get hasConnection(): boolean {
    return this.#connection !== undefined
  }

  /** Whether a statement had ended the transaction before the latest commit or rollback. */
  get hasEndedEarly(): boolean {
    return this.#hasEndedEarly
  }

  async execute({ sql, values }: BoundSql): Promise<SqlResult> {
    if (this.#isAutoCommit)
      return executeAndRelease(await this.#connect(), { sql, values }, this.#defaults)
    if (this.#rollbackOnly !== undefined) throw this.#rollbackOnly
    try {
      if (this.#connection === undefined) {
        this.#connection = await this.#connect()
        const isInBranch = globalTransactionOf(this.#source) !== undefined
        const statements = isInBranch ? this.#branchBeginStatements : this.#beginStatements
        for (const statement of statements) await this.#connection.execute(statement, [])
        if (!isInBranch) this.#guard = earlyEndGuardOf(this.#source, this.#connection, statements)
      }
      await this.#guard?.beforeStatement(sql)
      return await this.#connection.execute(sql, values)
    } catch (cause) {
      this.#guard?.onFailure?.(cause)
      const message =
        'a statement has failed, so the transaction cannot commit; roll back and begin again'
      this.#rollbackOnly = new SqlSessionError('rollback-only', message, { cause })
      throw cause
    }
  }

  /** A global transaction ends its branch itself, so the server's defaults do not matter there. */
  #connect(): Promise<SqlConnection> {
    const source = this.#source
    const asking = globalTransactionOf(source) === undefined ? poolDefaultsOf(source) : undefined
    this.#defaults = undefined
    if (asking === undefined) return source.connect()
    return asking.then((defaults) => {
      this.#defaults = defaults
      return source.connect()
    })
  }

  /** Sets a savepoint. Returns a function that rolls back to it, which also clears later failures. */
  async savepoint(): Promise<() => Promise<void>> {
    const savepoint = `savepoint nested_${++this.#savepoints}`
    await this.execute({ sql: savepoint, values: [] })
    return async () => {
      this.#rollbackOnly = undefined
      await this.execute({ sql: `rollback to ${savepoint}`, values: [] })
    }
  }

  async commit(): Promise<void> {
    const refusal = this.#rollbackOnly
    if (refusal === undefined) return this.#end('commit')
    await this.rollback()
    throw refusal
  }

  /** Never rejects: a database rolls back by itself when a broken connection is closed. */
  async rollback(): Promise<void> {
    await this.#end('rollback').catch(() => undefined)
  }

  async #end(sql: 'commit' | 'rollback'): Promise<void> {
    const [connection, guard] = [this.#connection, this.#guard]
    this.#connection = undefined
    this.#guard = undefined
    this.#rollbackOnly = undefined
    let isBroken = true
    try {
      await guard?.beforeEnd()
      await connection?.execute(sql + (this.#defaults?.completion ?? ''), [])
      isBroken = false
    } finally {
      // A single connection is not closed, so a broken one needs its settings back too.
      await guard?.restore?.().catch(() => (isBroken = true))
      connection?.release(isBroken)
      this.#hasEndedEarly = guard?.endedBy !== undefined
      if (guard?.endedBy !== undefined) warnOfEarlyEnd(this.#source, guard.endedBy, sql)
    }
  }
}

function beginStatementsOf(
  { dialect }: DataSource,
  { isAutoCommit, isReadOnly, isolation }: SessionOptions,
): readonly string[] {
  if (isolation !== undefined && (dialect === undefined || isAutoCommit === true)) {
    const message =
      'isolation needs a session without isAutoCommit, and a data source with a dialect'
    throw new InvalidOptionError(message)
  }
  const level = isolation === undefined ? '' : ` isolation level ${isolation}`
  if (dialect === 'postgres') return [`begin${level}${isReadOnly === true ? ' read only' : ''}`]
  if (dialect !== 'mysql') return ['begin']
  const begin = isReadOnly === true ? 'start transaction read only' : 'begin'
  return level === '' ? [begin] : [`set transaction${level}`, begin]
}

/** Runs a statement, and releases the connection. */
async function executeAndRelease(
  connection: SqlConnection,
  { sql, values }: BoundSql,
  defaults: SqlDefaults | undefined,
): Promise<SqlResult> {
  let isBroken = true
  try {
    const result = await connection.execute(sql, values)
    if (defaults?.autocommits === false)
      await connection.execute(`commit${defaults.completion}`, [])
    isBroken = false
    return result
  } finally {
    connection.release(isBroken)
  }
}
