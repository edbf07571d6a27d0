/**
 * Writes another writer's changes of other columns into a branch's undo records, in memory. The records then read as
 * if that writer had come first, and a rollback of whole rows keeps its values.
 */
import type { OwnStatements } from '../../local/postgres/postgres-client.ts'
import { type ColumnRole, mergedRow } from '../merged-row.ts'
import { type Image, rowOf } from '../row-change.ts'
import { columnRolesOf } from './column-roles.ts'
import { fieldsOf } from './image-fields.ts'
import type { UndoRecord } from './postgres-rows.ts'

interface Merge {
  /** The values that the row keeps or gets. A column that is restored has none. */
  readonly staying: readonly (string | undefined)[]
  readonly now: string
}

/** The merge of each row that has one. */
export type Merges = ReadonlyMap<string, Merge>

/**
 * Finds the rows that the branch has only updated, and in which somebody else has changed only other columns.
 * `images` has the current image for each row's net change.
 */
export async function mergesOf(
  own: OwnStatements,
  records: readonly UndoRecord[],
  images: ReadonlyMap<UndoRecord, Image>,
): Promise<Merges> {
  const inserted = new Set(records.filter(({ before }) => before === null).map(rowOf))
  const rolesByTable = new Map<string, readonly ColumnRole[]>()
  const merges = new Map<string, Merge>()
  for (const [change, now] of images) {
    const { table, before, after } = change
    if (before === null || after === null || now === null || inserted.has(rowOf(change))) continue
    if (before === after || now === after || now === before) continue
    const roles = rolesByTable.get(table) ?? (await columnRolesOf(own, table))
    rolesByTable.set(table, roles)
    const versions = { before: fieldsOf(before), after: fieldsOf(after), now: fieldsOf(now) }
    const staying = mergedRow(versions, roles)?.map((value, at) =>
      value === versions.before[at] && versions.now[at] === versions.after[at] ? undefined : value,
    )
    if (staying !== undefined) merges.set(rowOf(change), { staying, now })
  }
  return merges
}

/** The record as if it had led to the current row, from one with the values that stay. */
export function mergedRecord(record: UndoRecord, merges: Merges): UndoRecord {
  const merge = merges.get(rowOf(record))
  if (merge === undefined || record.before === null) return record
  const values = fieldsOf(record.before).map((value, at) => merge.staying[at] ?? value)
  return { ...record, before: `(${values.join()})`, after: merge.now }
}
