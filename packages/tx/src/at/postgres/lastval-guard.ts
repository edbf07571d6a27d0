import { codeOf } from '@lockstep/drivers/internal'
import { warnOnce } from '@lockstep/process/internal'
import { TxError } from '../../core/tx-error.ts'

const remedy = "Use RETURNING, or currval('sequence')"
const write = /(?:^|[;()])\s*(?:insert|update|delete|merge)\s/im

/** Undo records are numbered by a sequence, so after a write `lastval()` returns the number of one. */
export class LastvalGuard {
  /** Who took the session's latest value of a sequence. Any statement may write, if only by a function. */
  #takenBy: 'application' | 'undo-record' | 'either' = 'application'

  /** Refuses a call that follows a write, and warns of one that may. `names` lists the statement's identifiers. */
  admit(sql: string, names: () => readonly string[]): void {
    const code = codeOf(sql, 'postgres')
    const callAt = sql.search(/\blastval"?\s*\(/i)
    if (callAt >= 0 && names().includes('lastval')) this.#checkCallAfter(code.slice(0, callAt))
    this.#note(code)
  }

  #checkCallAfter(before: string): void {
    const statements = before.split(';')
    const own = statements.pop() ?? ''
    for (const statement of statements) this.#note(statement)
    if (this.#takenBy === 'application' || /\bnextval\b/i.test(own)) return
    const text = `under AT, lastval() after a write returns the number of an undo record. ${remedy}`
    if (this.#takenBy === 'undo-record') throw new TxError('cannot-undo', text)
    warnOnce(text)
  }

  #note(sql: string): void {
    if (write.test(sql)) this.#takenBy = 'undo-record'
    else if (/^\s*select\s+nextval\s*\([^;,]*$/i.test(sql)) this.#takenBy = 'application'
    else if (this.#takenBy === 'application' || /\bnextval\b/i.test(sql)) this.#takenBy = 'either'
  }
}
