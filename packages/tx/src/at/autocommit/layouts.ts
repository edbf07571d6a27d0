/**
 * An image lists values without the names of their columns. So `enable` stores each table's columns in
 * `lockstep_layout`, and a rollback after a migration still finds the column of each value.
 */
import * as v from 'valibot'
import { asciiJson, readStored } from '../../core/stored-value.ts'
import type { Statement } from '../../local/port.ts'
import type { Column, Engine, Table } from './engine.ts'

/** The columns in a table's undo records whose position is above `since`, if they have as many values. */
export interface Layout {
  readonly since: number
  readonly columns: readonly Column[]
}

const layoutTable = 'lockstep_layout'
const columnsSchema = v.array(v.object({ name: v.string(), isKey: v.boolean(), type: v.string() }))

/** Whether the database stores layouts. One that an earlier release has enabled does not. */
export function hasLayouts(engine: Engine, run: Statement): Promise<boolean> {
  return engine.hasTable(run, layoutTable)
}

/** A table's layouts, the latest first. */
export async function layoutsOf(run: Statement, table: string): Promise<readonly Layout[]> {
  const sql = `select since, layout from ${layoutTable} where relation = ? order by version desc`
  return (await run(sql, [table])).map(({ since, layout }) => ({
    since: Number(since),
    columns: readStored(layoutTable, columnsSchema, JSON.parse(String(layout))),
  }))
}

/** Stores the columns for a table's future undo records. `isRecorded`: its triggers have these columns already. */
export async function storeLayout(
  run: Statement,
  { name, columns }: Table,
  isRecorded: boolean,
): Promise<void> {
  const layout = asciiJson(columns)
  const earlier = await layoutsOf(run, name)
  const [latest] = earlier
  if (asciiJson(latest?.columns ?? []) === layout) return
  const pending = 'select max(position) as position from lockstep_change where relation = ?'
  const [last] = isRecorded && latest === undefined ? [] : await run(pending, [name])
  const since = Number(last?.['position'] ?? 0)
  await run(`replace into ${layoutTable} values (?, ?, ?, ?)`, [
    name,
    earlier.length,
    since,
    layout,
  ])
}

/**
 * Today's column for each recorded one, or `undefined` if it was dropped. A new column of the same type in the
 * place of a missing one counts as renamed.
 */
export function successorsOf(
  recorded: readonly Column[],
  current: readonly Column[],
): readonly (Column | undefined)[] {
  const indexIn = (columns: readonly Column[], { name }: Column): number =>
    columns.findIndex((one) => one.name.toLowerCase() === name.toLowerCase())
  let next = 0
  return recorded.map((column) => {
    const [same, inPlace] = [indexIn(current, column), current[next]]
    const isRenamed = inPlace?.type === column.type && indexIn(recorded, inPlace) < 0
    if (same < 0 && !isRenamed) return undefined
    next = (same < 0 ? next : same) + 1
    return current[next - 1]
  })
}
