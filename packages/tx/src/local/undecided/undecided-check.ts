/**
 * Keeps a write or locking read, in any mode, from trusting a change that AT may still roll back.
 *
 * 1. T1 runs `update bill set state = 'paid' where id = 1 and state = 'new'`, and commits locally.
 * 2. T2 repeats it. No row matches, so no trigger looks for a global lock. T2 reports 'already paid'.
 * 3. T1 rolls back.
 *
 * So the server tests the statement's conditions on the before and after images of all undecided changes, and the
 * statement waits for those that match. The undo log is read before and after the statement. A change can come and
 * go in between, but its rollback leaves a trace, and then the statement is repeated.
 *
 * A statement that names one row by its key, and changes it, needs none of this: the triggers have seen that row.
 */
import { sqlFailureOf } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { TxError } from '../../core/tx-error.ts'
import { isRowLocked, whenUnlocked } from '../lock-wait.ts'
import type { Dependency, Plan } from './plan.ts'
import { cachedExists, cachedPlanOf } from './plan-cache.ts'
import type { Reader } from './reader.ts'
import type { ChangeLog, LogState, SentStatement, UndoLog } from './undo-log.ts'
import { type Conflict, rowLocked, Watch } from './watch.ts'

/** The local transaction in which they run. */
export interface CheckedTransaction {
  readonly log: UndoLog
  /** For a server that accepts no statement after a failed one. */
  readonly logAfterFailure?: UndoLog
  /** Whether an insert keeps the row locked that it duplicates, so that no rollback can remove it unnoticed. */
  readonly locksDuplicates: boolean
  /** Whether a result shows that the statement has changed or returned its one row. */
  hasFoundRow(result: unknown, plan: Plan): boolean
  savepoint(action: 'set' | 'rollback' | 'release'): Promise<unknown>
}

/** How long an AT statement keeps its connection while it waits for rows that it only reads. */
const holdMs: Milliseconds = 400

/** Leading comments and parentheses, and the first word. */
const firstWord = /^(?:[\s(]|(?:--|#).*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*(\w+)/
const writingOrLocking = /\b(?:insert|replace|update|delete|merge|share)\b/i

/** A quick test that most plain reads fail. */
export function mayWriteOrLock(sql: string): boolean {
  const [, word = ''] = firstWord.exec(sql) ?? []
  const isScript = /^(?:lock|savepoint|release|rollback)$/i.test(word) && /;\s*\S/.test(sql)
  return (
    (isScript || /^(?:select|with|set|insert|replace|update|delete|merge)$/i.test(word)) &&
    writingOrLocking.test(sql)
  )
}

/**
 * The whole check for a database that runs one transaction at a time. Nothing can end while a statement waits.
 *
 * @throws {TxError} `row-locked`.
 */
export async function refuseUndecided(
  log: ChangeLog,
  reader: Reader,
  statement: SentStatement,
): Promise<void> {
  const plan = await cachedPlanOf(log, statement)
  const duplicates = plan?.duplicates.filter(({ isLocked }) => isLocked) ?? []
  const all = [...(plan?.dependencies ?? []), ...duplicates]
  if (all.length === 0) return
  const watch = new Watch(log, statement, all, reader)
  const [conflict] = await watch.conflictsIn(await watch.state(), [])
  if (conflict !== undefined) throw rowLocked(conflict, reader)
}

/** The statement may have seen a change that was rolled back since. */
class UndoneError extends TxError {
  constructor() {
    super(
      'row-locked',
      'another transaction has rolled back a change that this statement may have seen',
    )
  }
}

/** The check of one local transaction. */
export class UndecidedCheck {
  readonly #transaction: CheckedTransaction
  readonly #reader: Reader
  readonly #changed = new Set<string>()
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
   * Runs a statement by `send`, perhaps several times.
   *
   * @throws {TxError} `row-locked`. The statement may have run, so its transaction must not commit.
   */
  async run<Result>(statement: SentStatement, send: () => Promise<Result>): Promise<Result> {
    const plan = await this.#planOf(statement)
    if (plan === undefined) return await send()
    try {
      return await (plan.dependencies.length === 0 ? send() : this.#runBy(plan, statement, send))
    } catch (error) {
      if (isCausedByRows(error)) await this.#checkFailure(plan, statement, error)
      throw error
    } finally {
      for (const name of plan.changes) this.#changed.add(name)
    }
  }

  /** Waits for the changes that are undecided now. That is all that can be done for a cursor. */
  async before(statement: SentStatement): Promise<void> {
    const { dependencies = [] } = (await this.#planOf(statement)) ?? {}
    if (dependencies.length > 0) await this.#awaitEarlier(this.#watch(statement, dependencies))
  }

  async #planOf(statement: SentStatement): Promise<Plan | undefined> {
    if (!mayWriteOrLock(statement.sql) || !(await this.isNeeded())) return undefined
    return await cachedPlanOf(this.#transaction.log, statement)
  }

  async #runBy<Result>(
    plan: Plan,
    statement: SentStatement,
    send: () => Promise<Result>,
  ): Promise<Result> {
    const transaction = this.#transaction
    const isAt = this.#reader.at !== undefined
    const isLocking =
      transaction.locksDuplicates &&
      plan.insertedRows !== undefined &&
      plan.dependencies.every(({ isLocked }) => isLocked)
    const isKeyed =
      plan.kind === 'row' ||
      // MySQL's count does not tell a new row from an unchanged one, and a repeat would update the new row.
      // There, another mode meets global locks only at its commit, after the work has acted on the count.
      (plan.kind === 'upsert' && ((isLocking && isAt) || !transaction.locksDuplicates)) ||
      // AT checks the rows of a locking read like those of a write.
      (plan.kind === 'locked-row' && isAt)
    const watch = this.#watch(statement, plan.dependencies)
    if (isKeyed || isLocking) {
      const result = await send()
      if (isKeyed && transaction.hasFoundRow(result, plan)) return result
      if (isLocking) return await this.#awaitCurrent(watch).then(() => result)
    }
    const run = (): Promise<Result> => this.#runWatched(plan, watch, send)
    if (isAt || plan.kind === 'script') return await run()
    const isLocked = (error: unknown): boolean => error instanceof UndoneError
    if (plan.changes.length === 0) return await whenUnlocked({ run, isLocked }, {})
    await transaction.savepoint('set')
    const undo = async (): Promise<void> => void (await transaction.savepoint('rollback'))
    const result = await whenUnlocked({ run, isLocked, undo }, {})
    await transaction.savepoint('release')
    return result
  }

  async #runWatched<Result>(
    plan: Plan,
    watch: Watch,
    send: () => Promise<Result>,
  ): Promise<Result> {
    const { state: before, conflicts } = await this.#awaitEarlier(watch)
    const result = await send()
    const after = await watch.state()
    const known = new Set([...before.traces, ...before.pendingTraces])
    if (after.traces.some((trace) => !known.has(trace))) throw new UndoneError()
    const changed = this.#transaction.log.isOutside ? [...this.#changed] : plan.changes
    await this.#awaitCommits(watch, [...conflicts, ...(await watch.conflictsIn(after, changed))])
    return result
  }

  /** Waiting before the statement blocks no rollback. Returns the conflicts that are left for afterwards. */
  async #awaitEarlier(
    watch: Watch,
  ): Promise<{ readonly state: LogState; readonly conflicts: readonly Conflict[] }> {
    const changed = this.#transaction.log.isOutside ? [...this.#changed] : []
    let state = await watch.state()
    const conflicts = await watch.conflictsIn(state, changed)
    if (conflicts.length > 0) state = await this.#outlast(watch, conflicts)
    return { state, conflicts: await watch.conflictsIn(state, changed) }
  }

  async #awaitCurrent(watch: Watch): Promise<LogState> {
    const state = await watch.state()
    await this.#awaitCommits(watch, await watch.conflictsIn(state, [...this.#changed]))
    return state
  }

  async #awaitCommits(watch: Watch, conflicts: readonly Conflict[]): Promise<void> {
    if (conflicts.length === 0) return
    await this.#outlast(watch, conflicts)
    if (!(await watch.haveCommitted(conflicts))) throw new UndoneError()
  }

  #outlast(watch: Watch, conflicts: readonly Conflict[]): Promise<LogState> {
    const { at } = this.#reader
    if (at === undefined) return watch.outlast(conflicts, {})
    const locked = conflicts.find(({ isLocked }) => isLocked)
    if (locked !== undefined) throw rowLocked(locked, this.#reader)
    // The holder may need this connection, so AT gives it up now and then.
    return watch.outlast(conflicts, {
      ...at,
      lockWaitMs: Math.min(at.lockWaitMs ?? holdMs, holdMs),
    })
  }

  /** An error such as a duplicate key stands only if the rows behind it stay. */
  async #checkFailure(plan: Plan, statement: SentStatement, error: unknown): Promise<void> {
    const duplicates = sqlFailureOf(error) === 'duplicate' ? plan.duplicates : []
    const all = [...plan.dependencies, ...duplicates]
    if (all.length === 0) return
    const log = this.#transaction.logAfterFailure ?? this.#transaction.log
    try {
      const { traces } = await this.#awaitCurrent(this.#watch(statement, all, log))
      const [test] =
        traces.length > 0 && plan.insertedRows === 1 ? (duplicates[0]?.tests ?? []) : []
      if (test === undefined || this.#changed.has(test.shape.name)) return
      if ((await log.hasRow?.(test, statement)) === false) throw new UndoneError()
    } catch (failure) {
      // If the log cannot be read, the statement's own error says more.
      if (isRowLocked(failure)) throw failure
    }
  }

  #watch(
    statement: SentStatement,
    dependencies: readonly Dependency[],
    log: UndoLog = this.#transaction.log,
  ): Watch {
    return new Watch(log, statement, dependencies, this.#reader)
  }
}

/** The classes of SQLSTATE for bad data and violated constraints. MySQL has another for CHECK. */
function isCausedByRows(error: unknown): boolean {
  const { sqlState, code } = Object(error) as Readonly<Record<string, unknown>>
  return /^2[123]/.test(String(sqlState ?? code)) || code === 'ER_CHECK_CONSTRAINT_VIOLATED'
}
