import { asciiLowercase } from '../../local/ascii-lowercase.ts'
import { quotes } from '../../local/masked-sql.ts'
import type { Statement } from '../../local/port.ts'
import { guardedTable, lockCheckingBody } from '../../local/sqlite/global-locks.ts'
import { TxError } from '../../core/tx-error.ts'
import type { ForeignKeyColumn, Engine, Table } from '../autocommit/engine.ts'

const text = (value: string): string => `'${value.replaceAll("'", "''")}'`

/** The row of `lockstep_writer` never commits. So only the connection of the branch sees it. */
const branch = '(select branch from lockstep_writer)'

/** Any column can hold any type. `quote` would cut a string at its first NUL. */
const literalOf = (value: string): string =>
  `iif(typeof(${value}) = 'text', 'cast(x''' || hex(${value}) || ''' as text)', quote(${value}))`

const foreignKeys = "sqlite_schema s join pragma_foreign_key_list(s.name) f where s.type = 'table'"

/** Triggers and catalog of SQLite. */
export const sqliteEngine: Engine = {
  schema: [
    'create table if not exists lockstep_writer (branch text not null)',
    `create table if not exists ${guardedTable} (own text not null)`,
    // A position is never reused. Otherwise a late statement of an undone branch could hide its changes.
    `create table if not exists lockstep_change (
      position integer primary key autoincrement,
      branch text not null,
      relation text not null,
      row_key text not null,
      image_before text,
      image_after text
    )`,
    'create index if not exists lockstep_change_branch on lockstep_change (branch)',
    'create index if not exists lockstep_change_row on lockstep_change (relation, row_key)',
  ],
  quotes: quotes.sqlite,
  branch,
  imageBytesMax: String(2 ** 25),
  check: () => Promise.resolve(),
  names: () => Promise.resolve({ database: 'main', key: asciiLowercase }),
  tables,
  foreignKeysTo,
  indirectNames: async (run) => {
    const sql = `select name from sqlite_schema where type = 'view' union select f."table" from ${foreignKeys}`
    return (await run(sql)).map(({ name }) => String(name))
  },
  literals: (values) => values.map(({ value }) => literalOf(value)).join(" || ',' || "),
  text,
  triggerBody: (statements) => `when exists ${branch} begin ${statements.join('; ')}; end`,
  guardBody: (table, keys) => lockCheckingBody(table, keys, text),
  failIf: (condition, reason) => `select raise(abort, ${text(reason)}) where ${condition}`,
  recording: async (run, id, work) => {
    // Without this setting, `REPLACE` deletes rows and runs no trigger. It stays on for the connection.
    await run('pragma recursive_triggers = on')
    await run('insert into lockstep_writer values (?)', [id])
    const value = await work()
    await run('delete from lockstep_writer')
    return value
  },
  withFixedSettings: (_, work) => work(),
  beginUndo: async (run) => {
    await run('pragma defer_foreign_keys = on')
    // A table with `on conflict replace` would destroy the row of another writer.
    return (sql, values) => run(sql.replace(/^(?:insert|update)/, '$& or abort'), values)
  },
}

/** A foreign key that names no column refers to the primary key. */
async function foreignKeysTo(run: Statement, table: string): Promise<readonly ForeignKeyColumn[]> {
  const sql = `select f.id, s.name as child, f."from", f.on_delete not in ('NO ACTION', 'RESTRICT') as cascades,
      coalesce(f."to", (select name from pragma_table_info(f."table") where pk = f.seq + 1)) as "to"
    from ${foreignKeys} and f."table" = ? collate nocase and (select foreign_keys from pragma_foreign_keys)`
  return (await run(sql, [table])) as readonly unknown[] as readonly ForeignKeyColumn[]
}

async function tables(run: Statement): Promise<readonly Table[]> {
  const listed = await run(
    "select schema, name, type from pragma_table_list where type in ('table', 'virtual') and name not glob 'sqlite_*'",
  )
  const found: Table[] = []
  for (const row of listed) {
    const name = String(row['name'])
    if (row['type'] === 'virtual' || row['schema'] !== 'main') {
      const reason = `the table ${name} is virtual, temporary or attached, so no trigger sees its changes`
      throw new TxError('cannot-undo', reason)
    }
    const columns = await run('select name, pk from pragma_table_info(?) order by cid', [name])
    const triggers = await run(
      "select name from sqlite_schema where type = 'trigger' and tbl_name = ? collate nocase",
      [name],
    )
    found.push({
      name,
      columns: columns.map((one) => ({
        name: String(one['name']),
        isKey: Number(one['pk']) > 0,
        type: 'any',
      })),
      triggers: triggers.map((one) => String(one['name'])),
    })
  }
  return found
}
