import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import type { Semaphore } from '@lockstep/process/async'
import { TxError } from '../../core/tx-error.ts'
import { connectionTo } from '../drivers.ts'
import { begin } from './begin.ts'
import type { OwnStatements, PostgresConnection } from './postgres-client.ts'
import { type FindStatement, statementFinder, type StatementKind } from './statement-kind.ts'

/** Says how a local transaction begins. */
export interface LocalOptions {
  /** The name of the part, for errors. */
  readonly id: string
  /**
   * The server ends the transaction by itself if the program stops for so long in the middle, and does not
   * wait longer for a lock.
   */
  readonly timeoutMs: number
  /** The transaction takes one of these permits for as long as it has its connection. */
  readonly permits?: Semaphore | undefined
  /** By default that of the database. */
  readonly isolation?: 'read committed'
  /** Statements that follow `begin` at once. */
  readonly settings?: readonly string[]
}

/** The statements that end a transaction. */
export const ending: StatementKind = {
  word: /\b(?:commit|end|abort|prepare|rollback)\b/i,
  unless: /^(?:rollback(?:\s+\w+)?\s+to\b|prepare\s+(?!\s|transaction\b))/i,
}

/** One transaction of a PostgreSQL database, on a connection of its own. */
export class LocalTransaction<Connection extends PostgresConnection = PostgresConnection> {
  /** Runs statements in the transaction as the client does, and checks nothing. */
  readonly connection: Pick<Connection, 'query'>
  readonly own: OwnStatements
  readonly findStatement: FindStatement
  readonly #pooled: SqlConnection<Connection>
  readonly #returnPermit: (() => void) | undefined
  readonly #id: string
  /** Whether the program may still use the transaction. */
  #isOpen = true
  /** Whether the last statement was sent. After it the connection may serve somebody else. */
  #isEnded = false

  static async begin<Connection extends PostgresConnection>(
    driver: SqlDriver<Connection>,
    options: LocalOptions,
  ): Promise<LocalTransaction<Connection>> {
    const findStatement = await statementFinder()
    const returnPermit = await options.permits?.acquire()
    let pooled: SqlConnection<Connection> | undefined
    try {
      pooled = await connectionTo(driver)
      return new LocalTransaction(pooled, returnPermit, findStatement, options)
    } catch (error) {
      pooled?.release(true)
      returnPermit?.()
      throw error
    }
  }

  private constructor(
    pooled: SqlConnection<Connection>,
    returnPermit: (() => void) | undefined,
    findStatement: FindStatement,
    options: LocalOptions,
  ) {
    const { id, timeoutMs, isolation, settings = [] } = options
    const limit = Math.max(1, Math.ceil(timeoutMs))
    const opening = [
      isolation === undefined ? 'begin' : `begin isolation level ${isolation}`,
      `set local statement_timeout = ${limit}`,
      `set local idle_in_transaction_session_timeout = ${limit}`,
      ...settings,
    ]
    const { query, whenBegun } = begin(pooled.client, opening)
    this.connection = { query }
    this.own = { query: (sql, values) => whenBegun(() => pooled.query(sql, values)) }
    this.findStatement = findStatement
    this.#pooled = pooled
    this.#returnPermit = returnPermit
    this.#id = id
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  get isEnded(): boolean {
    return this.#isEnded
  }

  /** Runs a statement of the program, in any form of `pg`, unless there is a refusal. */
  run(...statement: Parameters<PostgresConnection['query']>): unknown {
    const sql = statement[0] as string | { readonly text?: string }
    const refusal = this.refusalOf(typeof sql === 'string' ? sql : (sql.text ?? ''))
    return refusal === undefined ? this.connection.query(...statement) : Promise.reject(refusal)
  }

  /**
   * Says why the program may not send a text.
   *
   * The program must not end the transaction. If it tries, the transaction can only roll back.
   */
  refusalOf(sql: string): TxError | undefined {
    if (!this.#isOpen) return this.over()
    if (this.findStatement(sql, ending) === undefined) return undefined
    this.#isOpen = false
    const text = `the work must not end ${this.#id} by a statement. Return to commit, or throw to roll back`
    return new TxError('invalid-option', text)
  }

  /**
   * Takes the transaction away from the program.
   *
   * @throws {TxError} `transaction-over` if that has happened already.
   */
  close(): void {
    if (!this.#isOpen) throw this.over()
    this.#isOpen = false
  }

  /**
   * Runs the last statements. Returns the `xid` that the first one selects, or an empty text.
   *
   * The connection goes back to its pool. After a success with `'keep'`, it waits for `release` instead.
   *
   * After an error inside of the transaction, PostgreSQL answers `PREPARE TRANSACTION` and `COMMIT`
   * with success, but says `ROLLBACK`.
   */
  async end(
    sql: string,
    expected: 'PREPARE' | 'COMMIT' | 'ROLLBACK',
    then: 'release' | 'keep' = 'release',
  ): Promise<string> {
    if (this.#isEnded) throw this.over()
    this.#isOpen = false
    this.#isEnded = true
    const answer = await this.#orDiscard(sql)
    // Several statements have a result each.
    const results: readonly (typeof answer)[] = Array.isArray(answer) ? answer : [answer]
    const hasSucceeded = results.at(-1)?.command === expected
    if (then === 'release' || !hasSucceeded) this.release()
    if (!hasSucceeded) {
      const text = 'a statement of this transaction failed before, so the database rolled it back'
      throw new TxError('rolled-back', text)
    }
    return (results[0]?.rows[0] as { readonly xid?: string | null } | undefined)?.xid ?? ''
  }

  /** Runs one more statement on a connection that was kept, and gives the connection back. */
  async releaseAfter(sql: string): Promise<void> {
    await this.#orDiscard(sql)
    this.release()
  }

  /** Gives the connection back. A broken one is closed. */
  release(isBroken = false): void {
    this.#returnPermit?.()
    this.#pooled.release(isBroken)
  }

  /** After an error nobody knows the state of the connection, so it must serve nobody else. */
  async #orDiscard(sql: string): ReturnType<PostgresConnection['query']> {
    try {
      return await this.connection.query(sql)
    } catch (error) {
      this.release(true)
      throw error
    }
  }

  /** What a caller hears who comes too late. */
  over(): TxError {
    return new TxError('transaction-over', `${this.#id} has ended already`)
  }
}
