/**
 * A rollback leaves each row as if the branch had never run, or reports a dirty write. That report is stored, because
 * recovery tries again every second, and a later image may look clean:
 *
 * 1. AT sets an order to `paid`, and plain SQL sets it to `held`. The rollback reports a dirty write.
 * 2. The order is really paid. Its row equals the after image again.
 * 3. A rollback that knew only the images would now reset the order to `new`.
 */
import { option } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { checkTxOptions } from '../core/options.ts'
import type { Resource } from '../core/resource.ts'
import { TxError } from '../core/tx-error.ts'
import { DirtyRows, type Resolution, type RowName } from './dirty-rows.ts'

/** The local transaction that rolls one branch back. It has locked the branch. */
export interface RollbackTransaction {
  run(sql: string): Promise<unknown>
  /**
   * Adds the rows whose images show a dirty write, and changes nothing. Returns the updated rows that another writer
   * has already set back whole.
   */
  inspect(dirty: DirtyRows): Promise<readonly RowName[]>
  /** Undoes the branch's records. It may still meet a dirty write: a violated constraint, or a child of a new row. */
  undo(dirty: DirtyRows): Promise<void>
  readonly report: StoredReport
}

/** The rows for which a branch has reported a dirty write. */
export interface StoredReport {
  read(): Promise<readonly RowName[]>
  add(rows: readonly RowName[]): Promise<void>
  remove(): Promise<void>
}

const savepoint = 'savepoint lockstep_rollback'
const namedRowsMax = 5

/**
 * Undoes a branch. For a new dirty write, it changes no row, stores the report, and returns the error. The caller
 * then commits, and throws that error afterwards.
 *
 * @throws {TxError} `dirty-write` for a report that is stored already, unless there is a resolution.
 */
export async function undoOrReport(
  transaction: RollbackTransaction,
  resolution: Resolution | undefined,
): Promise<TxError | undefined> {
  const dirty = new DirtyRows(resolution, await transaction.report.read())
  const reported = dirty.all.length
  const setBack = await transaction.inspect(dirty)
  const error = dirty.isRefusing ? dirtyWriteIn(dirty.all) : await tryUndo(transaction, dirty)
  if (error === undefined) {
    if (reported > 0) await transaction.report.remove()
    warnOfSetBack(setBack)
    return undefined
  }
  if (dirty.all.length === reported) throw error
  await transaction.report.add(dirty.all.slice(reported))
  return error
}

/** After a dirty write, nothing has changed. */
async function tryUndo(
  transaction: RollbackTransaction,
  dirty: DirtyRows,
): Promise<TxError | undefined> {
  await transaction.run(savepoint)
  try {
    await transaction.undo(dirty)
    return undefined
  } catch (error) {
    if (!(error instanceof TxError) || error.code !== 'dirty-write') throw error
    await transaction.run(`rollback to ${savepoint}`)
    return error
  }
}

/**
 * Checks the arguments of `resolve`. An unknown branch causes only a warning, because its rollback succeeds.
 *
 * @throws {TxError} `invalid-option`.
 */
export async function checkResolution(
  resource: Pick<Resource, 'endOf'>,
  branch: string,
  dirtyRows: Resolution,
): Promise<void> {
  checkTxOptions({ dirtyRows }, { dirtyRows: option.oneOf('keep', 'restore') })
  if ((await resource.endOf({ id: branch, evidence: '' })) === 'unknown')
    warn(`resolve has no effect: this database has no branch ${JSON.stringify(branch)}`)
}

function namesOf(rows: readonly RowName[]): string {
  const named = rows.slice(0, namedRowsMax).map(({ table, key }) => `the row ${key} of ${table}`)
  return (
    named.join(', ') + (rows.length > named.length ? ` and ${rows.length - named.length} more` : '')
  )
}

function dirtyWriteIn(rows: readonly RowName[]): TxError {
  const text = `somebody else changed ${namesOf(rows)}, so the transaction cannot be undone. A reference to a new row also counts as a change`
  return new TxError('dirty-write', text)
}

/** Images cannot tell `set amount = 10`, after which the row is right, from `set amount = amount + 1`. */
function warnOfSetBack(rows: readonly RowName[]): void {
  if (rows.length === 0) return
  warn(
    `somebody else has restored the old values of ${namesOf(rows)} before AT's rollback, which leaves them so. If that writer computed them from AT's change, as by n = n + 1, correct them`,
  )
}
