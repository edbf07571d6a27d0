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
  type Table,
} from './engine.ts'
import { copiedJson, jsonColumnsOf } from './json-copies.ts'

/** The context of one branch's rollback. */
interface UndoOptions {
  readonly engine: Engine
  /** The runner from `Engine.beginUndo`. */
  readonly run: Statement
  readonly tables: readonly Table[]
  readonly forUpdate: string
  readonly branch: string
  readonly rules: AtRules
}

/** Every form that a trigger writes. Nothing else from an undo record gets into a statement. */
const literal =
  /^(?:null|-?[\d.]+(?:e[+-]?\d+)?|(?:_\w+ )?x'[\da-f]*'|cast\(x'[\da-f]*' as text\)|from_unixtime\([\d.]+\))$/i

/** Reads and restores the rows of one branch. An image is a list of SQL literals, one for each column. */
export class LiteralUndo implements UndoTransaction {
  readonly #options: UndoOptions
  readonly #foreignKeys = new Map<string, readonly ForeignKeyColumn[]>()
  /** The oldest change of each row that is not fully undone yet. */
  readonly #pending = new Map<string, RowChange>()
  /** The position of each change's undo record. */
  readonly #positions = new Map<RowChange, string>()
  #group: readonly RowChange[] = []

  constructor(options: UndoOptions) {
    this.#options = options
  }

  async changes(): Promise<readonly RowChange[]> {
    const { run, branch, tables } = this.#options
    const withJson = tables.filter((table) => jsonColumnsOf(table).length > 0)
    const sql = `select position, relation, row_key, image_before, image_after
      from lockstep_change where branch = ? order by position desc`
    for (const row of await run(sql, [branch])) {
      const change = {
        table: String(row['relation']),
        key: String(row['row_key']),
        before: row['image_before'] as Image,
        after: row['image_after'] as Image,
        isInexact: withJson.some(({ name }) => name === row['relation']),
      }
      this.#positions.set(change, String(row['position']))
      this.#pending.set(rowOf(change), change)
    }
    return [...this.#positions.keys()]
  }

  async lock(changes: readonly RowChange[]): Promise<readonly Image[]> {
    for (const done of this.#group)
      if (this.#pending.get(rowOf(done)) === done) this.#pending.delete(rowOf(done))
    this.#group = changes
    const images: Image[] = []
    for (const change of changes) images.push(await this.#imageNow(change))
    return images
  }

  async restore(changes: readonly RowChange[]): Promise<void> {
    for (const change of changes) {
      if (change.before === null && (await this.#mustStay(change))) continue
      await this.#write(change)
      if ((await this.#imageNow(change)) === change.before) continue
      const text = `the row ${change.key} of ${change.table} did not get its old values back`
      throw new TxError('cannot-undo', text)
    }
  }

  /** Whether deleting this new row would cascade to another writer's row, and an operator has chosen `keep`. */
  async #mustStay(change: RowChange): Promise<boolean> {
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

  async #write(change: RowChange): Promise<void> {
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
    change: RowChange,
    keys: readonly ForeignKeyColumn[],
  ): Promise<readonly Pick<RowChange, 'table' | 'key'>[]> {
    const { engine, run, tables } = this.#options
    const children: Pick<RowChange, 'table' | 'key'>[] = []
    for (const first of keys) {
      const { id, child } = first
      const columns = keys.filter((one) => one.id === id && one.child === child)
      if (columns[0] !== first) continue
      const listOf = (side: 'from' | 'to'): string => columns.map((one) => quoted(one[side])).join()
      const key = tables.filter(({ name }) => name === child).flatMap(keyOf)
      const rows = await run(
        `select ${key.length === 0 ? "''" : imageOf(engine, 't', key)} as row_key from ${quoted(child)} t
         where (${listOf('from')}) in (select ${listOf('to')} from ${quoted(change.table)} ${this.#where(change)})
         limit ${change.before === null ? rowsMax + 1 : 2}`,
      )
      children.push(...rows.map((row) => ({ table: child, key: String(row['row_key']) })))
    }
    return children
  }

  #restoreStatement(change: RowChange, now: Image): string {
    const name = quoted(change.table)
    if (change.before === null) return `delete from ${name} ${this.#where(change)}`
    const table = this.#tableOf(change)
    const { columns } = table
    const literals = literalsOf(change, columns, change.before)
    const values = columns.map((column, at) =>
      jsonColumnsOf(table).includes(column) && literals[at] !== 'null'
        ? copiedJson(table, column, String(this.#positions.get(change)))
        : literals[at],
    )
    if (now !== null)
      return `update ${name} set ${equations(columns, values).join(', ')} ${this.#where(change)}`
    const names = columns.map((column) => quoted(column.name))
    return `insert into ${name} (${names.join(', ')}) values (${values.join()})`
  }

  async #imageNow(change: RowChange): Promise<Image> {
    const { engine, run, forUpdate } = this.#options
    const image = imageOf(engine, 't', this.#tableOf(change).columns)
    const [row] = await run(
      `select ${image} as image from ${quoted(change.table)} t ${this.#where(change)} ${forUpdate}`,
    )
    return row === undefined ? null : (row['image'] as Image)
  }

  #where(change: RowChange): string {
    const key = keyOf(this.#tableOf(change))
    return `where ${equations(key, literalsOf(change, key, change.key)).join(' and ')}`
  }

  #tableOf(change: RowChange): Table {
    const table = this.#options.tables.find(({ name }) => name === change.table)
    if (table === undefined) throw schemaMismatch(change)
    return table
  }
}

/** The literal of each column in an image. */
function literalsOf(
  change: RowChange,
  columns: readonly Column[],
  image: string,
): readonly string[] {
  const values = image.split(',')
  if (values.length !== columns.length || !values.every((one) => literal.test(one)))
    throw schemaMismatch(change)
  return values
}

/** `column = value` for each column. */
function equations(
  columns: readonly Column[],
  values: readonly (string | undefined)[],
): readonly string[] {
  return columns.map(({ name }, at) => `${quoted(name)} = ${values[at]}`)
}

function schemaMismatch({ table }: RowChange): TxError {
  return new TxError(
    'cannot-undo',
    `an undo record does not fit the table ${table}. Was the table altered?`,
  )
}
