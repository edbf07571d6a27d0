/**
 * Finds a branch's dirty rows by their images, before any record is undone. The undo itself may fail at a constraint
 * before it gets to them, and it would pass over a change that another writer has reverted:
 *
 * 1. AT takes an amount from 10 to 9, and then to 8. Plain SQL adds 1.
 * 2. The row equals the before image of the second record, as it would after a cascade of the rollback.
 * 3. It equals the after image of the first one too. The rollback writes 10, and the other writer's change is lost.
 */
import { groupBy } from '@lockstep/process/internal'
import type { DirtyRows, RowName } from '../dirty-rows.ts'
import { type Image, rowOf } from '../row-change.ts'
import { soundAtRules } from '../rules.ts'
import { currentImage, mayBeWider, type UndoConnection } from './current-image.ts'
import type { RowMerger } from './row-merger.ts'
import type { UndoRecord } from './undo-records.ts'

/** Adds to `dirty`. Returns the updated rows that another writer has set back whole. `records` has the latest first. */
export async function inspectRecords(
  connection: UndoConnection,
  records: readonly UndoRecord[],
  merger: RowMerger,
  dirty: DirtyRows,
): Promise<readonly RowName[]> {
  const setBack: RowName[] = []
  for (const all of groupBy(records, rowOf).values()) {
    const [latest, ...older] = all.filter(({ before, after }) => before !== after)
    if (latest === undefined || dirty.has(latest)) continue
    const state = await stateOf([latest, ...older], await currentImage(connection, latest), merger)
    if (state === 'dirty') dirty.add(latest)
    else if (state === 'set-back') setBack.push(latest)
  }
  return setBack
}

/** Undoes one row's changes in memory. */
async function stateOf(
  changes: readonly UndoRecord[],
  current: Image,
  merger: RowMerger,
): Promise<'clean' | 'set-back' | 'dirty'> {
  let [image, isMerged] = [current, false]
  for (const [at, change] of changes.entries()) {
    const action = soundAtRules.undo(change, image)
    if (action === 'restore') image = change.before
    else if (action === 'refuse') {
      const merged = await merger.merge(change, image)
      if (merged === undefined)
        return mayDifferByMigration(change, changes[at - 1]) ? 'clean' : 'dirty'
      ;[image, isMerged] = [merged.join(), true]
    } else if (await merger.changesData(change)) {
      for (const older of changes.slice(at + 1)) if (await merger.changesData(older)) return 'dirty'
      // Without AT, a new row that is deleted again, or a deleted one that is back, would be just as it is.
      if (change.before === null || change.after === null) return 'clean'
      return isMerged ? 'dirty' : 'set-back'
    }
  }
  return 'clean'
}

/** After a migration between two changes, only the server can compare their values. The undo asks it. */
function mayDifferByMigration(change: UndoRecord, newer: UndoRecord | undefined): boolean {
  if (newer === undefined || newer.before === change.after) return false
  return newer.columns.length !== change.columns.length || change.columns.some(mayBeWider)
}
