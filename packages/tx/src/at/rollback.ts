/**
 * A rollback leaves each row as if the branch had never run, or reports a dirty write. That report is stored, because
 * recovery tries again every second, and a later image may look clean:
 *
 * 1. AT sets an order to `paid`, and plain SQL sets it to `held`. The rollback reports a dirty write.
 * 2. The order is really paid. Its row equals the after image again.
 * 3. A rollback that knew only the images would now reset the order to `new`.
 */
import { warn } from '@lockstep/process/internal'
import { TxError } from '../core/tx-error.ts'
import { DirtyRows, type Resolution, type RowName } from './dirty-rows.ts'

/** The local transaction that rolls one branch back. It has locked the branch. */
export interface RollbackTransaction {
  run(sql: string): Promise<unknown>
  /** Undoes the branch's records. Returns the updated rows that another writer has already set back whole. */
  undo(dirty: DirtyRows): Promise<readonly RowName[]>
  readonly report: StoredReport
}

/** The rows for which a branch has reported a dirty write. */
export interface StoredReport {
  read(): Promise<readonly RowName[]>
  write(rows: readonly RowName[]): Promise<void>
  remove(): Promise<void>
}

const savepoint = 'savepoint lockstep_rollback'

/**
 * Undoes a branch. For a new dirty write, it changes no row, stores the report, and returns the error. The caller
 * then commits, and throws that error afterwards.
 *
 * @throws {TxError} `dirty-write` for a branch that has a report, unless there is a resolution.
 */
export async function undoOrReport(
  transaction: RollbackTransaction,
  resolution: Resolution | undefined,
): Promise<TxError | undefined> {
  const reported = await transaction.report.read()
  const [first] = reported
  if (resolution !== undefined) {
    warnOfSetBack(await transaction.undo(new DirtyRows(resolution, reported)))
    await transaction.report.remove()
    return undefined
  }
  if (first === undefined) return await undoUnreported(transaction)
  // While the rows still show the dirty write, their error says more.
  await transaction.undo(new DirtyRows(undefined))
  const text = `the row ${first.key} of ${first.table} has had a dirty write, so the transaction waits for an operator`
  throw new TxError('dirty-write', text)
}

async function undoUnreported(transaction: RollbackTransaction): Promise<TxError | undefined> {
  const found = new DirtyRows(undefined)
  await transaction.run(savepoint)
  try {
    warnOfSetBack(await transaction.undo(found))
    return undefined
  } catch (error) {
    if (!(error instanceof TxError) || error.code !== 'dirty-write') throw error
    await transaction.run(`rollback to ${savepoint}`)
    const trial = new DirtyRows('keep')
    // A trial finds the other dirty rows. If a constraint ends it early, those found so far are reported.
    await transaction.undo(trial).catch(() => undefined)
    await transaction.run(`rollback to ${savepoint}`)
    for (const row of found.all) trial.add(row)
    await transaction.report.write(trial.all)
    return error
  }
}

/** Images cannot tell `set amount = 10`, after which the row is right, from `set amount = amount + 1`. */
function warnOfSetBack(rows: readonly RowName[]): void {
  const [first] = rows
  if (first === undefined) return
  const others = rows.length > 1 ? ` and ${rows.length - 1} more` : ''
  warn(
    `somebody else has given the row ${first.key} of ${first.table}${others} its old values before AT's rollback, which leaves it so. If that writer computed them from AT's change, as by n = n + 1, correct the row`,
  )
}
