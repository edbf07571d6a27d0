/**
 * The text of a MySQL `json` value does not say whether `1.10` is a decimal or `"2024-01-01"` a date, and the
 * server may parse a double to its neighbour. So an undo record also has a binary copy of the row's old documents,
 * as an array in its column `json_before`, and a rollback writes those back. Their text only detects a dirty write.
 */
import { type Column, quoted, type Table } from './engine.ts'

/** Only MySQL has any: `json` is a text type in MariaDB. */
export function jsonColumnsOf({ columns }: Pick<Table, 'columns'>): readonly Column[] {
  return columns.filter(({ type }) => type === 'json')
}

/** A trigger's expression for `json_before`. */
export function jsonCopyOf(table: Table): string {
  return `json_array(${jsonColumnsOf(table)
    .map(({ name }) => `old.${quoted(name)}`)
    .join(', ')})`
}

/** An expression for the old document of a column, from the undo record at this position. */
export function copiedJson(
  table: Pick<Table, 'columns'>,
  column: Column,
  position: string,
): string {
  const path = `$[${jsonColumnsOf(table).indexOf(column)}]`
  return `(select json_extract(json_before, '${path}') from lockstep_change where position = ${position})`
}
