import type { Statement } from '../../sql/sql-database.ts'
import { TxError } from '../../core/tx-error.ts'
import type { Image, RowChange } from '../row-change.ts'
import type { UndoTransaction } from '../undo.ts'
import { type Column, type Engine, imageOf, keyOf, quoted, type Table } from './engine.ts'

/** What the rollback of one branch works with. */
interface UndoOptions {
  readonly engine: Engine
  readonly run: Statement
  readonly tables: readonly Table[]
  readonly forUpdate: string
  readonly branch: string
}

/** Every form that a trigger writes. Nothing else from an undo record gets into a statement. */
const literal =
  /^(?:null|-?[\d.]+(?:e[+-]?\d+)?|(?:_\w+ )?x'[\da-f]*'|cast\(x'[\da-f]*' as text\)|from_unixtime\([\d.]+\))$/i

/** Reads and restores the rows of one branch. An image is a list of SQL literals, one for each column. */
export class LiteralUndo implements UndoTransaction {
  readonly #options: UndoOptions

  constructor(options: UndoOptions) {
    this.#options = options
  }

  async changes(): Promise<readonly RowChange[]> {
    const { run, branch } = this.#options
    const sql = 'select * from lockstep_change where branch = ? order by position desc'
    return (await run(sql, [branch])).map((row) => ({
      table: String(row['relation']),
      key: String(row['row_key']),
      before: row['image_before'] as Image,
      after: row['image_after'] as Image,
    }))
  }

  async lock(changes: readonly RowChange[]): Promise<readonly Image[]> {
    const images: Image[] = []
    for (const change of changes) images.push(await this.#imageNow(change))
    return images
  }

  async restore(changes: readonly RowChange[]): Promise<void> {
    for (const change of changes) {
      await this.#options.run(this.#restoring(change, await this.#imageNow(change)))
      if ((await this.#imageNow(change)) === change.before) continue
      const text = `the row ${change.key} of ${change.table} did not get its old values back`
      throw new TxError('cannot-undo', text)
    }
  }

  #restoring(change: RowChange, now: Image): string {
    const table = quoted(change.table)
    if (change.before === null) return `delete from ${table} ${this.#where(change)}`
    const { columns } = this.#tableOf(change)
    const sets = equations(change, columns, change.before)
    if (now !== null) return `update ${table} set ${sets.join(', ')} ${this.#where(change)}`
    const names = columns.map(({ name }) => quoted(name))
    return `insert into ${table} (${names.join(', ')}) values (${change.before})`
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
    return `where ${equations(change, keyOf(this.#tableOf(change)), change.key).join(' and ')}`
  }

  #tableOf(change: RowChange): Table {
    const table = this.#options.tables.find(({ name }) => name === change.table)
    if (table === undefined) throw misfit(change)
    return table
  }
}

/** `column = literal` for each column. */
function equations(
  change: RowChange,
  columns: readonly Column[],
  image: string,
): readonly string[] {
  const values = image.split(',')
  if (values.length !== columns.length || !values.every((one) => literal.test(one)))
    throw misfit(change)
  return columns.map(({ name }, at) => `${quoted(name)} = ${values[at]}`)
}

function misfit({ table }: RowChange): TxError {
  return new TxError(
    'cannot-undo',
    `an undo record does not fit the table ${table}. Was the table altered?`,
  )
}
