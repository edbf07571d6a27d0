import type { SqlDriver } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { quotes } from '../../local/masked-sql.ts'
import { writeRecordingBody } from '../../local/mysql/global-locks.ts'
import type { Statement } from '../../local/port.ts'
import type { ForeignKeyColumn, Engine, Table } from '../autocommit/engine.ts'
import type { NameKey } from '../autocommit/names.ts'
import { groupBy } from '../group-by.ts'
import { isSameName, namesOf } from './names.ts'
import { findCrossDatabasePaths } from './other-databases.ts'
import { remedyFor } from './rights.ts'
import { fixedSettings, withSettings } from './settings.ts'

/** What a backslash means in quotes depends on the `sql_mode`. */
const text = (value: string): string =>
  value.includes('\\')
    ? `_utf8mb4 x'${bytesToHex(utf8ToBytes(value))}'`
    : `'${value.replaceAll("'", "''")}'`
const branch = '@lockstep_branch'

/** To find the foreign keys of other databases, the server opens all their tables. So the result is cached. */
const outerKeysMs: Milliseconds = 60_000

/** Triggers and catalog of MySQL and MariaDB. */
export function mysqlEngine(driver: SqlDriver): Engine {
  let outer: { readonly cascades: Rows; readonly until: Milliseconds } | undefined
  return {
    ...statements,
    // The first version with `create trigger if not exists`.
    check: () => driver.require('AT', { MySQL: '8.0.29' }),
    clearCache: () => void (outer = undefined),
    async tables(run) {
      if (outer === undefined || outer.until <= systemClock.elapsed()) {
        const cascades = await run(catalog.cascades(`not ${isOwn('constraint_schema')}`))
        outer = { cascades, until: systemClock.elapsed() + outerKeysMs }
      }
      const isMysql = (await driver.server())?.product === 'MySQL'
      return tables(run, isMysql ? 'MySQL' : 'MariaDB', outer.cascades)
    },
  }
}

type Product = 'MySQL' | 'MariaDB'

const statements: Omit<Engine, 'check' | 'tables'> = {
  schema: [
    // MariaDB skips a comment with a version of MySQL 8.
    `create table if not exists lockstep_change (
      position bigint auto_increment,
      branch varchar(191) not null,
      relation varchar(64) collate utf8mb4_bin not null,
      row_key text not null,
      image_before longtext,
      image_after longtext,
      /*!80000 json_before json, */
      primary key (branch, position),
      key (position),
      key (relation, row_key(191))
    ) engine InnoDB collate ascii_bin`,
  ],
  quotes: quotes.mysql,
  branch,
  names: namesOf,
  remedyFor,
  crossDatabasePaths: (run, names) => findCrossDatabasePaths(run, quotes.mysql, names),
  imageBytesMax: '@@max_allowed_packet * 15 div 16',
  foreignKeysTo: async (run, table) =>
    (await run(catalog.foreignKeys, [
      table,
      table,
    ])) as readonly unknown[] as readonly ForeignKeyColumn[],
  indirectNames: async (run) => (await run(catalog.indirect)).map(({ name }) => String(name)),
  literals: (values) => {
    const all = values.map(
      ({ value, type }) => `if(${value} is null, 'null', concat(${literalParts(value, type)}))`,
    )
    return `concat(${all.join(", ',', ")})`
  },
  text,
  triggerBody: (body) => `if ${branch} is not null then ${body.join('; ')}; end if`,
  guardBody: (table, keys, cascades) =>
    writeRecordingBody(`convert(${text(table)} using utf8mb4)`, keys, cascades),
  failIf: (condition, reason) =>
    `if ${condition} then signal sqlstate '45000' set message_text = ${text(reason)}; end if`,
  recording: async (run, id, work) => {
    await run(`set ${branch} = ?`, [id])
    // If a statement of the work fails, `MysqlTransactions` closes the connection with its variables.
    const value = await work()
    await run(`set ${branch} = null`)
    return value
  },
  withFixedSettings: (run, work) => withSettings(run, fixedSettings, work),
  withoutForeignKeys: (run, sql) => withSettings(run, { foreign_key_checks: '0' }, () => run(sql)),
  beginUndo: (run) => Promise.resolve(run),
}

/** Stands for MySQL's `float` and `double`. */
const mysqlDouble = 'mysql-double'

function typeOf(product: Product, type: string): string {
  return product === 'MySQL' && (type === 'float' || type === 'double') ? mysqlDouble : type
}

/** The arguments of a `concat` that writes a value. `type` is a data type, and then a character set. */
function literalParts(value: string, type: string): string {
  const [name = '', charset] = type.split(' ')
  // MySQL rounds the text of a double to 22 characters, except in JSON.
  if (type === mysqlDouble) return `convert(cast(${value} + 0e0 as json) using ascii)`
  // The text of a `float` has too few digits.
  if (name === 'float' || name === 'double') return `${value} + 0e0`
  if (/^(?:(?:tiny|small|medium|big)?int|decimal|year|bit)$/.test(name)) return `${value} + 0`
  // The text of a `timestamp` depends on the time zone of the connection.
  if (name === 'timestamp')
    return `if(${value} = 0, '0', concat('from_unixtime(', unix_timestamp(${value}), ')'))`
  if (/^(?:date|time|uuid|inet)/.test(name))
    return `'_ascii x''', hex(convert(${value} using ascii)), ''''`
  return `'_${charset ?? 'binary'} x''', hex(${value}), ''''`
}

const isOwn = (schema: string): string => isSameName(schema, 'database()')

/** MySQL's `extra` also says `DEFAULT_GENERATED`, for a plain column whose default is an expression. */
const isGenerated: Readonly<Record<Product, string>> = {
  MySQL: "generation_expression <> ''",
  MariaDB: "is_generated <> 'NEVER'",
}

const catalog = {
  tables: `select table_name as relation, engine = 'InnoDB' and table_type = 'BASE TABLE' as plain
    from information_schema.tables
    where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by table_name`,
  columns: (
    product: Product,
  ): string => `select table_name as relation, column_name as name, column_key as role,
      concat_ws(' ', data_type, character_set_name) as type, ${isGenerated[product]} as is_computed
    from information_schema.columns where table_schema = database() order by ordinal_position`,
  triggers: `select event_object_table as relation, trigger_name as name
    from information_schema.triggers where event_object_schema = database()`,
  // In AT a primary key never changes, so an update can cascade only from another key.
  cascades: (
    children: string,
  ): string => `select referenced_table_name as relation, table_name as name,
      delete_rule in ('CASCADE', 'SET NULL') as on_delete,
      update_rule in ('CASCADE', 'SET NULL') and not unique_constraint_name <=> 'PRIMARY' as on_update,
      update_rule in ('CASCADE', 'SET NULL') as on_new_key
    from information_schema.referential_constraints
    where ${children} and ${isOwn('unique_constraint_schema')} order by table_name`,
  foreignKeys: `select k.constraint_name as id, k.table_name as child,
      r.delete_rule in ('CASCADE', 'SET NULL') as cascades,
      k.column_name as \`from\`, k.referenced_column_name as \`to\`
    from information_schema.key_column_usage k join information_schema.referential_constraints r
      on ${isSameName('r.table_name', 'k.table_name')} and binary r.constraint_name = k.constraint_name
    where k.table_schema = database() and r.constraint_schema = database()
      and ${isOwn('k.referenced_table_schema')} and ${isSameName('k.referenced_table_name', '?')}`,
  indirect: `select table_name as name from information_schema.views where table_schema = database()
    union select routine_name from information_schema.routines where routine_schema = database()`,
}

type Rows = Awaited<ReturnType<Statement>>

/** Groups rows by table, and returns the lookup. */
function byTable(key: NameKey, rows: Rows): (table: string) => Rows {
  const groups = groupBy(rows, (row) => key(String(row['relation'])))
  return (table) => groups.get(key(table)) ?? []
}

async function tables(
  run: Statement,
  product: Product,
  outerCascades: Rows,
): Promise<readonly Table[]> {
  const { key } = await namesOf(run)
  // In this order, `enable` cannot take the triggers for newer columns for outdated ones.
  const triggers = byTable(key, await run(catalog.triggers))
  const columns = byTable(key, await run(catalog.columns(product)))
  const cascades = byTable(key, [
    ...(await run(catalog.cascades('constraint_schema = database()'))),
    ...outerCascades,
  ])
  return (await run(catalog.tables)).map(({ relation, plain }) => {
    const name = String(relation)
    const stored = columns(name).filter((one) => Number(one['is_computed']) === 0)
    return {
      name,
      columns: stored.map((one) => ({
        name: String(one['name']),
        isKey: one['role'] === 'PRI',
        type: typeOf(product, String(one['type'])),
      })),
      triggers: triggers(name).map((one) => String(one['name'])),
      cascadesIf: (event, isKeyChanged) => {
        const has = (rule: string): boolean => cascades(name).some((row) => Number(row[rule]) === 1)
        if (has(`on_${event}`)) return 'true'
        return event === 'update' && has('on_new_key') ? isKeyChanged : 'false'
      },
      refusalOf: (event) => {
        if (Number(plain) !== 1) return `${name} is not a plain table of InnoDB`
        if (columns(name).some((one) => one['role'] === 'PRI' && !stored.includes(one)))
          return `the primary key of ${name} has a generated column`
        const child = cascades(name).find((row) => Number(row[`on_${event}`]) === 1)
        if (child === undefined) return undefined
        return `each ${event} in ${name} cascades to ${String(child['name'])}, and ${product} runs no trigger for that`
      },
    }
  })
}
