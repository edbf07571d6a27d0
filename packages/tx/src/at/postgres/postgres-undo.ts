import type { PostgresConnection } from '../../postgres/postgres-pool.ts'
import { TxError } from '../../tx-error.ts'
import type { Image, RowChange } from '../row-change.ts'
import type { UndoTransaction } from '../undo.ts'

/** A column, with its name quoted where it needs that. */
interface Column {
  readonly name: string
  readonly isKey: boolean
  /** The database computes it, and accepts no other value. */
  readonly isGenerated: boolean
  /** It gets a value only when the row appears. */
  readonly isFixed: boolean
}

const columnsOf = `
select quote_ident(a.attname) as name,
  coalesce(a.attnum = any (i.indkey::int2[]), false) as "isKey",
  a.attgenerated <> '' as "isGenerated",
  a.attidentity = 'a' as "isFixed"
from pg_attribute a
left join pg_index i on i.indrelid = a.attrelid and i.indisprimary
where a.attrelid = $1::regclass and a.attnum > 0 and not a.attisdropped
order by a.attnum`

/** Reads and restores the rows of one branch by their images. An image is the text of the whole row. */
export class PostgresUndo implements UndoTransaction {
  readonly #connection: Pick<PostgresConnection, 'query'>
  readonly #branch: string
  readonly #columns = new Map<string, readonly Column[]>()

  constructor(connection: Pick<PostgresConnection, 'query'>, branch: string) {
    this.#connection = connection
    this.#branch = branch
  }

  async changes(): Promise<readonly RowChange[]> {
    const { rows } = await this.#connection.query(
      `select lockstep.full_name(relation) as table, key, before, after
       from lockstep.change where branch = $1 order by position desc`,
      [this.#branch],
    )
    return rows as readonly RowChange[]
  }

  async lock(changes: readonly RowChange[]): Promise<readonly Image[]> {
    const [first] = changes
    if (first === undefined) return []
    const { table } = first
    const same = await this.#sameKey(table)
    const { rows } = await this.#connection.query(
      `select given.position, t::text as image from ${given(table)} join ${table} t on ${same} for update of t`,
      [imagesOf(changes.map(({ before, after }) => after ?? before))],
    )
    const found = rows as readonly { readonly position: number; readonly image: string }[]
    const images = new Map(found.map(({ position, image }) => [position, image]))
    return changes.map((_, at) => images.get(at + 1) ?? null)
  }

  async restore(changes: readonly RowChange[]): Promise<void> {
    const [first] = changes
    if (first === undefined) return
    if (first.before === null) await this.#remove(first.table, changes)
    else if (first.after === null) await this.#insert(first.table, changes)
    // Unique values may have moved from row to row, so the order counts.
    else for (const change of changes) await this.#update(change)
  }

  async #remove(table: string, changes: readonly RowChange[]): Promise<void> {
    const same = await this.#sameKey(table)
    await this.#connection.query(`delete from ${table} t using ${given(table)} where ${same}`, [
      imagesOf(changes.map(({ after }) => after)),
    ])
  }

  async #insert(table: string, changes: readonly RowChange[]): Promise<void> {
    const names = (await this.#columnsOf(table))
      .filter(({ isGenerated }) => !isGenerated)
      .map(({ name }) => name)
    const values = names.map((name) => `(given.r).${name}`).join(', ')
    await this.#expect(
      `insert into ${table} as t (${names.join(', ')}) overriding system value
       select ${values} from ${given(table)} returning t::text as image`,
      changes,
    )
  }

  async #update(change: RowChange): Promise<void> {
    const { table } = change
    const sets = (await this.#columnsOf(table))
      .filter(({ isKey, isGenerated, isFixed }) => !isKey && !isGenerated && !isFixed)
      .map(({ name }) => `${name} = (given.r).${name}`)
    const same = await this.#sameKey(table)
    await this.#expect(
      `update ${table} t set ${sets.join(', ')} from ${given(table)} where ${same} returning t::text as image`,
      [change],
    )
  }

  /** Runs a statement, and makes sure that the rows are exactly as they were. */
  async #expect(sql: string, changes: readonly RowChange[]): Promise<void> {
    const before = changes.map((change) => change.before)
    const { rows } = await this.#connection.query(sql, [imagesOf(before)])
    const now = new Set((rows as readonly { readonly image: string }[]).map(({ image }) => image))
    const lost = changes.find((change) => change.before !== null && !now.has(change.before))
    if (lost === undefined) return
    const text = `the row ${lost.key} of ${lost.table} did not get its old values back. Does a trigger change it?`
    throw new TxError('cannot-undo', text)
  }

  async #sameKey(table: string): Promise<string> {
    const columns = await this.#columnsOf(table)
    return columns
      .filter(({ isKey }) => isKey)
      .map(({ name }) => `t.${name} = (given.r).${name}`)
      .join(' and ')
  }

  async #columnsOf(table: string): Promise<readonly Column[]> {
    const known = this.#columns.get(table)
    if (known !== undefined) return known
    const columns = (await this.#connection.query(columnsOf, [table])).rows as readonly Column[]
    this.#columns.set(table, columns)
    return columns
  }
}

/** The images of `$1` as rows of their table, with their positions from 1. */
function given(table: string): string {
  return `(
    select position::int, image::${table} as r
    from json_array_elements_text($1::json) with ordinality given(image, position) offset 0
  ) given`
}

function imagesOf(images: readonly Image[]): string {
  return JSON.stringify(images)
}
