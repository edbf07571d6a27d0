import { TxError } from '../tx-error.ts'
import type { PostgresConnection, PostgresPool } from './postgres-pool.ts'

/** Says how a local transaction begins. */
export interface LocalOptions {
  /** The name of the part, for errors. */
  readonly id: string
  /**
   * The server ends the transaction by itself if the program stops for so long in the middle, and does not
   * wait longer for a lock.
   */
  readonly timeoutMs: number
  /** Statements that follow `begin` at once. */
  readonly settings?: readonly string[]
}

/** The next statement of a broken connection fails, and that is where the coordinator hears of it. */
const heard = (): void => undefined

/** One transaction of a PostgreSQL database, on a connection of its own. */
export class LocalTransaction<Connection extends PostgresConnection = PostgresConnection> {
  readonly connection: Connection
  readonly #id: string
  /** Whether the program may still use the transaction. */
  #isOpen = true
  /** Whether the last statement was sent. After it the connection may serve somebody else. */
  #isEnded = false

  static async begin<Connection extends PostgresConnection>(
    pool: PostgresPool<Connection>,
    { id, timeoutMs, settings = [] }: LocalOptions,
  ): Promise<LocalTransaction<Connection>> {
    const limit = Math.max(1, Math.ceil(timeoutMs))
    const statements = [
      'begin',
      `set local statement_timeout = ${limit}`,
      `set local idle_in_transaction_session_timeout = ${limit}`,
      ...settings,
    ]
    const connection = await pool.connect()
    try {
      await connection.query(statements.join('; '))
    } catch (error) {
      connection.release(true)
      throw error
    }
    return new LocalTransaction(connection, id)
  }

  private constructor(connection: Connection, id: string) {
    this.connection = connection
    this.#id = id
    connection.on('error', heard)
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  get isEnded(): boolean {
    return this.#isEnded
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
   * Runs the last statements, and gives the connection back. Returns the `xid` that the first one selects,
   * or an empty text.
   *
   * After an error inside of the transaction, PostgreSQL answers `PREPARE TRANSACTION` and `COMMIT`
   * with success, but says `ROLLBACK`.
   */
  async end(sql: string, expected: 'PREPARE' | 'COMMIT' | 'ROLLBACK'): Promise<string> {
    if (this.#isEnded) throw this.over()
    this.#isOpen = false
    this.#isEnded = true
    let isClean = false
    try {
      // Several statements have a result each.
      const answer = await this.connection.query(sql)
      const results: readonly (typeof answer)[] = Array.isArray(answer) ? answer : [answer]
      isClean = true
      if (results.at(-1)?.command !== expected) {
        const text = 'a statement of this transaction failed before, so the database rolled it back'
        throw new TxError('rolled-back', text)
      }
      return (results[0]?.rows[0] as { readonly xid?: string | null } | undefined)?.xid ?? ''
    } finally {
      this.connection.removeListener('error', heard)
      this.connection.release(!isClean)
    }
  }

  /** What a caller hears who comes too late. */
  over(): TxError {
    return new TxError('transaction-over', `${this.#id} has ended already`)
  }
}

/** A text in a statement. */
export function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}
