/**
 * Keeps a write or locking read, in any mode, from trusting a change that AT may still roll back.
 *
 * 1. T1 runs `update bill set state = 'paid' where id = 1 and state = 'new'`, and commits locally.
 * 2. T2 repeats it. No row matches, so no trigger looks for a global lock. T2 reports 'already paid'.
 * 3. T1 rolls back.
 *
 * So the server tests the statement's conditions on the before and after images of all undecided changes, and the
 * statement waits for those that match. The undo log is read before and after the statement. A change can come and
 * go in between, but its rollback keeps the images for a while. If one of those matches, the statement is repeated.
 *
 * A statement that names one row by its key, and changes it, needs none of this: the triggers have seen that row.
 */
import type { SqlDialect } from '@lockstep/drivers'
import { codeOf } from '@lockstep/drivers/internal'
import { Attempts } from './attempts.ts'
import { CheckedStatement, type CheckedTransaction, type Send } from './checked-statement.ts'
import { findEffects, findVariables, visibleEffects } from './effects.ts'
import type { Plan } from './plan.ts'
import { cachedCatalog, cachedExists, cachedPlanOf } from './plan-cache.ts'
import type { Reader } from './reader.ts'
import type { SentStatement } from './undo-log.ts'

const writingOrLocking = /\b(?:insert|replace|update|delete|merge|share)\b/i

/** A quick test that most plain reads fail. */
export function mayWriteOrLock(sql: string, dialect: SqlDialect): boolean {
  if (!writingOrLocking.test(sql)) return false
  const firstWord = /^[\s(]*(\w+)/
  const [, word = ''] = firstWord.exec(sql) ?? firstWord.exec(codeOf(sql, dialect)) ?? []
  const isScript = /^(?:lock|savepoint|release|rollback)$/i.test(word) && /;\s*\S/.test(sql)
  return isScript || /^(?:select|with|set|insert|replace|update|delete|merge)$/i.test(word)
}

/** The check of one local transaction. */
export class UndecidedCheck {
  readonly #transaction: CheckedTransaction
  readonly #reader: Reader
  readonly #changedRows = new Map<string, number>()
  readonly #variables = new Set<string>()
  #isNeeded: boolean | undefined

  constructor(transaction: CheckedTransaction, reader: Reader) {
    this.#transaction = transaction
    this.#reader = reader
  }

  /** Whether AT is set up in the database. Only the first call may send a statement. */
  async isNeeded(): Promise<boolean> {
    return (this.#isNeeded ??=
      this.#reader.at !== undefined || (await cachedExists(this.#transaction.log)))
  }

  /**
   * Runs a statement by `send`, perhaps several times. `earlier` are the attempts of one that AT repeats.
   *
   * @throws {TxError} `row-locked`. The statement may have run, so its transaction must not commit.
   */
  async run<Result>(
    statement: SentStatement,
    send: Send<Result>,
    earlier: Attempts | undefined = this.#reader.attempts,
  ): Promise<Result> {
    const [transaction, reader, changedRows] = [this.#transaction, this.#reader, this.#changedRows]
    const plan = await this.#planOf(statement)
    for (const name of findVariables(statement.sql, transaction.log.driver.dialect))
      this.#variables.add(name)
    // An update by its key runs again only if it has found no row, and so has run no trigger.
    const attempts = earlier ?? new Attempts(plan?.kind === 'row' ? [] : this.#variables)
    if (plan === undefined) {
      if (reader.at !== undefined) await this.#beginUnplanned(statement, attempts)
      return await send()
    }
    attempts.admit(statement.sql, plan.effects)
    const context = { transaction, reader, changedRows, statement, plan, attempts, send }
    const checked = new CheckedStatement(context)
    const result = await (statement.isCursor ? checked.runCursor() : checked.run())
    for (const name of plan.changes)
      changedRows.set(name, (changedRows.get(name) ?? 0) + transaction.countRows(result))
    return result
  }

  async #planOf(statement: SentStatement): Promise<Plan | undefined> {
    const { log } = this.#transaction
    if (!mayWriteOrLock(statement.sql, log.driver.dialect) || !(await this.isNeeded()))
      return undefined
    return await cachedPlanOf(log, statement, this.#reader.globalLockCheck === 'keys')
  }

  /** AT repeats even a `SELECT`, if a routine in it meets a global lock. Only MySQL has variables to save first. */
  async #beginUnplanned({ sql }: SentStatement, attempts: Attempts): Promise<void> {
    const { log, query } = this.#transaction
    const { dialect, routines } = cachedCatalog(log)
    const effects =
      dialect === 'mysql' || attempts.hasSent(sql)
        ? await findEffects({ statement: sql }, dialect, routines)
        : visibleEffects(sql, dialect)
    await attempts.begin(sql, effects, query)
  }
}
