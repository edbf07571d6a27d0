import type { SqlConnection, SqlDriver, SqlValue } from '@lockstep/drivers'
import { matchingLiterals } from '../undecided/literal-matching.ts'
import { bare, isAlike, splitAt, tokensOf } from '../undecided/tokens.ts'
import { type ChangeLog, pendingChangeOf, type Shape } from '../undecided/undo-log.ts'

/** The undo log, as the transaction that has locked the database sees it. */
export function sqliteUndoLog(driver: SqlDriver, connection: SqlConnection): ChangeLog {
  return {
    driver,
    shapeOf: (name) => shapeOf(connection, bare(name.at(-1))),
    async state(tables) {
      const { rows } = await connection.query(
        'select named.key as item, change.* from json_each(?) named join lockstep_change change on relation = named.value',
        [JSON.stringify(tables.map(({ name }) => name))],
      )
      return { time: '', changes: rows.map(pendingChangeOf), traces: [], pendingTraces: [] }
    },
    // One image at a time, because the affinity of a union's column is undefined.
    matching: (test, images, { values }) =>
      matchingLiterals(test, images, values, 1, async (sql, bound) => {
        const { rows } = await connection.execute(sql, bound as readonly SqlValue[])
        return rows.map((row) => row['lockstep_image'])
      }).catch(() => undefined),
  }
}

async function shapeOf(connection: SqlConnection, name: string): Promise<Shape | undefined> {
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
    columns: columns.map(({ name: column, type, hidden, dflt_value: fallback }) => {
      const definition =
        definitions.find(([first]) => isAlike(first?.parts[0], String(column))) ?? []
      const collation = splitAt(definition, 'collate')[1]?.[0]?.parts[0] ?? 'binary'
      const isStored = hidden === '0'
      return {
        name: String(column),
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
