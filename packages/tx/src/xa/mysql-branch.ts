import type { SqlConnection } from '@lockstep/drivers'
import type { Branch } from '../core/resource.ts'
import { withQueryTimeout } from '../local/query-timeout.ts'
import { StatementGuard } from '../local/statement-guard.ts'
import { transactionOver } from '../core/tx-error.ts'
import type { GlobalLockCheck } from '../local/mysql/global-locks.ts'
import {
  guardedSession,
  type MysqlConnection,
  type MysqlSession,
} from '../local/mysql/mysql-session.ts'
import { ownerLock } from './mysql-orphans.ts'

/** The parts of the resource that a branch uses. */
interface BranchContext {
  /** Whether the server refuses the branch's writes. */
  readonly isReadOnly: boolean
  readonly locks: GlobalLockCheck
  /** The connection belongs to the prepared branch from now on. */
  prepared(): void
  /** Rolls back a branch that may be prepared. */
  rollback(): Promise<unknown>
  /** Closes the connection, and stops its statement. */
  interrupt(): Promise<void>
}

/** The name of a branch in an `XA` statement: the transaction, and then the resource. */
export function xidOf(id: string): string {
  const at = id.lastIndexOf('/')
  return [id.slice(0, at), id.slice(at + 1)]
    .map((part) => `'${part.replaceAll("'", "''")}'`)
    .join(',')
}

/** The branch of a transaction in one MariaDB or MySQL database. */
export class MysqlBranch<Connection extends MysqlConnection>
  implements Branch<MysqlSession<Connection>>
{
  readonly session: MysqlSession<Connection>
  readonly #connection: SqlConnection<Connection>
  readonly #id: string
  readonly #context: BranchContext
  readonly #guard: StatementGuard
  #isEnded = false
  #preparing: Promise<unknown> | undefined

  constructor(connection: SqlConnection<Connection>, id: string, context: BranchContext) {
    this.#connection = connection
    this.#id = id
    this.#context = context
    this.#guard = new StatementGuard(id)
    this.session = guardedSession(connection.client, this.#guard, context.locks)
  }

  /** Even a `select` can write, by a function. So only a branch that cannot write votes 'read only'. */
  async changes(): Promise<string | undefined> {
    this.#guard.closeForCommit()
    await this.#context.locks.beforeCommit()
    // A rollback during that wait has released the connection.
    if (this.#isEnded) throw transactionOver(this.#id)
    await this.#connection.query(`xa end ${xidOf(this.#id)}`)
    return this.#context.isReadOnly ? undefined : ''
  }

  async prepare(): Promise<void> {
    this.#end()
    this.#preparing = this.#connection
      .query(`do get_lock(${ownerLock}, 0)`, [this.#id])
      .then(() => this.#connection.query(`xa prepare ${xidOf(this.#id)}`))
    try {
      await this.#preparing
      this.#context.prepared()
    } catch (error) {
      this.#connection.release(true)
      throw error
    }
  }

  async commit(): Promise<void> {
    this.#end()
    try {
      await withQueryTimeout(this.#connection.query(`xa commit ${xidOf(this.#id)} one phase`))
      this.#connection.release()
    } catch (error) {
      this.#connection.release(true)
      throw error
    }
  }

  async rollback(): Promise<void> {
    this.#guard.close()
    if (this.#preparing !== undefined) {
      await this.#preparing.catch(() => undefined)
      await this.#context.rollback().catch(() => undefined)
      return
    }
    if (this.#isEnded) return
    this.#isEnded = true
    // A statement may wait for a lock. The server rolls back what a closed connection left.
    if (this.#guard.isBusy) return await this.#context.interrupt()
    const xid = xidOf(this.#id)
    // The work may have ended already, by `changes` or by an error such as a deadlock.
    await this.#connection.query(`xa end ${xid}`).catch(() => undefined)
    try {
      await this.#connection.query(`xa rollback ${xid}`)
      this.#connection.release()
    } catch {
      this.#connection.release(true)
    }
  }

  #end(): void {
    if (this.#isEnded) throw transactionOver(this.#id)
    this.#isEnded = true
  }
}
