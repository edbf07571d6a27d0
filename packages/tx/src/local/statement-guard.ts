import { Semaphore } from '@lockstep/process/async'
import { transactionOver, TxError } from '../core/tx-error.ts'

/**
 * Serializes the statements of one transaction, and refuses all of them after the first failure.
 *
 * After some errors MariaDB and SQLite keep the earlier changes, and would commit them. After other errors
 * they end the transaction, and would commit each further statement alone.
 */
export class StatementGuard {
  readonly #name: string
  readonly #mutex = new Semaphore()
  #isOpen = true
  #running = 0
  #failure: { readonly error: unknown } | undefined

  /** `name` says in errors which transaction has ended. */
  constructor(name = 'the local transaction of this session') {
    this.#name = name
  }

  get isBusy(): boolean {
    return this.#running > 0
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined
  }

  /** Refuses every further statement. */
  close(): void {
    this.#isOpen = false
  }

  /** Closes before a commit. Throws unless every statement has succeeded. */
  closeForCommit(): void {
    this.throwIfOver()
    this.close()
    if (this.isBusy) throw new TxError('rolled-back', 'the work ended before one of its statements')
  }

  throwIfOver(): void {
    if (!this.#isOpen) throw transactionOver(this.#name)
    if (this.#failure !== undefined) throw this.#failure.error
  }

  /** Runs a statement after those before it have succeeded. */
  async run<Value>(statement: () => Promise<Value>): Promise<Value> {
    this.#running++
    const unlock = await this.#mutex.acquire()
    try {
      this.throwIfOver()
      return await statement()
    } catch (error) {
      this.#failure ??= { error }
      throw error
    } finally {
      this.#running--
      unlock()
    }
  }
}
