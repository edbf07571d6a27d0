import { postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { afterPin, inQueryForm, sqlOf, withQueryForms } from '@lockstep/drivers/internal'
import { type Milliseconds, orAborted, type Signal } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import { transactionOver, TxError } from '../../core/tx-error.ts'
import { withQueryTimeout, queryTimeoutMs } from '../query-timeout.ts'
import { type BranchWait, connectionTo, type TransactionConnection } from '../connection.ts'
import { interrupt } from '../interrupt.ts'
import type { AtOptions } from '../lock-wait.ts'
import type { Reader } from '../undecided/reader.ts'
import { mayWriteOrLock } from '../undecided/undecided-check.ts'
import { begin } from './begin.ts'
import { type CheckedRun, postgresCheck } from './postgres-check.ts'
import type { OwnStatements, PostgresConnection } from './postgres-client.ts'
import { findStatement, type StatementKind } from './statement-kind.ts'

/** Options for beginning a local transaction. */
export interface LocalOptions {
  /** The name of the branch, for errors. */
  readonly id: string
  /** The server-side timeout for a statement, and for idling within the transaction. */
  readonly timeoutMs: number
  /** Set if the transaction is part of a global one. */
  readonly branch?: BranchWait | undefined
  /** Set for an AT branch. */
  readonly at?: AtOptions
  readonly globalLockCheck?: Reader['globalLockCheck']
  /** By default that of the database. */
  readonly isolation?: 'read committed'
  /** Statements that follow `begin` immediately. */
  readonly settings?: readonly string[]
}

/** Holds the `id` in each of these transactions, so that the triggers of AT can tell them from other clients. */
export const ownerSetting = 'lockstep.owner'

/** A rollback that takes longer is queued behind a statement that is still running. */
const rollbackMs: Milliseconds = 500
/** The highest timeout that the server accepts. */
const timeoutMsMax: Milliseconds = 2 ** 31 - 1

/** The statements that end a transaction. */
export const ending: StatementKind = {
  word: /\b(?:commit|end|abort|prepare|rollback)\b/i,
  unless: /^(?:rollback(?:\s+\w+)?\s+to\b|prepare\s+(?!\s|transaction\b))/i,
}

/** The error of a transaction that cannot commit, because the application continued after a failed statement. */
export function abortedTransactionError(cause?: unknown): TxError {
  const text = 'a statement of this transaction failed before, so the database rolled it back'
  return new TxError('rolled-back', text, cause === undefined ? {} : { cause })
}

/** One transaction of a PostgreSQL database, on a connection of its own. */
export class LocalTransaction<Connection extends PostgresConnection = PostgresConnection> {
  /** Runs statements in the transaction as the client does, and checks nothing. */
  readonly connection: Pick<Connection, 'query'>
  readonly own: OwnStatements
  /** Runs a statement so that it trusts no undecided change of AT. One call at a time. */
  readonly checked: CheckedRun
  readonly driver: SqlDriver
  /** The rows of the last of the `settings`, once the transaction has begun. */
  readonly openingRows: () => readonly unknown[]
  readonly #opening: readonly string[]
  /** The timeout of a final statement. */
  readonly #endMs: Milliseconds
  readonly #pooled: TransactionConnection<Connection>
  readonly #id: string
  /** Whether the application may still use the transaction. */
  #isOpen = true
  /** Whether the last statement was sent. After it the connection may serve another caller. */
  #isEnded = false
  #isPinned = false
  /** Whether the statements that are still in the queue must not be sent. */
  #isAbandoned = false
  /** The end of the application's queued statements. A checked one is several, and nothing may come between them. */
  #queue: Promise<void> | undefined

  /** The deadline ends the wait for a connection. */
  static async begin<Connection extends PostgresConnection>(
    driver: SqlDriver<Connection>,
    deadline: Signal,
    options: LocalOptions,
  ): Promise<LocalTransaction<Connection>> {
    const { id, timeoutMs, isolation, settings = [], branch, at } = options
    const { globalLockCheck } = at ?? options
    const { isDurable } = await orAborted(driver.defaults(), deadline)
    const limit = Math.min(Math.max(1, Math.ceil(timeoutMs)), timeoutMsMax)
    const opening = [
      isolation === undefined ? 'begin' : `begin isolation level ${isolation}`,
      `set local statement_timeout = ${limit}`,
      `set local idle_in_transaction_session_timeout = ${limit}`,
      `set local ${ownerSetting} = ${postgresLiteral(branch?.id ?? id)}`,
      // Others act on this commit, so a crash must not lose it.
      ...(isDurable ? [] : ['set local synchronous_commit = on']),
      ...settings,
    ]
    const pooled = await connectionTo(driver, deadline, branch)
    try {
      return new LocalTransaction(driver, pooled, {
        id,
        opening,
        limit,
        reader: { id: branch?.id, at, globalLockCheck },
      })
    } catch (error) {
      pooled.release(true)
      throw error
    }
  }

  private constructor(
    driver: SqlDriver,
    pooled: TransactionConnection<Connection>,
    {
      id,
      opening,
      limit,
      reader,
    }: {
      readonly id: string
      readonly opening: readonly string[]
      readonly limit: Milliseconds
      readonly reader: Reader
    },
  ) {
    const { query, whenBegun, openingRows } = begin(pooled.client, opening)
    this.openingRows = openingRows
    this.connection = { query }
    const send = <Result>(request: () => Promise<Result>): Promise<Result> =>
      whenBegun(() => (this.#isAbandoned ? Promise.reject(this.endedError()) : request()))
    const direct: OwnStatements['query'] = (sql, values) => send(() => pooled.query(sql, values))
    this.own = {
      query: (sql, values) => this.#queue?.then(() => direct(sql, values)) ?? direct(sql, values),
    }
    this.checked = postgresCheck(
      driver,
      { query: direct, execute: (sql, values) => send(() => pooled.execute(sql, values)) },
      reader,
    )
    this.#pooled = pooled
    this.driver = driver
    this.#opening = opening
    this.#endMs = Math.max(queryTimeoutMs, limit)
    this.#id = id
  }

  /** Whether the pool has a connection left for the log while this one waits for the decision. */
  get leavesSpare(): boolean {
    return this.#pooled.leavesSpare
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  get isEnded(): boolean {
    return this.#isEnded
  }

  /** Runs a statement of the application, in any form of `pg`, unless it is forbidden. */
  run(...statement: Parameters<PostgresConnection['query']>): unknown {
    const sql = sqlOf(statement)
    const refusal = this.refusalOf(sql)
    if (refusal !== undefined) return inQueryForm(statement, Promise.reject(refusal))
    if (this.#queue === undefined && !mayWriteOrLock(sql, 'postgres'))
      return this.connection.query(...statement)
    return withQueryForms((...plain) => this.#enqueue(plain as typeof statement))(...statement)
  }

  #enqueue(statement: Parameters<PostgresConnection['query']>): Promise<unknown> {
    const run = (): Promise<unknown> =>
      this.checked(statement, (sent) =>
        this.#isAbandoned ? Promise.reject(this.endedError()) : this.connection.query(...sent),
      )
    const result = this.#queue?.then(run) ?? run()
    const leave = (): void => {
      if (this.#queue === queue) this.#queue = undefined
    }
    const queue: Promise<void> = result.then(leave, leave)
    this.#queue = queue
    return result
  }

  /**
   * The error for a statement that the application may not send.
   *
   * The application must not end the transaction. If it tries, the transaction can only roll back.
   */
  refusalOf(sql: string): TxError | undefined {
    if (!this.#isOpen) return this.endedError()
    if (findStatement(sql, ending) === undefined) return undefined
    this.#isOpen = false
    const text = `the work must not end ${this.#id} by a statement. Return to commit, or throw to roll back`
    return new TxError('invalid-option', text)
  }

  /**
   * Closes the transaction to further application statements.
   *
   * @throws {TxError} `transaction-over` if that has happened already.
   */
  close(): void {
    if (!this.#isOpen) throw this.endedError()
    this.#isOpen = false
  }

  /**
   * Runs the last statements. Returns the `xid` that the first one selects, or an empty string.
   *
   * The connection goes back to its pool. After a success with `'keep'`, it waits for `release` instead.
   * `'pin'` also keeps a pooler's connection to the server: see `afterPin`.
   *
   * After an error inside of the transaction, PostgreSQL answers `PREPARE TRANSACTION` and `COMMIT` with
   * success, but with the tag `ROLLBACK`.
   */
  async end(
    sql: string,
    expected: 'PREPARE' | 'COMMIT' | 'ROLLBACK',
    then: 'release' | 'keep' | 'pin' = 'release',
  ): Promise<string> {
    this.throwIfEnded()
    this.#isOpen = false
    this.#isEnded = true
    if (expected !== 'ROLLBACK' && this.#queue !== undefined)
      await endsWithin(this.#queue, { timeoutMs: this.#endMs }).then((hasEnded) => {
        if (hasEnded) return
        this.release(true)
        throw new TxError('rolled-back', 'the work ended before one of its statements')
      })
    this.#isAbandoned = true
    const result = await this.#orDiscard(then === 'pin' ? `${sql}; begin` : sql)
    this.#isPinned = then === 'pin'
    // Several statements have a result each.
    const results: readonly (typeof result)[] = Array.isArray(result) ? result : [result]
    const hasSucceeded = results.at(then === 'pin' ? -2 : -1)?.command === expected
    if (then === 'release' || !hasSucceeded) this.release(then === 'pin')
    if (!hasSucceeded) throw abortedTransactionError()
    return (results[0]?.rows[0] as { readonly xid?: string | null } | undefined)?.xid ?? ''
  }

  /** Runs one more statement on a connection that was kept, and releases it. */
  async releaseAfter(sql: string): Promise<void> {
    await this.#orDiscard(sql)
    this.#isPinned = false
    this.release()
  }

  /** Begins again after a `rollback` on `connection`. If that fails, no further statement runs. */
  async beginAgain(): Promise<void> {
    await this.connection.query(this.#opening.join('; ')).catch((error: unknown) => {
      this.#isOpen = false
      throw error
    })
  }

  /** Rolls back unless the transaction has ended. A running statement is stopped. Never rejects. */
  async rollback(): Promise<void> {
    if (this.#isEnded) return
    const ended = this.end('rollback', 'ROLLBACK', 'keep').catch(() => undefined)
    if (await endsWithin(ended, { timeoutMs: rollbackMs })) this.release()
    else await interrupt(this.driver, this.#pooled)
  }

  /** Releases the connection. A broken one is closed. */
  release(isBroken = false): void {
    this.#pooled.release(isBroken || this.#isPinned)
  }

  /** After an error the connection's state is unknown, so it is discarded. */
  async #orDiscard(sql: string): ReturnType<PostgresConnection['query']> {
    try {
      const request = this.#isPinned
        ? afterPin(this.#pooled.client, sql)
        : this.connection.query(sql)
      return await withQueryTimeout(request, this.#endMs)
    } catch (error) {
      this.release(true)
      throw error
    }
  }

  /** Call this before each statement: once the transaction has ended, its connection may serve another caller. */
  throwIfEnded(): void {
    if (this.#isEnded) throw this.endedError()
  }

  /** The error for a call after the transaction has ended. */
  endedError(): TxError {
    return transactionOver(this.#id)
  }
}
