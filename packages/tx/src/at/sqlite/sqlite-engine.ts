import { asciiLowercase } from '../../local/ascii-lowercase.ts'
import type { Statement } from '../../local/port.ts'
import { guardedTable, lockCheckingBody } from '../../local/sqlite/global-locks.ts'
import { encodeImage, quoteText as text } from '../../local/sqlite/sqlite-images.ts'
import { TxError } from '../../core/tx-error.ts'
import type { Column, ForeignKeyColumn, Engine, Outline, Table } from '../autocommit/engine.ts'

/** The row of `lockstep_writer` never commits. So only the connection of the branch sees it. */
const branch = '(select branch from lockstep_writer)'

const foreignKeys = `sqlite_schema s join pragma_foreign_key_list(s.name) f
  where s.type = 'table' and s.sql like '%references%'`
const tableNamed = "select name from pragma_table_list(?) where type = 'table' and schema = 'main'"
const schemaVersion = '(select schema_version from pragma_schema_version)'

/** Triggers and catalog of SQLite. */
export function sqliteEngine(): Engine {
  let known = { version: '', keys: new Map<string, readonly ForeignKeyColumn[]>() }
  return {
    ...statements,
    // This scans the whole schema, and each rollback of an insert needs it.
    async foreignKeysTo(run, table) {
      const version = await keysVersion(run)
      if (version !== known.version) known = { version, keys: new Map() }
      const keys = known.keys.get(table) ?? (await foreignKeysTo(run, table))
      known.keys.set(table, keys)
      return keys
    },
  }
}

const statements: Omit<Engine, 'foreignKeysTo'> = {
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
  optionalSchema: [
    `create table if not exists lockstep_layout (
    relation text, version integer, since integer not null, layout text not null,
    primary key (relation, version)
  )`,
  ],
  insertId: 'cast(last_insert_rowid() as text)',
  lostState: /\b(?:total_)?changes(?=\s*\(\s*\))/i,
  dialect: 'sqlite',
  branch,
  imageBytesMax: String(2 ** 25),
  updateOrSkip: 'update or ignore',
  allTriggers:
    "select name, tbl_name as relation, sql as body from sqlite_schema where type = 'trigger'",
  check: () => Promise.resolve(),
  outline,
  tableNames,
  hasTable: async (run, name) => (await run(tableNamed, [name])).length > 0,
  tables,
  columns,
  fingerprint: () => schemaVersion,
  keysVersion,
  literals: encodeImage,
  text,
  triggerBody: (body) => `when exists ${branch} begin ${body.join('; ')}; end`,
  guardBody: (table, keys) => lockCheckingBody(table, keys, text),
  failIf: (condition, reason) => `select raise(abort, ${text(reason)}) where ${condition}`,
  recording: async (run, { branch: id, insertId }, work) => {
    // Without this setting, `REPLACE` deletes rows and runs no trigger. It stays on for the connection.
    await run('pragma recursive_triggers = on')
    // This also sets `last_insert_rowid()`.
    await run(`insert into lockstep_writer (rowid, branch) values (${insertId}, ?)`, [id])
    const value = await work()
    await run('delete from lockstep_writer')
    return value
  },
  withFixedSettings: (_, work) => work(),
  beginUndo: async (run) => {
    await run('pragma defer_foreign_keys = on')
    // A table with `on conflict replace` would destroy the row of another writer.
    return (sql, values) => run(sql.replace(/^(?:insert|update)(?! or )/, '$& or abort'), values)
  },
}

/** A foreign key that names no column refers to the primary key. */
async function foreignKeysTo(run: Statement, table: string): Promise<readonly ForeignKeyColumn[]> {
  const sql = `select f.id, s.name as child, f."from", f.on_delete not in ('NO ACTION', 'RESTRICT') as cascades,
      coalesce(f."to", (select name from pragma_table_info(f."table") where pk = f.seq + 1)) as "to"
    from ${foreignKeys} and f."table" = ? collate nocase and (select foreign_keys from pragma_foreign_keys)`
  return (await run(sql, [table])) as readonly unknown[] as readonly ForeignKeyColumn[]
}

async function keysVersion(run: Statement): Promise<string> {
  return String(
    (
      await run(
        `select ${schemaVersion} || '/' || foreign_keys as version from pragma_foreign_keys`,
      )
    )[0]?.['version'],
  )
}

/** A view changes tables by its triggers, and a parent by the actions of foreign keys. */
async function outline(run: Statement): Promise<Outline> {
  const rows = await run(`select tbl_name as name, sql from sqlite_schema
    where type = 'trigger' and tbl_name collate nocase in (select name from sqlite_schema where type = 'view')
    union all select name, sql from sqlite_schema where type = 'view'
    union all select f."table", s.name from ${foreignKeys}
      and (f.on_delete not in ('NO ACTION', 'RESTRICT') or f.on_update not in ('NO ACTION', 'RESTRICT'))`)
  return {
    names: { database: 'main', key: asciiLowercase },
    definitions: rows.map(({ name, sql }) => ({
      name: String(name),
      text: String(sql),
      writes: false,
    })),
    tableNames: await tableNames(run),
    keysVersion: await keysVersion(run),
  }
}

async function tableNames(run: Statement): Promise<readonly string[]> {
  const listed = await run(
    "select schema, name, type from pragma_table_list where type in ('table', 'virtual') and name not glob 'sqlite_*'",
  )
  const unseen = listed.find(({ type, schema }) => type === 'virtual' || schema !== 'main')
  if (unseen === undefined) return listed.map(({ name }) => String(name))
  const reason = `the table ${String(unseen['name'])} is virtual, temporary or attached, so no trigger sees its changes`
  throw new TxError('cannot-undo', reason)
}

async function columns(run: Statement, table: string): Promise<readonly Column[]> {
  const rows = await run('select name, pk from pragma_table_info(?) order by cid', [table])
  return rows.map(({ name, pk }) => ({ name: String(name), isKey: Number(pk) > 0, type: 'any' }))
}

async function tables(run: Statement, names: readonly string[]): Promise<readonly Table[]> {
  const found: Table[] = []
  for (const given of names) {
    const [row] = await run(tableNamed, [given])
    if (row === undefined) continue
    const name = String(row['name'])
    const triggers = await run(
      "select name from sqlite_schema where type = 'trigger' and tbl_name = ? collate nocase",
      [name],
    )
    found.push({
      name,
      columns: await columns(run, name),
      triggers: triggers.map((one) => String(one['name'])),
    })
  }
  return found
}
