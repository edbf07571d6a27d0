import { type ColumnRole, mergedRow } from '../merged-row.ts'
import type { Image } from '../row-change.ts'
import type { UndoConnection } from './current-image.ts'
import type { Table } from './engine.ts'
import { isOurs } from './triggers.ts'
import type { UndoRecord } from './undo-records.ts'

/** Merges rows by what the database does with their columns. Most rollbacks never ask, and so read no catalog. */
export class RowMerger {
  readonly #connection: UndoConnection
  readonly #mayMerge: boolean
  readonly #tables = new Map<string, Table | undefined>()

  constructor(connection: UndoConnection, mayMerge: boolean) {
    this.#connection = connection
    this.#mayMerge = mayMerge
  }

  /** The row's values without the change, or `undefined` for a dirty write. */
  async merge(change: UndoRecord, now: Image): Promise<readonly string[] | undefined> {
    const { before, after, hasGuessedColumns } = change
    if (before === null || after === null || now === null) return undefined
    if (!this.#mayMerge || hasGuessedColumns) return undefined
    const versions = { before: before.split(','), after: after.split(','), now: now.split(',') }
    return mergedRow(versions, await this.#rolesOf(change))
  }

  /** MariaDB shows a trigger a new automatic time even if the update leaves the row as it is, as a locking read does. */
  async changesData(change: UndoRecord): Promise<boolean> {
    const [before, after] = [change.before?.split(','), change.after?.split(',')]
    if (before === undefined || after === undefined) return true
    const roles = await this.#rolesOf(change)
    return roles.some((role, at) => role !== 'automatic' && before[at] !== after[at])
  }

  /** AT refuses to change a table with a trigger of the application, but one may have been created since. */
  async #rolesOf({ table: name, columns, after }: UndoRecord): Promise<readonly ColumnRole[]> {
    const { engine, run } = this.#connection
    if (!this.#tables.has(name)) this.#tables.set(name, (await engine.tables(run, [name]))[0])
    const table = this.#tables.get(name)
    const roles = columns.map(
      (): ColumnRole => (table?.triggers.every(isOurs) ? 'plain' : 'unmergeable'),
    )
    for (const [at, column] of columns.entries())
      if (
        table?.automaticColumns?.includes(column.name) &&
        !(await this.#isFuture(after?.split(',')[at]))
      )
        roles[at] = 'automatic'
    return roles
  }

  /** Such a time, in any time zone, is data that the branch has assigned to an automatic column. */
  async #isFuture(literal = 'null'): Promise<boolean> {
    const sql = `select 1 from dual where ${literal} > now() + interval 1 day`
    return (await this.#connection.run(sql)).length > 0
  }
}
