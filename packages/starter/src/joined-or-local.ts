import { type TransactionAttributes, Transactions } from '@lockstep/framework/transactions'
import type { Resources } from '@lockstep/tx'
import { JoiningTransactionManager } from '@lockstep/tx/transaction-manager'
import { ambient, asGlobal, currentAction } from './current-transaction.ts'
import type { OnlyConnection } from './only-connection.ts'
import { TransactionScopes } from './transaction-scope.ts'

/** Says that the work needs a transaction of its own, once the rules for a caller's request have allowed that. */
const needsLocal = new Error('the work needs a local transaction')

class JoiningManager extends JoiningTransactionManager<Resources> {
  readonly hasIsolation = true

  override begin(): Promise<never> {
    return Promise.reject(needsLocal)
  }
}

/** The transactions of a service without a coordinator. Work joins its caller's transaction, or else a local one. */
export class JoinedOrLocal extends Transactions<unknown> {
  readonly #scopes: TransactionScopes
  readonly #local: Transactions<unknown>

  constructor(local: Transactions<unknown>, connection: OnlyConnection) {
    super(new JoiningManager())
    this.#scopes = new TransactionScopes(this, connection, (...call) => this.#propagate(...call))
    this.#local = local
  }

  override current(): unknown {
    return this.#isLocal ? this.#local.current() : super.current()
  }

  override afterCommit(hook: () => unknown): void {
    if (this.#isLocal) this.#local.afterCommit(hook)
    else super.afterCommit(hook)
  }

  override afterCompletion(hook: () => unknown): void {
    if (this.#isLocal) this.#local.afterCompletion(hook)
    else super.afterCompletion(hook)
  }

  override run<R>(work: () => R | Promise<R>, attributes?: TransactionAttributes): Promise<R> {
    return this.#scopes.run(work, attributes)
  }

  override runIn<R>(transaction: unknown, work: () => R | Promise<R>): Promise<R> {
    return this.#scopes.runIn(transaction, work, (joined) => super.runIn(transaction, joined))
  }

  async #propagate<R>(work: () => Promise<R>, attributes: TransactionAttributes): Promise<R> {
    const { propagation } = attributes
    if (propagation === 'requires-new' || propagation === 'not-supported' || this.#isLocal)
      return await this.#local.run(work, attributes)
    return await super
      .run(work, attributes)
      .catch((error: unknown) =>
        error === needsLocal ? this.#local.run(work, attributes) : Promise.reject(error),
      )
  }

  get #isLocal(): boolean {
    const isJoined = asGlobal(ambient()) !== undefined || currentAction() !== undefined
    return !isJoined && this.#local.current() !== undefined
  }
}
