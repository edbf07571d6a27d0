/**
 * A statement runs again after it has met a global lock, a deadlock or a migration. The server's rollback does not
 * undo all of the first attempt:
 *
 * 1. `update player set place = (@n := @n + 1)` gives the places 1, 2, 3, and finds that a row is locked.
 * 2. It is rolled back, but `@n` stays 3.
 * 3. The second attempt gives the places 4, 5, 6.
 *
 * So variables are restored. A statement with an effect that nothing can undo is not repeated.
 */
import { NotRepeatableError } from '../lock-wait.ts'
import type { Effects } from './effects.ts'

interface AttemptOptions {
  /** Variables belong to a connection, so they mean nothing unless all attempts share one. Default: true. */
  readonly keepsConnection?: boolean
  /** Those that the transaction has named. A trigger or routine that the account cannot read may assign them. */
  readonly variables?: Iterable<string>
}

/** The attempts of one statement of the application. */
export class Attempts {
  readonly #sent = new Set<string>()
  readonly #keepsConnection: boolean
  #saved: readonly string[]

  constructor({ keepsConnection = true, variables = [] }: AttemptOptions = {}) {
    this.#keepsConnection = keepsConnection
    this.#saved = [...variables]
  }

  /** AT may send several statements for one of the application. */
  hasSent(sql: string): boolean {
    return this.#sent.has(sql)
  }

  /** @throws {NotRepeatableError} if an earlier attempt has had a lasting effect. */
  admit(sql: string, { lasting }: Effects): void {
    if (lasting !== undefined && this.hasSent(sql)) throw new NotRepeatableError(lasting)
  }

  /** Call this just before each attempt. `query` runs a statement on its connection. */
  async begin(
    sql: string,
    effects: Effects,
    query: (sql: string) => Promise<unknown>,
  ): Promise<void> {
    this.admit(sql, effects)
    const [first = sql] = this.#sent
    const isRepeat = this.hasSent(sql)
    this.#sent.add(sql)
    if (first !== sql || !this.#keepsConnection) return
    if (!isRepeat) this.#saved = [...new Set([...this.#saved, ...effects.variables])]
    const assignments = this.#saved.map((variable, at) => {
      const copy = `@lockstep_saved${at}`
      if (!isRepeat) return `${copy} = ${variable}`
      return variable.startsWith('@')
        ? `${variable} = ${copy}`
        : `${copy} = last_insert_id(${copy})`
    })
    if (assignments.length > 0) await query(`set ${assignments.join(', ')}`)
  }
}
