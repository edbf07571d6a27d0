import { postgresLiteral } from '@lockstep/drivers'
import { codeOf, withQueryForms } from '@lockstep/drivers/internal'
import { Semaphore } from '@lockstep/process/async'
import { selectEvidence, selectWriterEvidence } from '../../local/postgres/evidence.ts'
import type { LocalTransaction } from '../../local/postgres/local-transaction.ts'
import type { PostgresConnection, PostgresSession } from '../../local/postgres/postgres-client.ts'
import { findStatement, namesIn, type StatementKind } from '../../local/postgres/statement-kind.ts'
import { WriteDetector } from '../../local/postgres/write-detector.ts'
import type { Branch } from '../../core/resource.ts'
import { TxError } from '../../core/tx-error.ts'
import { type AtOptions, isRowLocked, whenUnlocked } from '../../local/lock-wait.ts'
import { notifies, notifiersIn } from '../../local/postgres/notifications.ts'
import { Attempts } from '../../local/undecided/attempts.ts'
import { outboxRefusal } from '../outbox-refusal.ts'
import { explainOwnLock } from '../own-lock.ts'
import { bytesMax, rowsMax } from '../row-change.ts'
import { LastvalGuard } from './lastval-guard.ts'
import { withGlobalLockCheck, checkForm, textOfStatement } from './global-lock-check.ts'
import { sqlStates } from './schema.ts'

/** The name of the savepoint before the latest statement. */
export const savepoint = 'lockstep_statement'

/** This branch prepares by a plain COMMIT, which a setting can keep from waiting for the disk. */
const isFlushed = "current_setting('synchronous_commit') <> 'off'"

/** An AT branch in PostgreSQL: a local transaction that can be undone after its commit. */
export class PostgresAtBranch<Connection extends PostgresConnection>
  implements Branch<PostgresSession<Connection>>
{
  readonly session: PostgresSession<Connection>
  readonly #local: LocalTransaction<Connection>
  readonly #writes = new WriteDetector()
  readonly #id: string
  readonly #lockWait: AtOptions
  /** Undoes what may have committed. */
  readonly #undo: () => Promise<unknown>
  /** Serializes the application's statements, and orders the vote after them. */
  readonly #mutex = new Semaphore()
  /** Our savepoint is `fresh` until a statement follows it, then `used`, or `covered` by one of the application. */
  #savepoint: 'fresh' | 'used' | 'covered' = 'fresh'
  readonly #lastval = new LastvalGuard()
  /** The final statement. Once it is sent, something may be committed. */
  #ending: Promise<unknown> | undefined

  constructor(
    local: LocalTransaction<Connection>,
    id: string,
    lockWait: AtOptions,
    undo: () => Promise<unknown>,
  ) {
    this.#local = local
    this.#id = id
    this.#lockWait = lockWait
    this.#undo = undo
    const query = withQueryForms((...statement) =>
      this.#mutex.run(() => this.#run(statement)).then(this.#writes.observe),
    )
    this.session = { query: query as Connection['query'] }
  }

  async changes(): Promise<string | undefined> {
    await this.#endWork()
    this.#local.throwIfEnded()
    const response = this.#local.own.query(selectEvidence(this.#prepareCall, isFlushed))
    this.#ending = response
    const { rows } = await response
    return rows[0]?.['xid'] ?? undefined
  }

  /** Commits locally. With the undo records, that is a prepare and not the final outcome. */
  async prepare(): Promise<void> {
    await this.#commitAfter('')
  }

  quickVote(): (() => Promise<string>) | undefined {
    if (!this.#writes.hasWritten) return undefined
    return async () => {
      await this.#endWork()
      // The application may have rolled back to a savepoint, and then the branch has no undo record.
      const xid = `coalesce(${this.#prepareCall}, pg_current_xact_id()::text)`
      return await this.#commitAfter(`${selectWriterEvidence(xid, isFlushed)}; `)
    }
  }

  #endWork(): Promise<void> {
    this.#local.close()
    return this.#mutex.acquire().then((unlock) => unlock())
  }

  get #prepareCall(): string {
    return `lockstep.promise(${postgresLiteral(this.#id)}, ${rowsMax}, ${bytesMax})`
  }

  #commitAfter(sql: string): Promise<string> {
    const commit = this.#local.end(`${sql}commit`, 'COMMIT')
    this.#ending = commit
    return commit
  }

  async commit(): Promise<void> {
    try {
      await this.#local.own.query('select lockstep.forget($1)', [this.#id])
    } catch (error) {
      await this.rollback()
      throw error
    }
    await this.prepare()
  }

  async rollback(): Promise<void> {
    await this.#local.rollback()
    if (this.#ending === undefined) return
    // If the response was lost, the changes may have committed.
    await this.#ending.catch(() => undefined)
    await this.#undo().catch(() => undefined)
  }

  async #run(given: readonly unknown[]): Promise<unknown> {
    const statement = checkForm(given)
    const sql = textOfStatement(statement)
    const { connection } = this.#local
    this.#admit(sql)
    if (/^\s*(?:savepoint|release|rollback)\b/i.test(codeOf(sql, 'postgres'))) {
      // A savepoint of the application must outlive ours.
      this.#savepoint = 'covered'
      return (connection.query as (...any: readonly unknown[]) => unknown)(...statement)
    }
    const notifiers = await notifiersIn(this.#local)
    this.#local.throwIfEnded()
    if (notifiers.length > 0) this.#refuseNotification(sql, notifiers)
    const run = await withGlobalLockCheck(this.#local, statement)
    if (this.#savepoint !== 'fresh') {
      const release = this.#savepoint === 'used' ? `release savepoint ${savepoint}; ` : ''
      await connection.query(`${release}savepoint ${savepoint}`)
    }
    const isFirst = this.#savepoint === 'fresh'
    this.#savepoint = 'used'
    const send = async (sent: typeof statement): Promise<unknown> => {
      const checked = sent === statement ? run : await withGlobalLockCheck(this.#local, sent)
      this.#local.throwIfEnded()
      return await checked()
    }
    const attempts = new Attempts()
    return await this.#whenUnlocked(() => this.#local.checked(statement, send, attempts), isFirst)
  }

  /**
   * The first statement waits outside of any transaction. Behind a pooler, it then leaves its server
   * connection to the transaction that it waits for.
   */
  #whenUnlocked(run: () => Promise<unknown>, isFirst: boolean): Promise<unknown> {
    const local = this.#local
    let isOutside = false
    return whenUnlocked(
      {
        run: async () => {
          // Once the transaction has ended, its connection may serve another caller.
          if (isOutside && !local.isEnded) await local.beginAgain()
          if (!local.isOpen) throw local.endedError()
          return await run()
        },
        isLocked: (error) =>
          isRowLocked(error) || (error as { readonly code?: unknown }).code === sqlStates.locked,
        undo: async () => {
          if (!local.isOpen) return
          isOutside = isFirst
          await local.connection.query(isFirst ? 'rollback' : `rollback to savepoint ${savepoint}`)
        },
      },
      this.#lockWait,
    ).catch((error: unknown) => {
      throw explainOwnLock(error, this.#id)
    })
  }

  #refuseNotification(sql: string, notifiers: readonly string[]): void {
    if (!notifies(sql, notifiers)) return
    const text =
      'a notification cannot be undone, also that of a function or view. Send it after the commit'
    throw new TxError('cannot-undo', text)
  }

  /** Refuses DDL before it runs. The prepare function (`lockstep.promise`) finds DDL that ran inside a function. */
  #admit(sql: string): void {
    const refusal = this.#local.refusalOf(sql)
    if (refusal !== undefined) throw refusal
    if (sql.startsWith('insert into lockstep_outbox ')) throw outboxRefusal()
    this.#refuseNotification(sql, [])
    this.#lastval.admit(sql, () => namesIn(sql))
    const word = findStatement(sql, definition)
    if (word === undefined) return
    const text = `${word.toUpperCase()} cannot be undone. Change the schema outside of the transaction`
    throw new TxError('cannot-undo', text)
  }
}

/** The statements that change the schema or privileges. Temporary tables end by themselves. */
const definition: StatementKind = {
  word: /\b(?:create|alter|drop|grant|revoke|comment|import|reassign|security)\b/i,
  unless: /^create\s+temp(?:orary)?\s/i,
}
