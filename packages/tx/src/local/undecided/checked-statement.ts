import { sqlFailureOf } from '@lockstep/drivers'
import { addHiddenColumns, takeHiddenColumns } from '../hidden-columns.ts'
import { isRowLocked, NotRepeatableError, whenUnlocked } from '../lock-wait.ts'
import { addConditions, type SelectClauses } from '../select-clauses.ts'
import { type Attempts, warnOfRepeat } from './attempts.ts'
import { awaitCommits, awaitEnds, isPending, StaleResultError } from './conflict-wait.ts'
import type { Dependency } from './dependencies.ts'
import type { Plan } from './plan.ts'
import type { Reader } from './reader.ts'
import type { SentStatement, UndoLog } from './undo-log.ts'
import { type Conflict, type View, Watch } from './watch.ts'

/** The local transaction in which statements are checked. */
export interface CheckedTransaction {
  readonly log: UndoLog
  /** For a server that accepts no statement after a failed one. */
  readonly logAfterFailure?: UndoLog
  /** Whether an insert keeps the row locked that it duplicates, so that no rollback can remove it unnoticed. */
  readonly locksDuplicates: boolean
  /** Whether the check's savepoint stays until the next one replaces it. */
  readonly keepsSavepoint?: boolean
  /** How many rows a statement has matched or returned. */
  countRows(result: unknown): number
  /** Runs a statement of the check. */
  readonly query: (sql: string) => Promise<unknown>
  /** Whether the rollback just now has left changes in a table without transactions. */
  wasRollbackPartial?(): Promise<boolean>
}

/** Sends the application's statement, or another text with the same values. */
export type Send<Result> = (rewritten?: string) => Promise<Result>

interface Context<Result> {
  readonly transaction: CheckedTransaction
  readonly reader: Reader
  /** How many rows of each table the transaction's earlier statements have changed. */
  readonly changedRows: ReadonlyMap<string, number>
  readonly statement: SentStatement
  readonly plan: Plan
  readonly attempts: Attempts
  readonly send: Send<Result>
}

const savepoint = 'savepoint lockstep_check'

/** Runs one write or locking read by its plan. `UndecidedCheck` explains why. */
export class CheckedStatement<Result> {
  readonly #context: Context<Result>
  readonly #isAt: boolean
  /** The rows under a global lock that attempts with `SKIP LOCKED` have returned. */
  readonly #met: Conflict[] = []

  constructor(context: Context<Result>) {
    this.#context = context
    this.#isAt = context.reader.at !== undefined
  }

  /** @throws {TxError} `row-locked`. */
  async run(): Promise<Result> {
    const { transaction, plan } = this.#context
    if (!transaction.log.driver.isPool) return await this.#attempt()
    try {
      const { dependencies, returning, skipping } = plan
      const checks = [dependencies, returning, skipping, this.#waitedAhead].flat()
      return await (checks.length === 0 ? this.#send() : this.#runByKind())
    } catch (error) {
      if (isCausedByRows(error)) await this.#checkFailure(error)
      throw error
    }
  }

  /** Waits for the changes that are undecided now. That is all that can be done for a cursor. */
  async runCursor(): Promise<Result> {
    const { transaction, statement, send } = this.#context
    await this.#awaitEarlier(new Watch(transaction.log, statement))
    return await send()
  }

  async #runByKind(): Promise<Result> {
    const { transaction, plan } = this.#context
    const { kind, insertedRows, dependencies, effects } = plan
    const isLockingInsert = transaction.locksDuplicates && insertedRows !== undefined
    const holdsRows = dependencies.every(({ isLocked, when }) => isLocked && when === 'always')
    if (isLockingInsert && holdsRows && effects.lasting === undefined)
      return await this.#runLockingInsert()
    // An insert that MySQL ignores has run its triggers. AT checks the rows of a locking read like those of a write.
    const isKeyed =
      (kind === 'row' && (!isLockingInsert || this.#isAt)) ||
      (kind === 'upsert' && !isLockingInsert) ||
      (kind === 'locked-row' && this.#isAt)
    if (isKeyed) {
      const result = await this.#send()
      if (transaction.countRows(result) > 0) return result
    }
    return await (this.#isAt || kind === 'script' ? this.#attempt() : this.#repeatWhileStale())
  }

  /** No rollback can remove the rows that the insert has met, so one look at the log afterwards is enough. */
  async #runLockingInsert(): Promise<Result> {
    const { transaction, plan } = this.#context
    const result = await this.#send()
    const count = transaction.countRows(result)
    // An upsert that leaves its row as it is may count 1, and MariaDB runs no trigger for it. Another mode meets
    // global locks only at its commit, after the work has acted on the count.
    const isSeenByTriggers =
      plan.kind === 'row' ? count > 0 : plan.kind === 'upsert' && this.#isAt && count === 2
    if (!isSeenByTriggers) await this.#awaitCurrent(transaction.log, plan.dependencies)
    return result
  }

  async #repeatWhileStale(): Promise<Result> {
    const { transaction, plan } = this.#context
    const run = (): Promise<Result> => this.#attempt()
    const isLocked = (error: unknown): boolean => error instanceof StaleResultError
    // A slow statement uses up the time by itself, and `SKIP LOCKED` may meet several rows in turn.
    const retriesMin = plan.skipping.length > 0 ? 5 : 1
    if (!plan.mayWrite) return await whenUnlocked({ run, isLocked, retriesMin }, {})
    await transaction.query(savepoint)
    const undo = async (): Promise<void> => {
      await transaction.query(`rollback to ${savepoint}`)
      if ((await transaction.wasRollbackPartial?.()) !== true) return
      // The server says so for an earlier statement's change too.
      const effect = 'a change of a table without transactions'
      if (plan.mayWriteOutsideTransaction) throw new NotRepeatableError(effect)
      warnOfRepeat(effect)
    }
    const result = await whenUnlocked({ run, isLocked, undo, retriesMin }, {})
    if (transaction.keepsSavepoint !== true) await transaction.query(`release ${savepoint}`)
    return result
  }

  /** Reads the log before and after the statement. On a single connection it cannot change in between. */
  async #attempt(): Promise<Result> {
    const { transaction, reader, statement, plan } = this.#context
    const { log } = transaction
    const watch = new Watch(log, statement)
    const earlier = await this.#awaitEarlier(watch)
    const { result, returned } = await this.#sendRewritten()
    const isEmpty = transaction.countRows(result) === 0
    const due = plan.dependencies.filter(
      ({ when }) => when !== 'ahead' && (when !== 'if-none' || isEmpty),
    )
    const view = this.#viewOf(log, plan.changes)
    const later = await watch.conflicts([...(log.driver.isPool ? due : []), ...returned], view)
    const isAwaited = (one: Conflict): boolean => isPending(one) && one.dependency.when !== 'if-new'
    const known = new Set(earlier.flatMap((one) => (isAwaited(one) ? [] : one.trace)))
    const met = later.filter((one) => plan.skipping.length > 0 && returned.includes(one.dependency))
    this.#met.push(...met)
    const stale = later.find((one) => !isAwaited(one) && !known.has(one.trace)) ?? met[0]
    if (stale !== undefined) throw new StaleResultError(stale, reader)
    const carried = earlier.filter(({ dependency }) => due.includes(dependency))
    await awaitCommits(log, reader, [...carried, ...later].filter(isAwaited))
    return result
  }

  /** Waiting before the statement blocks no rollback. Returns the conflicts that are left for afterwards. */
  async #awaitEarlier(watch: Watch): Promise<readonly Conflict[]> {
    const { transaction, reader, plan } = this.#context
    const { log } = transaction
    const dependencies = [...plan.dependencies, ...this.#waitedAhead]
    const view = { ...this.#viewOf(log, []), changing: log.isOutside ? [] : plan.changes }
    const conflicts = await watch.conflicts(dependencies, view)
    const awaited = conflicts.filter(
      (one) => isPending(one) && ['always', 'ahead'].includes(one.dependency.when),
    )
    if (awaited.length === 0) return conflicts
    await awaitEnds(log, reader, awaited)
    return await watch.conflicts(dependencies, view)
  }

  /** A duplicate key is checked after the failure, unless the statement cannot be repeated or the log not read then. */
  get #waitedAhead(): readonly Dependency[] {
    const { transaction, plan } = this.#context
    const isLastChance = !transaction.log.driver.isPool || plan.effects.lasting !== undefined
    return isLastChance ? plan.duplicates.filter(({ isLocked }) => isLocked) : []
  }

  /** Lets `SKIP LOCKED` skip global locks too, and finds the rows that a locking read returns. AT finds those itself. */
  async #sendRewritten(): Promise<{ result: Result; returned: readonly Dependency[] }> {
    const { transaction, statement, plan } = this.#context
    const [{ log }, { skipping, returning }] = [transaction, plan]
    const conditions = new Map<SelectClauses, string>()
    for (const { clauses, tables } of skipping) {
      const parts: string[] = []
      for (const table of tables) {
        const met = this.#met.filter(({ dependency }) => dependency.shape === table.shape)
        parts.push(
          await log.isUnlocked(
            table,
            met.flatMap(({ key }) => key ?? []),
          ),
        )
      }
      conditions.set(clauses, parts.join(' and '))
    }
    const sql = conditions.size === 0 ? undefined : addConditions(statement.sql, conditions)
    if (returning.length === 0 || this.#isAt) return { result: await this.#send(sql), returned: [] }
    const columns = returning.map((table) => log.rowKey(table))
    const result = await this.#send(
      addHiddenColumns(sql ?? statement.sql, log.driver.dialect, columns),
    )
    const keys = takeHiddenColumns(result, columns.length)
    const returned = returning.flatMap(({ shape, alias }, at): Dependency[] => {
      if (keys[at]?.length === 0) return []
      const condition = [log.hasKeyAmong({ shape, alias }, [...new Set(keys[at])])]
      const tests = [{ alias, condition, columns: new Set([]), reads: [], isExact: true }]
      return [{ shape, tests, images: 'current', isLocked: true, when: 'always' }]
    })
    return { result, returned }
  }

  async #send(rewritten?: string): Promise<Result> {
    const { transaction, statement, plan, attempts, send } = this.#context
    const mayRepeat = this.#isAt || plan.dependencies.length > 0 || rewritten !== undefined
    if (mayRepeat) await attempts.begin(statement.sql, plan.effects, transaction.query)
    return await send(rewritten)
  }

  /** Returns the conflicts that were undone recently. */
  async #awaitCurrent(
    log: UndoLog,
    dependencies: readonly Dependency[],
  ): Promise<readonly Conflict[]> {
    const { reader, statement } = this.#context
    const found = await new Watch(log, statement).conflicts(dependencies, this.#viewOf(log, []))
    await awaitCommits(log, reader, found.filter(isPending))
    return found.filter((one) => !isPending(one))
  }

  /** An error such as a duplicate key stands only if the rows behind it stay. */
  async #checkFailure(error: unknown): Promise<void> {
    const { transaction, reader, statement, plan, changedRows } = this.#context
    const duplicates = sqlFailureOf(error) === 'duplicate' ? plan.duplicates : []
    const all = [...plan.dependencies, ...duplicates].filter(
      ({ when }) => when === 'always' || when === 'if-none',
    )
    const log = transaction.logAfterFailure ?? transaction.log
    try {
      const [undone] = await this.#awaitCurrent(log, all)
      if (undone === undefined || plan.insertedRows !== 1 || duplicates.length !== 1) return
      const { shape, tests } = undone.dependency
      if (tests[0] === undefined || changedRows.has(shape.name)) return
      if ((await log.hasRow?.(shape, tests[0], statement)) === false)
        throw new StaleResultError(undone, reader)
    } catch (failure) {
      // If the log cannot be read, the statement's own error says more.
      if (isRowLocked(failure)) throw failure
    }
  }

  /** A second connection misses the transaction's earlier changes. Its own one sees those of this statement too. */
  #viewOf({ isOutside }: UndoLog, changedNow: readonly string[]): View {
    const { changedRows } = this.#context
    if (isOutside) return { changed: [...changedRows.keys()], unseenRows: changedRows }
    return { changed: changedNow }
  }
}

/** The classes of SQLSTATE for bad data and violated constraints. MySQL has another for CHECK. */
export function isCausedByRows(error: unknown): boolean {
  const { sqlState, code } = Object(error) as Readonly<Record<string, unknown>>
  return /^2[123]/.test(String(sqlState ?? code)) || code === 'ER_CHECK_CONSTRAINT_VIOLATED'
}
