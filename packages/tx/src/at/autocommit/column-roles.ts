import type { ColumnRole } from '../merged-row.ts'
import type { UndoConnection } from './current-image.ts'
import type { Table } from './engine.ts'
import { isOurs } from './triggers.ts'
import type { UndoRecord } from './undo-records.ts'

/** What the database does with the columns of undo records. Most rollbacks never ask, and so read no catalog. */
export class ColumnRoles {
  readonly #connection: UndoConnection
  readonly #tables = new Map<string, Table | undefined>()

  constructor(connection: UndoConnection) {
    this.#connection = connection
  }

  /** AT refuses to change a table with a trigger of the application, but one may have been created since. */
  async of({ table: name, columns }: UndoRecord): Promise<readonly ColumnRole[]> {
    const { engine, run } = this.#connection
    if (!this.#tables.has(name)) this.#tables.set(name, (await engine.tables(run, [name]))[0])
    const table = this.#tables.get(name)
    return columns.map((column) => {
      if (table?.automaticColumns?.includes(column.name) === true) return 'automatic'
      return table?.triggers.every(isOurs) === true ? 'plain' : 'unmergeable'
    })
  }

  /** MariaDB shows a trigger a new automatic time even if the update leaves the row as it is, as a locking read does. */
  async changesData(record: UndoRecord): Promise<boolean> {
    const [before, after] = [record.before?.split(','), record.after?.split(',')]
    if (record.before === record.after) return false
    if (before === undefined || after === undefined) return true
    return (await this.of(record)).some(
      (role, at) => role !== 'automatic' && before[at] !== after[at],
    )
  }
}
