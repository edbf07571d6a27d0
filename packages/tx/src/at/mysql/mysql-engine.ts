import type { SqlDriver } from '@lockstep/drivers'
import { hexLiteral } from '@lockstep/drivers/internal'
import { writeRecordingBody } from '../../local/mysql/global-locks.ts'
import { leaveTraces } from '../../local/mysql/rollback-traces.ts'
import type { Statement } from '../../local/port.ts'
import type { Engine, Outline } from '../autocommit/engine.ts'
import { dropTriggerOn } from './moved-triggers.ts'
import { namesOf } from './names.ts'
import { readDefinitions } from './other-databases.ts'
import { remedyFor } from './rights.ts'
import { fixedSettings, withSettings } from './settings.ts'
import {
  fingerprintOf,
  hasTable,
  keysVersionOf,
  mysqlDouble,
  MysqlTables,
  tableNames,
} from './tables.ts'

/** What a backslash means in quotes depends on the `sql_mode`. */
const text = (value: string): string =>
  value.includes('\\') ? hexLiteral(value) : `'${value.replaceAll("'", "''")}'`
const branch = '@lockstep_branch'

/** Triggers and catalog of MySQL and MariaDB. */
export function mysqlEngine(driver: SqlDriver): Engine {
  const catalog = new MysqlTables(async () =>
    (await driver.server())?.product === 'MySQL' ? 'MySQL' : 'MariaDB',
  )
  return {
    ...statements,
    // The first version with `create trigger if not exists`.
    check: () => driver.require('AT', { MySQL: '8.0.29' }),
    clearCache: () => catalog.clearCache(),
    tables: (run, names) => catalog.tables(run, names),
    columns: (run, table) => catalog.columns(run, table),
    automaticColumns: (run, table) => catalog.automaticColumns(run, table),
    foreignKeysTo: (run, table) => catalog.foreignKeysTo(run, table),
  }
}

async function outline(run: Statement): Promise<Outline> {
  const keysVersion = await keysVersionOf(run)
  const names = await namesOf(run)
  const found = await readDefinitions(run, names)
  const all = found.definitions.length === 0 ? [] : await tableNames(run)
  return { ...found, names, keysVersion, tableNames: all }
}

const statements: Omit<Engine, 'check' | 'tables' | 'columns' | 'foreignKeysTo'> = {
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
  layoutSchema: `create table if not exists lockstep_layout (
    relation varchar(64), version int, since bigint not null, layout longtext not null,
    primary key (relation, version)
  ) engine InnoDB collate utf8mb4_bin`,
  insertId: 'concat(last_insert_id())',
  lostState: /\b(?:row_count|found_rows)(?=\s*\()|@@(?:\w+\.)?(?:warning|error)_count\b/i,
  keptState: /(?<!@)@(?!@)|\b(?:get_lock|nextval|next\s+value)\b/i,
  dialect: 'mysql',
  branch,
  remedyFor,
  imageBytesMax: '@@max_allowed_packet * 15 div 16',
  updateOrSkip: 'update ignore',
  allTriggers: `select trigger_name as name, event_object_table as relation, action_statement as body
    from information_schema.triggers where event_object_schema = database()`,
  dropTriggerOn,
  outline,
  tableNames,
  hasTable,
  fingerprint: (table) => fingerprintOf(hexLiteral(table)),
  keysVersion: keysVersionOf,
  lockSchema: (run, table) => run(`select 1 from ${table} limit 0 for update`),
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
  recording: async (run, { branch: id, insertId }, work) => {
    await run(`set ${branch} = ?, @lockstep_insert_id = last_insert_id(${insertId})`, [id])
    // If a statement of the work fails, `MysqlTransactions` resets the variable or closes the connection.
    const value = await work()
    await run(`set ${branch} = null`)
    return value
  },
  withFixedSettings: (run, work) => withSettings(run, fixedSettings, work),
  withoutForeignKeys: (run, sql) => withSettings(run, { foreign_key_checks: '0' }, () => run(sql)),
  leaveTraces,
  beginUndo: (run) => Promise.resolve(run),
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
