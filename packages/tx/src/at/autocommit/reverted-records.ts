/**
 * Finds the changes that another writer has reverted. The undo of single records would pass over them:
 *
 * 1. AT takes an amount from 10 to 9, and then to 8. Plain SQL adds 1.
 * 2. The row equals the before image of the second record, which therefore counts as undone.
 * 3. It equals the after image of the first one too. The rollback writes 10, and the other writer's change is lost.
 *
 * This runs before any record is undone, because the cascades of a rollback revert rows too.
 */
import { groupBy } from '@lockstep/process/internal'
import { rowOf } from '../row-change.ts'
import type { ColumnRoles } from './column-roles.ts'
import { currentImage, type UndoConnection } from './current-image.ts'
import type { UndoRecord } from './undo-records.ts'

interface RevertedRecords {
  /** The first update of its row, so that the whole row has had its old values again. */
  readonly first: readonly UndoRecord[]
  /** A later change of its row. That is a dirty write. */
  readonly later: readonly UndoRecord[]
}

/** `records` has the latest first. */
export async function findRevertedRecords(
  connection: UndoConnection,
  records: readonly UndoRecord[],
  roles: ColumnRoles,
): Promise<RevertedRecords> {
  const [first, later]: [UndoRecord[], UndoRecord[]] = [[], []]
  for (const all of groupBy(records, rowOf).values()) {
    const changes = all.filter(({ before, after }) => before !== after)
    let reverted: UndoRecord | undefined
    for (const [at, change] of changes.entries()) {
      if (reverted !== undefined && (await roles.changesData(change))) {
        later.push(reverted)
        reverted = undefined
        break
      }
      // Without AT, a new row that is deleted again, or a deleted one that is back, would be just as it is.
      if (at === changes.length - 1 && (change.before === null || change.after === null)) break
      const newer = changes[at - 1]
      const next = newer === undefined ? await currentImage(connection, change) : newer.before
      if (next === change.before && (await roles.changesData(change))) reverted = change
    }
    if (reverted !== undefined) first.push(reverted)
  }
  return { first, later }
}
