/**
 * A procedure or dynamic SQL can end a local transaction of MariaDB, and the SQL does not show it. The
 * server's status says whether a transaction is open. A savepoint says whether it is still the same one.
 */
import { type SqlConnection, sqlFailureOf } from '@lockstep/drivers'
import { TxError } from '../../core/tx-error.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import { maskSql } from '../masked-sql.ts'
import { refuseEnding } from '../ending-statements.ts'

/** The flag `SERVER_STATUS_IN_TRANS` of MySQL's protocol. */
const inTransaction = 1
/** `ER_SP_DOES_NOT_EXIST`, which the server also gives for a savepoint. */
const noSuchSavepoint = 1305
const savepoint = 'lockstep_begun'

/** The words of a statement that runs others, or of a compound statement that may end the transaction. */
const runsOthers = /\b(?:call|execute|begin|commit|transaction|rollback(?!(?:\s+\w+)?\s+to\b))\b/i
/** DDL within another statement. It commits even if it fails, and then no status shows that. */
const hasDdl = /\b(?:create|drop|alter|rename|truncate(?!\s*\())\b/i
/** Ours must be the oldest savepoint, or a rollback to one of the application would remove it. */
const setsSavepoint = /\bsavepoint\b/i

/** Detects that a local transaction has ended early. Plain statements cost no extra round trip. */
export class EarlyEndCheck {
  readonly #connection: SqlConnection
  #hasSavepoint = false
  #mayHaveEnded = false

  constructor(connection: SqlConnection) {
    this.#connection = connection
  }

  /** @throws {TxError} `invalid-option` if the statement itself would end the transaction. */
  async beforeStatement(sql: string): Promise<void> {
    refuseEnding(sql, 'mysql')
    const masked = maskSql(sql, 'mysql')
    const mayEnd = runsOthers.test(masked) || hasDdl.test(masked)
    if (!this.#hasSavepoint && (mayEnd || setsSavepoint.test(masked))) {
      await this.#connection.query(`savepoint ${savepoint}`)
      this.#hasSavepoint = true
    }
    this.#mayHaveEnded ||= mayEnd
  }

  /**
   * Inspects a result of `mysql2`.
   *
   * @throws {TxError} `outcome-unknown`.
   */
  afterStatement(result: unknown): void {
    const last: unknown = Array.isArray(result) ? result.at(-1) : result
    const header = Object(last) as { readonly serverStatus?: number }
    // A row could have a column of that name.
    if (header.constructor?.name !== 'ResultSetHeader') return
    if (((header.serverStatus ?? inTransaction) & inTransaction) === 0) throw endedEarlyError()
  }

  /** @throws {TxError} `outcome-unknown`. */
  async beforeCommit(): Promise<void> {
    if (await this.#hasEnded()) throw endedEarlyError()
  }

  /** The error to report for work that has failed. Call this before the rollback. */
  async explain(failure: unknown): Promise<unknown> {
    // After a deadlock the server has rolled back by itself, and the caller may retry the work.
    if (sqlFailureOf(failure) === 'conflict') return failure
    return (await this.#hasEnded().catch(() => false)) ? endedEarlyError(failure) : failure
  }

  async #hasEnded(): Promise<boolean> {
    if (!this.#mayHaveEnded) return false
    this.#mayHaveEnded = false
    try {
      await withQueryTimeout(this.#connection.query(`release savepoint ${savepoint}`))
      return false
    } catch (error) {
      if ((error as { readonly errno?: unknown }).errno === noSuchSavepoint) return true
      throw error
    }
  }
}

function endedEarlyError(cause?: unknown): TxError {
  const text =
    'a statement, such as the call of a procedure, has ended the local transaction of this session. Its changes so far may have committed'
  return new TxError('outcome-unknown', text, cause === undefined ? {} : { cause })
}
