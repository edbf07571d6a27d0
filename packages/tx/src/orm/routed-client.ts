import type { SqlDriver } from '@lockstep/drivers'
import { sqlOf } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'
import type { BranchConnection, Method } from './branch-connection.ts'
import { controlIn } from './control.ts'
import type { BranchResolver } from './branch-resolver.ts'

type Client = Record<Method, (...statement: readonly unknown[]) => Promise<unknown>>

/** A statement that only sets the session's schema, role or time zone. */
const sessionSetting =
  /^\s*(?:set\s+(?:session\s+)?(?:search_path|schema|role|authorization|time[ _]?zone)\b|use\s)[^;]*;?\s*$/i

function sessionSettingError(): TxError {
  const text =
    "this setting would reach only one of the pool's connections. Make it on the real pool's event for new connections"
  return new TxError('invalid-option', text)
}

/**
 * A client for an ORM that pools its clients itself, as Sequelize does. One client serves many callers in
 * turn, so each statement looks for its transaction. From BEGIN to its end, they are all routed like the
 * BEGIN.
 */
export class RoutedClient {
  readonly #driver: SqlDriver
  readonly #resolver: BranchResolver
  #branchConnection: BranchConnection | undefined
  /** The connection of a local transaction. */
  #local: ReturnType<SqlDriver['connect']> | undefined
  /** Whether that connection has only had a `SET TRANSACTION`, whose `BEGIN` might never come. */
  #awaitsBegin = false

  constructor(driver: SqlDriver, resolver: BranchResolver) {
    this.#driver = driver
    this.#resolver = resolver
  }

  run(method: Method, statement: readonly unknown[]): Promise<unknown> {
    if (this.#awaitsBegin && this.#resolver.currentConnection() !== undefined) void this.end()
    const isInOwnTransaction =
      this.#local !== undefined || this.#branchConnection?.hasBegun === true
    if (!isInOwnTransaction && sessionSetting.test(sqlOf(statement)))
      return Promise.reject(sessionSettingError())
    if (this.#branchConnection?.hasBegun !== true)
      this.#branchConnection =
        this.#local === undefined ? this.#resolver.currentConnection() : undefined
    return this.#branchConnection?.run(method, statement) ?? this.#runOutside(method, statement)
  }

  /** Closes the connection of an open local transaction, which rolls it back. */
  async end(): Promise<void> {
    const local = this.#local
    this.#local = undefined
    this.#awaitsBegin = false
    this.#branchConnection = undefined
    await local?.then(
      (connection) => connection.release(true),
      () => undefined,
    )
  }

  async #runOutside(method: Method, statement: readonly unknown[]): Promise<unknown> {
    const control = controlIn(sqlOf(statement), this.#driver.dialect)
    if (control === 'set-default-mode') throw sessionSettingError()
    const hadOnlyMode = this.#awaitsBegin
    this.#awaitsBegin = control === 'set-mode' && (this.#local === undefined || hadOnlyMode)
    const ends = control === 'commit' || control === 'rollback'
    // In MySQL the isolation level comes before the BEGIN, on the same connection.
    const begins = control === 'begin' || control === 'begin-with-mode' || control === 'set-mode'
    const pooled = this.#local ?? this.#driver.connect()
    const stays = !ends && (begins || (this.#local !== undefined && !hadOnlyMode))
    this.#local = stays ? pooled : undefined
    const connection = await pooled
    try {
      return await (connection.client as Client)[method](...statement)
    } finally {
      if (!stays) connection.release()
    }
  }
}
