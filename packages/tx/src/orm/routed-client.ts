import type { SqlDriver } from '@lockstep/drivers'
import { TxError } from '../core/tx-error.ts'
import { textIn } from '../sql/query-forms.ts'
import type { Borrower, Method } from './borrower.ts'
import { controlIn } from './control.ts'
import type { Follower } from './following.ts'

type Client = Record<Method, (...statement: readonly unknown[]) => Promise<unknown>>

/** A statement that only says for all later ones which tables, rights or time zone they have. */
const sessionSetting =
  /^\s*(?:set\s+(?:session\s+)?(?:search_path|schema|role|authorization|time[ _]?zone)\b|use\s)[^;]*;?\s*$/i

function refusalOfSetting(): TxError {
  const text =
    "this setting would reach only one of the pool's connections. Make it on the real pool's event for new connections"
  return new TxError('invalid-option', text)
}

/**
 * A client for an ORM that pools its clients itself, as Sequelize does. One client serves many callers in turn,
 * so each statement looks for its transaction. From BEGIN to its end, they all go the way that the BEGIN went.
 */
export class RoutedClient {
  readonly #driver: SqlDriver
  readonly #follower: Follower
  #borrower: Borrower | undefined
  /** The connection of a local transaction. */
  #local: ReturnType<SqlDriver['connect']> | undefined
  /** Whether that connection has only had a `SET TRANSACTION`, which no `BEGIN` may ever follow. */
  #awaitsBegin = false

  constructor(driver: SqlDriver, follower: Follower) {
    this.#driver = driver
    this.#follower = follower
  }

  run(method: Method, statement: readonly unknown[]): Promise<unknown> {
    if (this.#awaitsBegin && this.#follower.borrow() !== undefined) void this.end()
    const isInOwnTransaction = this.#local !== undefined || this.#borrower?.hasBegun === true
    if (!isInOwnTransaction && sessionSetting.test(textIn(statement)))
      return Promise.reject(refusalOfSetting())
    if (this.#borrower?.hasBegun !== true)
      this.#borrower = this.#local === undefined ? this.#follower.borrow() : undefined
    return this.#borrower?.run(method, statement) ?? this.#runOutside(method, statement)
  }

  /** Closes the connection of an open local transaction, which rolls it back. */
  async end(): Promise<void> {
    const local = this.#local
    this.#local = undefined
    this.#awaitsBegin = false
    this.#borrower = undefined
    await local?.then(
      (connection) => connection.release(true),
      () => undefined,
    )
  }

  async #runOutside(method: Method, statement: readonly unknown[]): Promise<unknown> {
    const control = controlIn(textIn(statement))
    if (control === 'set-default-mode') throw refusalOfSetting()
    const hadOnlyMode = this.#awaitsBegin
    this.#awaitsBegin = control === 'set-mode' && (this.#local === undefined || hadOnlyMode)
    const ends = control === 'commit' || control === 'rollback'
    // In MySQL the isolation level comes before the BEGIN, on the same connection.
    const begins = control === 'begin' || control === 'begin-with-mode' || control === 'set-mode'
    const lent = this.#local ?? this.#driver.connect()
    const stays = !ends && (begins || (this.#local !== undefined && !hadOnlyMode))
    this.#local = stays ? lent : undefined
    const connection = await lent
    try {
      return await (connection.client as Client)[method](...statement)
    } finally {
      if (!stays) connection.release()
    }
  }
}
