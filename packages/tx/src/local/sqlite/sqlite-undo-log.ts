import type { SqlConnection, SqlDriver, SqlValue, TextRow } from '@lockstep/drivers'
import { literalsIn } from '../image-literals.ts'
import { bindPositionally } from '../undecided/parameters.ts'
import { isOtherBranch, type Reader } from '../undecided/reader.ts'
import { bare, inBackticks, isAlike, splitAt, tokensOf } from '../undecided/tokens.ts'
import {
  branchChangesOf,
  type ChangeQuery,
  type LockedTable,
  type SentStatement,
  type Shape,
  type ShapeColumn,
  type UndoLog,
} from '../undecided/undo-log.ts'
import { encodeImage, quoteText } from './sqlite-images.ts'

interface SqliteColumn extends ShapeColumn {
  /** Gives a literal the column's affinity and collation. */
  typed(literal: string): string
}

interface SqliteShape extends Shape {
  readonly columns: readonly SqliteColumn[]
}

const isLatest = `position = (select max(position) from lockstep_change
  where relation = record.relation and row_key = record.row_key)`

/** The undo log, as the transaction that has locked the database sees it. It must exist. */
export function sqliteUndoLog(
  driver: SqlDriver,
  connection: SqlConnection,
  reader: Reader,
): UndoLog<SqliteShape> {
  const isLockOn = ({ name }: Shape): string =>
    `relation = ${quoteText(name)} and ${isOtherBranch(reader, quoteText)}`
  return {
    driver,
    isOutside: false,
    exists: async () => true,
    shapeOf: (name) => shapeOf(connection, bare(name.at(-1))),
    activity: async (tables) => ({ time: '', relations: tables.map(({ name }) => [name]) }),
    // Nothing can end while a statement waits, so the first conflict decides.
    async changes(query, statement) {
      const { rows } =
        await connection.query(`select position as trace, * from lockstep_change record
        where ${isLockOn(query.shape)} and ${query.images === 'all' ? 'true' : isLatest}`)
      try {
        for (const row of rows)
          if (await passes(connection, query, row, statement)) return [branchChangesOf(row)]
        return []
      } catch {
        return undefined
      }
    },
    rowKey,
    hasKeyAmong: (_, keys) => `lockstep_key in (${keys.map(quoteText).join()})`,
    isUnlocked: async (table) =>
      `not exists (select 1 from lockstep_change where ${isLockOn(table.shape)} and row_key = ${rowKey(table)})`,
  }
}

function rowKey({ shape, alias }: LockedTable): string {
  const key = shape.columns.filter(({ isKey }) => isKey)
  return encodeImage(key.map(({ name }) => ({ value: `${alias}.${inBackticks(name)}` })))
}

/** Tests one image at a time, because the affinity of a union's column is undefined. One that does not fit passes. */
async function passes(
  connection: SqlConnection,
  { shape, test, images }: ChangeQuery<SqliteShape>,
  record: TextRow,
  statement: SentStatement,
): Promise<boolean> {
  const stored = shape.columns.filter(({ isStored }) => isStored)
  for (const image of [record['image_after'], images === 'all' && record['image_before']]) {
    if (typeof image !== 'string') continue
    const literals = literalsIn(image, stored.length)
    if (literals === undefined || test === undefined) return true
    const fields = stored.flatMap((column, at) =>
      test.columns.has(column)
        ? `, ${column.typed(literals[at] ?? 'null')} as ${inBackticks(column.name)}`
        : [],
    )
    const values: SqlValue[] = [String(record['row_key'])]
    const where = bindPositionally(test.condition, statement, values)
    const sql = `select 1 from (select ? as lockstep_key${fields.join('')}) as ${test.alias} where ${where}`
    if ((await connection.execute(sql, values)).rows.length > 0) return true
  }
  return false
}

async function shapeOf(connection: SqlConnection, name: string): Promise<SqliteShape | undefined> {
  const rowsOf = async (sql: string) => (await connection.query(sql, [name])).rows
  const [table] = await rowsOf(
    "select name, type, sql from sqlite_schema where name = ? collate nocase and type in ('table', 'view')",
  )
  if (table === undefined) return undefined
  const columns = await rowsOf('select * from pragma_table_xinfo(?) order by cid')
  const indexes =
    await rowsOf(`select list.partial, json_group_array(iif(part.coll = 'BINARY' or list.origin <> 'c', part.name, null)) as names
    from pragma_index_list(?) list join pragma_index_xinfo(list.name) part
    where list."unique" and list.origin <> 'pk' and part.key group by list.name`)
  const sql = String(table['sql'])
  // No pragma has a column's collation.
  const definitions = splitAt(
    tokensOf(sql, 'sqlite', []).find(({ type }) => type === 'group')?.children ?? [],
    ',',
  )
  return {
    name: String(table['name']),
    columns: columns.map(({ name: column, type, pk, hidden, dflt_value: fallback }) => {
      const definition =
        definitions.find(([first]) => isAlike(first?.parts[0], String(column))) ?? []
      const collation = splitAt(definition, 'collate')[1]?.[0]?.parts[0] ?? 'binary'
      const isStored = hidden === '0'
      return {
        name: String(column),
        isKey: pk !== '0',
        isStored,
        isComparable: isStored,
        isFresh: isStored && (fallback?.includes('random') ?? true),
        typed: (literal) => `${withAffinity(literal, type ?? '')} collate ${collation}`,
      }
    }),
    keys: [
      columns.filter(({ pk }) => pk !== '0').map((one) => String(one['name'])),
      ...indexes.map(({ names, partial }) => [
        ...(JSON.parse(String(names)) as (string | null)[]),
        ...(partial === '1' ? [null] : []),
      ]),
    ].filter((key) => key.length > 0),
    isEnabled: table['type'] === 'table',
    definition: table['type'] === 'view' ? sql : null,
  }
}

/** A cast gives an affinity, by which `id = '1'` finds the number 1. A string's literal is a cast, and `+` removes its affinity. */
function withAffinity(literal: string, type: string): string {
  if (/char|clob|text/i.test(type)) return literal
  const isNumeric = /^[-\d]/.test(literal) && !/^$|blob|any/i.test(type)
  return isNumeric ? `cast(${literal} as numeric)` : `+${literal}`
}
