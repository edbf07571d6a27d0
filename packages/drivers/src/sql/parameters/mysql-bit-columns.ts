/**
 * A bigint is stored as a string, because an `ENUM` would take a number for a position, and MySQL's `JSON` refuses
 * one. Only a `BIT` column needs the number: it would store the string's characters.
 *
 * A select of no rows describes the columns. Unlike the catalog, it takes no snapshot and knows temporary tables.
 */
import { warnOnce } from '@lockstep/process/internal'
import type { MysqlReply } from '../mysql-formats.ts'
import type { SqlValue } from '../port.ts'
import { codeOf } from '../sql-code.ts'
import type { Placeholder, Syntax } from './mysql-syntax.ts'

type Query = (sql: string) => Promise<MysqlReply>

interface Field {
  readonly columnType?: number
}

const bitType = 16
const cachedMax = 500
const modifiers = new Set(['low_priority', 'high_priority', 'delayed', 'ignore', 'into'])
const endsTable = new Set(['(', 'partition', 'value', 'values', 'select', 'set'])

/** Remembers the columns of the tables that one client writes bigints to. */
export class BitColumns {
  readonly #fieldsBySelect = new Map<string, readonly Field[]>()

  /** The placeholders that store a bigint in a `BIT` column. Warns if a column's type is unknown. */
  async placeholdersIn(
    syntax: Syntax,
    values: readonly SqlValue[],
    query: Query,
  ): Promise<ReadonlySet<Placeholder>> {
    const stored = syntax.placeholders.filter(
      ({ column }, position) => column !== undefined && typeof values[position] === 'bigint',
    )
    if (stored.length === 0) return new Set()
    const { tables, inserted } = targetOf(syntax)
    const assigned = stored.flatMap(({ column }) => (typeof column === 'string' ? [column] : []))
    const list = [...(assigned.length < stored.length ? [inserted] : []), ...assigned]
    const fields = canDescribe(syntax, tables)
      ? await this.#describe(`select ${list.join()} from ${tables} limit 0`, query)
      : []
    if (fields.length === 0)
      warnOnce(
        'a bigint is stored as a string in a column whose type could not be read. That is wrong only for a BIT column, which needs #{flags, jdbcType=BIGINT} or a cast',
      )
    return new Set(
      stored.filter(({ column = 0 }) => {
        const at = typeof column === 'number' ? column : assigned.indexOf(column) - assigned.length
        return fields.at(at)?.columnType === bitType
      }),
    )
  }

  /** Forgets all columns if the statement may change them. */
  note(sql: string): void {
    if (this.#fieldsBySelect.size === 0) return
    if (/^\s*(?:alter|create|drop|rename|use)\b/i.test(codeOf(sql, 'mysql')))
      this.#fieldsBySelect.clear()
  }

  async #describe(select: string, query: Query): Promise<readonly Field[]> {
    const known = this.#fieldsBySelect.get(select)
    if (known !== undefined) return known
    try {
      const fields = ((await query(select))[1] ?? []) as readonly Field[]
      if (this.#fieldsBySelect.size === cachedMax) this.#fieldsBySelect.clear()
      this.#fieldsBySelect.set(select, fields)
      return fields
    } catch (error) {
      // A missing privilege or a wrong name leaves the transaction intact. The statement itself may still succeed.
      if (/^(?:42|23|3D)/.test((error as { readonly sqlState?: string }).sqlState ?? '')) return []
      throw error
    }
  }
}

/** A select would change these counts, and the server may read a subquery's rows while it plans. */
function canDescribe({ sql, tokens }: Syntax, tables: string): boolean {
  const readsCounts = /\b(?:row_count|found_rows)\s*\(/i.test(codeOf(sql, 'mysql'))
  return (
    !readsCounts && tokens[0]?.text !== 'with' && !/\?|\bselect\b/i.test(codeOf(tables, 'mysql'))
  )
}

/** The SQL of the tables that a statement writes to, and of an insert's columns. */
function targetOf({ sql, tokens }: Syntax): { readonly tables: string; readonly inserted: string } {
  const between = (first: number, last: number): string =>
    sql.slice((tokens[first]?.at ?? 0) + (tokens[first]?.text.length ?? 0), tokens[last]?.at)
  const isUpdate = tokens[0]?.text === 'update'
  const start = tokens.findIndex(({ text }, index) => index > 0 && !modifiers.has(text)) - 1
  const end = tokens.findIndex(({ text }) => (isUpdate ? text === 'set' : endsTable.has(text)))
  const closing = (from: number): number =>
    tokens.findIndex(({ text }, index) => index > from && text === ')')
  const list = tokens[end]?.text === 'partition' ? closing(end) + 1 : end
  return {
    tables: between(start, end),
    inserted: tokens[list]?.text === '(' ? between(list, closing(list)) : '*',
  }
}
