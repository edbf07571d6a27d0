/** Reads tables and foreign keys from `information_schema`. */
import { type Milliseconds, systemClock } from '@lockstep/process'
import { mysqlDouble } from '../../local/mysql/mysql-images.ts'
import type { Statement } from '../../local/port.ts'
import type { Column, ForeignKeyColumn, Table } from '../autocommit/engine.ts'
import { isSameName, namesOf } from './names.ts'

export type Product = 'MySQL' | 'MariaDB'
type Rows = Awaited<ReturnType<Statement>>

/** To find the foreign keys to a table, MariaDB opens all others. So those of this database are reused for this time. */
const ownKeysMs: Milliseconds = 1_000
/** The same for the keys from other databases. */
const outerKeysMs: Milliseconds = 60_000

const isOwn = (schema: string): string => isSameName(schema, 'database()')

/** MySQL's `extra` also says `DEFAULT_GENERATED`, for a plain column whose default is an expression. */
const isGenerated: Readonly<Record<Product, string>> = {
  MySQL: "generation_expression <> ''",
  MariaDB: "is_generated <> 'NEVER'",
}

const tables = `information_schema.tables
  where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')`
const columns = 'information_schema.columns where table_schema = database() and table_name ='
const triggers =
  'information_schema.triggers where event_object_schema = database() and event_object_table ='

/** In AT a primary key never changes, so an update can cascade only from another key. */
const keysWhere = (children: string): string => `
select referenced_table_name as relation, table_name as name, constraint_name as id,
  delete_rule in ('CASCADE', 'SET NULL') as on_delete,
  update_rule in ('CASCADE', 'SET NULL') and not unique_constraint_name <=> 'PRIMARY' as on_update,
  update_rule in ('CASCADE', 'SET NULL') as on_new_key
from information_schema.referential_constraints
where ${children} and ${isOwn('unique_constraint_schema')} order by table_name`

/** An expression that changes with a table's columns and triggers. `name` is a literal. */
export function fingerprintOf(name: string): string {
  const column =
    "concat_ws(' ', ordinal_position, hex(column_name), hex(column_type), column_key = 'PRI', hex(character_set_name))"
  return `concat_ws('/', (select sum(crc32(${column})) from ${columns} ${name}),
    (select sum(crc32(trigger_name)) from ${triggers} ${name}))`
}

/** How many statements that can change a foreign key the server has begun. */
export async function keysVersionOf(run: Statement): Promise<string> {
  const rows = await run("show global status like 'Com%table'")
  const counted = rows.filter((row) => /^Com_[a-z]+_table$/.test(String(row['Variable_name'])))
  return counted.map((row) => String(row['Value'])).join()
}

export async function tableNames(run: Statement): Promise<readonly string[]> {
  const rows = await run(`select table_name as name from ${tables} order by table_name`)
  return rows.map(({ name }) => String(name))
}

export async function triggerNames(run: Statement, table: string): Promise<readonly string[]> {
  const rows = await run(`select trigger_name as name from ${triggers} ?`, [table])
  return rows.map(({ name }) => String(name))
}

export async function isBaseTable(run: Statement, name: string): Promise<boolean> {
  const sql = `select 1 from ${tables} and table_name = ? and ${isSameName('table_name', '?')} limit 1`
  return (await run(sql, [name, name, name])).length > 0
}

/** Within a transaction, MariaDB skips a table that DDL has locked. It lists its name all the same. */
export async function hasTable(run: Statement, name: string): Promise<boolean> {
  if ((await run(`select 1 from ${tables} and table_name = ?`, [name])).length > 0) return true
  const listed = `select table_name from information_schema.tables
    where table_schema = database() and ${isSameName('table_name', '?')}`
  return (await run(listed, [name, name])).length > 0
}

interface CachedKeys {
  readonly rows: Rows
  readonly until: Milliseconds
  readonly version?: string
}

/** Reads one table at a time, so that the cost does not depend on the others. */
export class MysqlTables {
  readonly #product: () => Promise<Product>
  #own: CachedKeys | undefined
  #outer: CachedKeys | undefined

  constructor(product: () => Promise<Product>) {
    this.#product = product
  }

  clearCache(scope: 'all' | 'own database'): void {
    this.#own = undefined
    if (scope === 'all') this.#outer = undefined
  }

  async tables(run: Statement, names: readonly string[]): Promise<readonly Table[]> {
    const { key } = await namesOf(run)
    const keys = [...(await this.#ownKeys(run)), ...(await this.#outerKeys(run))]
    const sql = `select table_name as name, engine = 'InnoDB' and table_type = 'BASE TABLE' as plain
      from ${tables} and table_name = ?`
    const found: Table[] = []
    for (const given of names) {
      const [row] = await run(sql, [given])
      if (row === undefined) continue
      const cascades = keys.filter(({ relation }) => key(String(relation)) === key(given))
      found.push(await this.#table(run, String(row['name']), Number(row['plain']) === 1, cascades))
    }
    return found
  }

  async columns(run: Statement, table: string): Promise<readonly Column[]> {
    return storedColumns(await this.#product(), await this.#columnRows(run, table))
  }

  async foreignKeysTo(run: Statement, table: string): Promise<readonly ForeignKeyColumn[]> {
    const keys = await this.#ownKeys(run)
    if (keys.length === 0) return []
    const { key } = await namesOf(run)
    const sql = `select constraint_name as id, column_name as own, referenced_column_name as other
      from information_schema.key_column_usage
      where table_schema = database() and table_name = ? and referenced_column_name is not null`
    const found: ForeignKeyColumn[] = []
    for (const one of keys.filter(({ relation }) => key(String(relation)) === key(table))) {
      const [child, cascades] = [String(one['name']), String(one['on_delete'])]
      for (const { id, own, other } of await run(sql, [child]))
        if (id === one['id'])
          found.push({ id: String(id), child, cascades, from: String(own), to: String(other) })
    }
    return found
  }

  async #table(run: Statement, name: string, isPlain: boolean, cascades: Rows): Promise<Table> {
    const product = await this.#product()
    // In this order, `enable` cannot take the triggers for newer columns for outdated ones.
    const present = await triggerNames(run, name)
    const all = await this.#columnRows(run, name)
    const childBy = (rule: string): string | undefined =>
      cascades.filter((row) => Number(row[rule]) === 1).map((row) => String(row['name']))[0]
    return {
      name,
      columns: storedColumns(product, all),
      triggers: present,
      automaticColumns: automaticNames(all),
      cascadesIf: (event, isKeyChanged) => {
        if (childBy(`on_${event}`) !== undefined) return 'true'
        return event === 'update' && childBy('on_new_key') !== undefined ? isKeyChanged : 'false'
      },
      refusalOf: (event) => {
        if (!isPlain) return `${name} is not a plain table of InnoDB`
        if (all.some((one) => one['role'] === 'PRI' && Number(one['is_computed']) !== 0))
          return `the primary key of ${name} has a generated column`
        const child = childBy(`on_${event}`)
        if (child === undefined) return undefined
        return `each ${event} in ${name} cascades to ${child}, and ${product} runs no trigger for that`
      },
    }
  }

  async #columnRows(run: Statement, table: string): Promise<Rows> {
    const sql = `select column_name as name, column_key as role, concat_ws(' ', data_type, character_set_name) as type,
      ${isGenerated[await this.#product()]} as is_computed, extra like '%on update%' as is_automatic
      from ${columns} ? order by ordinal_position`
    return await run(sql, [table])
  }

  async #ownKeys(run: Statement): Promise<Rows> {
    const version = await keysVersionOf(run)
    const [known, now] = [this.#own, systemClock.elapsed()]
    if (known?.version === version && now < known.until) return known.rows
    // If only the time is up, concurrent callers do not all read the keys again.
    if (known !== undefined) this.#own = { ...known, until: now + ownKeysMs }
    const rows = await run(keysWhere('constraint_schema = database()'))
    this.#own = { rows, version, until: now + ownKeysMs }
    return rows
  }

  async #outerKeys(run: Statement): Promise<Rows> {
    const [known, now] = [this.#outer, systemClock.elapsed()]
    if (known !== undefined && now < known.until) return known.rows
    const rows = await run(keysWhere(`not ${isOwn('constraint_schema')}`))
    this.#outer = { rows, until: now + outerKeysMs }
    return rows
  }
}

function automaticNames(rows: Rows): readonly string[] {
  return rows.filter((one) => Number(one['is_automatic']) === 1).map(({ name }) => String(name))
}

function storedColumns(product: Product, rows: Rows): readonly Column[] {
  return rows
    .filter((one) => Number(one['is_computed']) === 0)
    .map(({ name, role, type }) => ({
      name: String(name),
      isKey: role === 'PRI',
      type:
        product === 'MySQL' && (type === 'float' || type === 'double') ? mysqlDouble : String(type),
    }))
}
