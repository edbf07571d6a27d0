import { TxError } from '../core/tx-error.ts'
import type { TransactionConnection } from './connection.ts'

/** One connection for a series of local transactions that share its state, such as user variables. */
export class KeptConnection {
  #idle: TransactionConnection<unknown> | undefined
  #isEnded = false

  /** Lends the connection to one transaction. `connect` takes it from the pool, the first time. */
  async lend<Client>(
    connect: () => Promise<TransactionConnection<Client>>,
  ): Promise<TransactionConnection<Client>> {
    if (this.#isEnded) {
      const text = 'the connection with the variables and named locks of this transaction is closed'
      throw new TxError('rolled-back', text)
    }
    const connection =
      (this.#idle as TransactionConnection<Client> | undefined) ?? (await connect())
    this.#idle = undefined
    const release = (isBroken = false): void => {
      this.#idle = connection
      if (isBroken || this.#isEnded) this.release(true)
    }
    return { ...connection, release }
  }

  /** Gives the connection back to its pool, or closes it. One that is in use is closed afterwards. */
  release(isBroken: boolean): void {
    this.#isEnded = true
    this.#idle?.release(isBroken)
    this.#idle = undefined
  }
}
