import { TxError } from '../../core/tx-error.ts'
import { type AtOptions, isRowLocked, whenUnlocked } from '../lock-wait.ts'
import type { Dependency } from './plan.ts'
import { isOwnBranch, type Reader } from './reader.ts'
import type { ChangeLog, LogState, PendingChange, SentStatement, UndoLog } from './undo-log.ts'

/** An undecided change of a row on which a statement depends. */
export interface Conflict extends PendingChange {
  /** Whether the statement locks that row. */
  readonly isLocked: boolean
}

/** The error that a trigger would give this reader. */
export function rowLocked({ branch, key, relation }: PendingChange, { at }: Reader): TxError {
  const has = at === undefined ? 'has the global lock of' : 'has changed'
  return new TxError('row-locked', `${branch} ${has} the row ${key} of ${relation}`)
}

/** Follows the undo log for one statement. */
export class Watch<Log extends ChangeLog = UndoLog> {
  readonly #log: Log
  readonly #statement: SentStatement
  readonly #dependencies: readonly Dependency[]
  readonly #reader: Reader
  /** Whether each change that was tested is a conflict. */
  readonly #verdicts = new Map<string, boolean>()
  #since: string | undefined

  constructor(
    log: Log,
    statement: SentStatement,
    dependencies: readonly Dependency[],
    reader: Reader,
  ) {
    this.#log = log
    this.#statement = statement
    this.#dependencies = dependencies
    this.#reader = reader
  }

  async state(): Promise<LogState> {
    const state = await this.#log.state(
      this.#dependencies.map(({ shape }) => shape),
      this.#since,
    )
    this.#since ??= state.time
    return state
  }

  /** `changed` names the tables that the log's connection does not see as the statement does. */
  async conflictsIn(
    { changes }: LogState,
    changed: readonly string[],
  ): Promise<readonly Conflict[]> {
    const idOf = ({ table, position }: PendingChange): string => `${table}/${position}`
    const fresh = changes.filter(
      (one) => !isOwnBranch(this.#reader, one.branch) && !this.#verdicts.has(idOf(one)),
    )
    for (const one of fresh) this.#verdicts.set(idOf(one), false)
    for (const [at, dependency] of this.#dependencies.entries()) {
      const own = fresh.filter(({ table }) => table === at)
      for (const one of await this.#matching(dependency, own, changed))
        this.#verdicts.set(idOf(one), true)
    }
    return changes
      .filter((one) => this.#verdicts.get(idOf(one)))
      .map((one) => ({ ...one, isLocked: this.#dependencies[one.table]?.isLocked === true }))
  }

  /**
   * Waits until the branches of these conflicts have ended. Later branches do not prolong the wait.
   *
   * @throws {TxError} `row-locked`.
   */
  outlast(conflicts: readonly Conflict[], options: AtOptions): Promise<LogState> {
    const run = async (): Promise<LogState> => {
      const state = await this.state()
      const open = new Set(state.changes.map(({ branch }) => branch))
      const left = conflicts.find(({ branch }) => open.has(branch))
      if (left !== undefined) throw rowLocked(left, this.#reader)
      return state
    }
    return whenUnlocked({ run, isLocked: isRowLocked }, options)
  }

  /** Whether the branches of these conflicts, which have ended, are known to have committed. */
  async haveCommitted(this: Watch, conflicts: readonly Conflict[]): Promise<boolean> {
    for (const [at, { shape }] of this.#dependencies.entries()) {
      const branches = new Set(
        conflicts.flatMap(({ table, branch }) => (table === at ? branch : [])),
      )
      if (branches.size > 0 && !(await this.#log.haveCommitted(shape, [...branches]))) return false
    }
    return true
  }

  async #matching(
    { tests, skipsLocked = false }: Dependency,
    changes: readonly PendingChange[],
    changed: readonly string[],
  ): Promise<readonly PendingChange[]> {
    const images = changes.flatMap((change) =>
      [skipsLocked ? null : change.before, change.after].flatMap((image) =>
        image === null ? [] : { change, image },
      ),
    )
    if (images.length === 0) return []
    for (const test of tests) {
      if (test.reads.some((name) => changed.includes(name))) continue
      const found = await this.#log.matching(test, images, this.#statement)
      if (found !== undefined) return found.map(({ change }) => change)
    }
    return images.map(({ change }) => change)
  }
}
