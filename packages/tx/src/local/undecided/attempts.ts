/**
 * A statement runs again after it has met a global lock, a deadlock or a migration. The server's rollback does not
 * undo all of the first attempt:
 *
 * 1. `update player set place = (@n := @n + 1)` gives the places 1, 2, 3, and finds that a row is locked.
 * 2. It is rolled back, but `@n` stays 3.
 * 3. The second attempt gives the places 4, 5, 6.
 *
 * So variables are restored. A statement with an effect that nothing can undo is not repeated. A gap in a
 * sequence is no effect, because any concurrent caller leaves one too.
 */
import { warnOnce } from '@lockstep/process/internal'
import { NotRepeatableError } from '../lock-wait.ts'
import type { Effects } from './effects.ts'

const copyAt = (index: number): string => `@lockstep_saved${index}`

/** For a repeat that is harmless as far as Lockstep can see. */
export function warnOfRepeat(effect: string): void {
  warnOnce(
    `a statement is repeated beside AT. No rollback undoes ${effect}, so if that had a lasting effect, it now has it twice`,
  )
}

/** The attempts of one statement of the application. */
export class Attempts {
  readonly #sent = new Set<string>()
  readonly #named: readonly string[]
  /** The variables that have a copy on the connection. */
  #saved: readonly string[] = []
  #isRepeatable = true

  /** `named` are the transaction's variables. A trigger or routine that the account cannot read may assign them. */
  constructor(named: Iterable<string> = []) {
    this.#named = [...named]
  }

  /** Whether nothing that was sent may have an effect which outlasts a rollback. */
  get isRepeatable(): boolean {
    return this.#isRepeatable
  }

  /** AT may send several statements for one of the application. */
  hasSent(sql: string): boolean {
    return this.#sent.has(sql)
  }

  /** @throws {NotRepeatableError} if an earlier attempt has had a lasting effect. */
  admit(sql: string, { lasting, doubtful }: Effects): void {
    if (!this.hasSent(sql)) return
    if (lasting !== undefined) throw new NotRepeatableError(lasting)
    if (doubtful !== undefined) warnOfRepeat(doubtful)
  }

  /** Call this just before each attempt. `query` runs a statement on its connection. */
  async begin(
    sql: string,
    effects: Effects,
    query: (sql: string) => Promise<unknown>,
  ): Promise<void> {
    this.admit(sql, effects)
    this.#isRepeatable &&= effects.lasting === undefined && effects.doubtful === undefined
    const [first = sql] = this.#sent
    this.#sent.add(sql)
    if (first !== sql) return
    for (const reset of this.takeResets()) await query(reset)
    const variables = [...new Set([...this.#named, ...effects.variables])]
    if (variables.length === 0) return
    await query(`set ${variables.map((one, at) => `${copyAt(at)} = ${one}`).join(', ')}`)
    this.#saved = variables
  }

  /** The statements that restore the variables. Run them before a failed attempt gives up its connection. */
  takeResets(): readonly string[] {
    const assignments = this.#saved.map((one, at) =>
      one.startsWith('@')
        ? `${one} = ${copyAt(at)}`
        : `${copyAt(at)} = last_insert_id(${copyAt(at)})`,
    )
    this.#saved = []
    return assignments.length === 0 ? [] : [`set ${assignments.join(', ')}`]
  }
}
