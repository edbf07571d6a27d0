import type { SqlDialect } from '@lockstep/drivers'
import { sqlOf } from '@lockstep/drivers/internal'
import type { CurrentTransaction } from '../core/current.ts'
import { transactionOver, TxError } from '../core/tx-error.ts'
import { type Control, controlIn } from './control.ts'

/** The client method that sends a statement. */
export type Method = 'query' | 'execute'

type Session = Partial<Record<Method, (...statement: readonly unknown[]) => Promise<unknown>>>

/**
 * A virtual connection that an ORM gets inside a global transaction. All of them share one branch.
 *
 * So BEGIN and COMMIT do nothing, and ROLLBACK marks the global transaction rollback-only, as in Spring.
 * Savepoints could not isolate them:
 *
 * 1. Two transactions of an ORM run in one `Promise.all`, and each sets a savepoint.
 * 2. The second one inserts a row, and commits.
 * 3. The first one rolls back to its savepoint. That silently erases the row.
 */
export class BranchConnection {
  readonly #transaction: CurrentTransaction
  readonly #resource: string
  readonly #dialect: SqlDialect
  /** Creates the client's result for a statement without rows. */
  readonly #emptyResult: () => unknown
  readonly #onJoined: (transaction: CurrentTransaction) => void
  /** Set while a transaction of the ORM is open. */
  #withdrawVeto: (() => void) | undefined

  constructor(
    transaction: CurrentTransaction,
    resource: string,
    dialect: SqlDialect,
    emptyResult: () => unknown,
    onJoined: (transaction: CurrentTransaction) => void,
  ) {
    this.#transaction = transaction
    this.#resource = resource
    this.#dialect = dialect
    this.#emptyResult = emptyResult
    this.#onJoined = onJoined
  }

  get hasBegun(): boolean {
    return this.#withdrawVeto !== undefined
  }

  /** After the end of the transaction, this rejects. It never falls back to a connection of the pool. */
  async run(method: Method, statement: readonly unknown[]): Promise<unknown> {
    const control = controlIn(sqlOf(statement), this.#dialect)
    if (control !== undefined) {
      this.#control(control)
      return this.#emptyResult()
    }
    const session = (await this.#transaction.on(this.#resource as never)) as Session
    this.#onJoined(this.#transaction)
    const send = session[method]
    if (send !== undefined) return await send.call(session, ...statement)
    const text = `'${this.#resource}' takes no statements in this mode. In an action of TCC or a saga, use inSession(). With the starter, mark the method as a twoPhaseAction`
    throw new TxError('invalid-option', text)
  }

  #control(control: Control): void {
    const transaction = this.#transaction
    if (control === 'rollback' || control === 'commit') {
      this.#withdrawVeto?.()
      this.#withdrawVeto = undefined
    }
    if (control === 'rollback' || control === 'rollback-to')
      return void transaction.veto('a transaction of the ORM was rolled back')
    if (!transaction.isOpen) throw transactionOver(transaction.id)
    if (control === 'begin-with-mode' || control === 'set-mode' || control === 'set-default-mode') {
      const text =
        'a transaction of the ORM shares the branch of the global one, so it cannot choose an isolation level or READ ONLY'
      throw new TxError('invalid-option', text)
    }
    if (control === 'begin')
      this.#withdrawVeto ??= transaction.veto('the work ended before a transaction of the ORM')
  }
}
