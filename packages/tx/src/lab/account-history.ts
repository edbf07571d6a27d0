import { transactionOf } from '../core/transaction-id.ts'
import type { LabMode } from './config.ts'
import type { Read, Statement } from './messages.ts'

/**
 * For each account, the transactions whose effect its balance has, in the order in which they took effect.
 * A reader gets this list with the balance, so a checker can tell exactly which writes it saw.
 */
export class AccountHistory {
  readonly #mode: LabMode
  readonly #branches = new Map<number, Set<string>>()

  constructor(mode: LabMode) {
    this.#mode = mode
  }

  add(branch: string, accounts: readonly number[]): void {
    for (const account of accounts) {
      this.#branches.set(account, (this.#branches.get(account) ?? new Set<string>()).add(branch))
    }
  }

  /** After a rollback or a compensation. */
  remove(branch: string): void {
    for (const branches of this.#branches.values()) branches.delete(branch)
  }

  /** The response to a read. `more` lists further branches to include. */
  respond({ id: re, account }: Read, balance: number, more: readonly string[] = []): Statement {
    const branches = [...(this.#branches.get(account) ?? []), ...more]
    const transactions = [...new Set(branches.map(transactionOf))]
    return { type: 'Statement', re, mode: this.#mode, balance, transactions }
  }
}
