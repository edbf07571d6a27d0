import { type TransactionAttributes, Transactions } from '@lockstep/framework/transactions'
import { TransactionScopes } from './transaction-scope.ts'

/** The transactions of a service with a coordinator. Work joins its caller's transaction, or else a new global one. */
export class JoinedOrGlobal extends Transactions<unknown> {
  readonly #scopes = new TransactionScopes(this, (...call) => super.run(...call))

  override run<R>(work: () => R | Promise<R>, attributes?: TransactionAttributes): Promise<R> {
    return this.#scopes.run(work, attributes)
  }

  override runIn<R>(transaction: unknown, work: () => R | Promise<R>): Promise<R> {
    return super.runIn(transaction, () => this.#scopes.enter(work, {}))
  }
}
