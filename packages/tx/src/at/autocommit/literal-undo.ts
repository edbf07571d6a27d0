import type { Statement } from '../../local/port.ts'
import { TxError } from '../../core/tx-error.ts'
import { type Image, type RowChange, rowOf, rowsMax } from '../row-change.ts'
import type { AtRules } from '../rules.ts'
import { type UndoTransaction, undoWithChildren } from '../undo.ts'
import {
  type ForeignKeyColumn,
  type Column,
  type Engine,
  imageOf,
  keyOf,
  quoted,
} from './engine.ts'
import type { RecordedColumn, UndoRecord } from './undo-records.ts'

/** The context of one branch's rollback. */
interface UndoOptions {
  readonly engine: Engine
  /** The runner from `Engine.beginUndo`. */
  readonly run: Statement
  /** The latest first. */
  readonly records: readonly UndoRecord[]
  readonly forUpdate: string
  readonly rules: AtRules
}

/** Reads and restores the rows of one branch. An image is a list of SQL literals, one for each column. */
export class LiteralUndo implements UndoTransaction<UndoRecord> {
  readonly #options: UndoOptions
  readonly #foreignKeys = new Map<string, readonly ForeignKeyColumn[]>()
  /** The oldest change of each row that is not fully undone yet. */
  readonly #pending = new Map<string, RowChange>()
  readonly #columns = new Map<string, readonly Column[]>()
  #group: readonly RowChange[] = []

  constructor(options: UndoOptions) {
    this.#options = options
  }

  changes(): Promise<readonly UndoRecord[]> {
    const { records } = this.#options
    for (const record of records) this.#pending.set(rowOf(record), record)
    return Promise.resolve(records)
  }

  async lock(changes: readonly UndoRecord[]): Promise<readonly Image[]> {
    for (const done of this.#group)
      if (this.#pending.get(rowOf(done)) === done) this.#pending.delete(rowOf(done))
    this.#group = changes
    const images: Image[] = []
    for (const change of changes) images.push(await this.#imageNow(change))
    return images
  }

  async restore(changes: readonly UndoRecord[]): Promise<void> {
    for (const change of changes) {
      if (change.before === null && (await this.#mustStay(change))) continue
      await this.#write(change)
      if ((await this.#imageNow(change)) === change.before) continue
      const text = `the row ${change.key} of ${change.table} did not get its old values back`
      throw new TxError('cannot-undo', text)
    }
  }

  /** Whether deleting this new row would cascade to another writer's row, and an operator has chosen `keep`. */
  async #mustStay(change: UndoRecord): Promise<boolean> {
    const cascading = (await this.#keysTo(change.table)).filter(({ cascades }) => cascades === '1')
    const foreignChild = (await this.#childrenOf(change, cascading)).find(
      (one) => !this.#pending.has(rowOf(one)),
    )
    if (
      foreignChild === undefined ||
      undoWithChildren(change, foreignChild, this.#options.rules) === 'restore'
    )
      return false
    // A row that stays is no longer pending, so its own parents stay too.
    this.#pending.delete(rowOf(change))
    return true
  }

  async #write(change: UndoRecord): Promise<void> {
    const { engine, run } = this.#options
    const sql = this.#restoreStatement(change, await this.#imageNow(change))
    const keys = engine.withoutForeignKeys === undefined ? [] : await this.#keysTo(change.table)
    const children = keys.some(({ child }) => child === change.table)
      ? await this.#childrenOf(change, keys)
      : []
    // InnoDB lets a row refer to itself, and then counts that as a reason to keep the row as it is.
    const isOwnChild = children.length > 0 && children.every((one) => rowOf(one) === rowOf(change))
    await (isOwnChild && engine.withoutForeignKeys ? engine.withoutForeignKeys(run, sql) : run(sql))
  }

  async #keysTo(table: string): Promise<readonly ForeignKeyColumn[]> {
    const { engine, run } = this.#options
    const keys = this.#foreignKeys.get(table) ?? (await engine.foreignKeysTo(run, table))
    this.#foreignKeys.set(table, keys)
    return keys
  }

  /** The rows that refer to a row. An update needs only two of each key, to tell whether there are others. */
  async #childrenOf(
    change: UndoRecord,
    keys: readonly ForeignKeyColumn[],
  ): Promise<readonly Pick<RowChange, 'table' | 'key'>[]> {
    const { engine, run } = this.#options
    const children: Pick<RowChange, 'table' | 'key'>[] = []
    for (const first of keys) {
      const { id, child } = first
      const columns = keys.filter((one) => one.id === id && one.child === child)
      if (columns[0] !== first) continue
      const listOf = (side: 'from' | 'to'): string => columns.map((one) => quoted(one[side])).join()
      const all = this.#columns.get(child) ?? (await engine.columns(run, child))
      this.#columns.set(child, all)
      const key = keyOf({ columns: all })
      const rows = await run(
        `select ${key.length === 0 ? "''" : imageOf(engine, 't', key)} as row_key from ${quoted(child)} t
         where (${listOf('from')}) in (select ${listOf('to')} from ${quoted(change.table)} ${this.#where(change)})
         limit ${change.before === null ? rowsMax + 1 : 2}`,
      )
      children.push(...rows.map((row) => ({ table: child, key: String(row['row_key']) })))
    }
    return children
  }

  #restoreStatement(change: UndoRecord, now: Image): string {
    const name = quoted(change.table)
    if (change.before === null) return `delete from ${name} ${this.#where(change)}`
    const { columns } = change
    const values = columns.map(({ oldValue }) => oldValue)
    if (now !== null)
      return `update ${name} set ${equations(columns, values).join(', ')} ${this.#where(change)}`
    const names = columns.map((column) => quoted(column.name))
    return `insert into ${name} (${names.join(', ')}) values (${values.join()})`
  }

  async #imageNow(change: UndoRecord): Promise<Image> {
    const { engine, run, forUpdate } = this.#options
    const image = imageOf(engine, 't', change.columns)
    const [row] = await run(
      `select ${image} as image from ${quoted(change.table)} t ${this.#where(change)} ${forUpdate}`,
    )
    if (row === undefined) return null
    const now = String(row['image'])
    if (now === change.after || now === change.before) return now
    for (const recorded of [change.before, change.after])
      if (recorded !== null && (await this.#isRewritten(change, recorded, now))) return recorded
    return now
  }

  /** Whether the row has the values of an image, and only a wider column writes them otherwise, such as 1.50 for 1.5. */
  async #isRewritten(change: UndoRecord, image: string, now: string): Promise<boolean> {
    const [recorded, current] = [image.split(','), now.split(',')]
    const differs = (_: unknown, at: number): boolean => recorded[at] !== current[at]
    const columns = change.columns.filter(differs)
    if (!columns.every(mayBeWider)) return false
    const same = equations(columns, recorded.filter(differs)).join(' and ')
    const sql = `select 1 from ${quoted(change.table)} ${this.#where(change)} and ${same}`
    return (await this.#options.run(sql)).length > 0
  }

  #where(change: UndoRecord): string {
    return `where ${equations(keyOf(change), change.key.split(',')).join(' and ')}`
  }
}

/** A type does not include its precision. */
function mayBeWider({ type, recordedType }: RecordedColumn): boolean {
  return type !== recordedType || /^(?:decimal|datetime|time)/.test(type)
}

/** `column = value` for each column. */
function equations(
  columns: readonly Column[],
  values: readonly (string | undefined)[],
): readonly string[] {
  return columns.map(({ name }, at) => `${quoted(name)} = ${values[at]}`)
}
