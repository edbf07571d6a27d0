/**
 * With `IGNORE`, MySQL runs the triggers also for a row that it skips. A rollback would take that undo record for a
 * change which another writer has reverted. So it becomes a mere lock, while the statement still holds the row.
 */
import { groupBy } from '@lockstep/process/internal'
import type { Statement } from '../../local/port.ts'
import { rowOf } from '../row-change.ts'
import { currentImage } from './current-image.ts'
import type { Engine } from './engine.ts'
import { undoRecordsOf } from './undo-records.ts'

/** Whether a masked statement may skip a row that it has begun to update or delete. */
export function maySkipRows(masked: string, { dialect }: Engine): boolean {
  return dialect === 'mysql' && /\bignore\b/i.test(masked) && /\b(?:update|delete)\b/i.test(masked)
}

/** Corrects the branch's records after a position, which are those of its latest statement. */
export async function correctSkippedRows(
  engine: Engine,
  run: Statement,
  branch: string,
  after: number,
): Promise<void> {
  const all = await undoRecordsOf(engine, run, branch, 'keep')
  const latest = all.filter(({ position }) => Number(position) > after)
  const skipped: string[] = []
  for (const records of groupBy(latest, rowOf).values()) {
    let image = await currentImage({ engine, run, forUpdate: '' }, records[0])
    for (const { before, position } of records) {
      if (image === before && before !== null) skipped.push(position)
      image = before
    }
  }
  if (skipped.length === 0) return
  const sql = `update lockstep_change set image_after = image_before where branch = ? and position in (${skipped.join()})`
  await run(sql, [branch])
}
