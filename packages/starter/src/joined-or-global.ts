import {
  type TransactionAttributes,
  type TransactionManager,
  Transactions,
} from '@lockstep/framework/transactions'
import type { OnlyConnection } from './only-connection.ts'
import { TransactionScopes } from './transaction-scope.ts'

/** The transactions of a service with a coordinator. Work joins its caller's transaction, or else a new global one. */
export class JoinedOrGlobal extends Transactions<unknown> {
  readonly #scopes: TransactionScopes

  constructor(manager: TransactionManager<unknown>, connection: OnlyConnection) {
    super(manager)
    this.#scopes = new TransactionScopes(this, connection, (...call) => super.run(...call))
  }

  override run<R>(work: () => R | Promise<R>, attributes?: TransactionAttributes): Promise<R> {
    return this.#scopes.run(work, attributes)
  }

  override runIn<R>(transaction: unknown, work: () => R | Promise<R>): Promise<R> {
    return this.#scopes.runIn(transaction, work, (joined) => super.runIn(transaction, joined))
  }
}
