import type { CurrentTransaction } from '../core/current.ts'
import { TxError } from '../core/tx-error.ts'
import { textIn } from '../sql/query-forms.ts'
import { type Control, controlIn } from './control.ts'

/** How a statement is sent: by the `query` or the `execute` of a client. */
export type Method = 'query' | 'execute'

type Session = Partial<Record<Method, (...statement: readonly unknown[]) => Promise<unknown>>>

/**
 * What an ORM takes for a connection of its own, in a global transaction. All borrowers share one branch.
 *
 * So BEGIN and COMMIT do nothing, and ROLLBACK dooms the global transaction, as in Spring. Savepoints could not
 * keep borrowers apart:
 *
 * 1. Two transactions of an ORM run in one `Promise.all`, and each sets a savepoint.
 * 2. The second one inserts a row, and commits.
 * 3. The first one goes back to its savepoint. That erases the row, and nobody hears of it.
 */
export class Borrower {
  readonly #transaction: CurrentTransaction
  readonly #resource: string
  /** What the client returns for a statement without rows. */
  readonly #nothing: () => unknown
  readonly #onJoined: (transaction: CurrentTransaction) => void
  /** Set while a transaction of the ORM is open. */
  #withdrawVeto: (() => void) | undefined

  constructor(
    transaction: CurrentTransaction,
    resource: string,
    nothing: () => unknown,
    onJoined: (transaction: CurrentTransaction) => void,
  ) {
    this.#transaction = transaction
    this.#resource = resource
    this.#nothing = nothing
    this.#onJoined = onJoined
  }

  get hasBegun(): boolean {
    return this.#withdrawVeto !== undefined
  }

  /** After the end of the transaction, this rejects. It never falls back to a connection of the pool. */
  async run(method: Method, statement: readonly unknown[]): Promise<unknown> {
    const control = controlIn(textIn(statement))
    if (control !== undefined) {
      this.#control(control)
      return this.#nothing()
    }
    const session = (await this.#transaction.on(this.#resource as never)) as Session
    this.#onJoined(this.#transaction)
    const send = session[method]
    if (send !== undefined) return await send.call(session, ...statement)
    const text = `'${this.#resource}' takes no statements in this mode. In an action of TCC or a saga, use inSession()`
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
    if (!transaction.isOpen)
      throw new TxError('transaction-over', `${transaction.id} has ended already`)
    if (control === 'begin-with-mode' || control === 'set-mode' || control === 'set-default-mode') {
      const text =
        'a transaction of the ORM shares the branch of the global one, so it cannot choose an isolation level or READ ONLY'
      throw new TxError('invalid-option', text)
    }
    if (control === 'begin')
      this.#withdrawVeto ??= transaction.veto('the work ended before a transaction of the ORM')
  }
}
