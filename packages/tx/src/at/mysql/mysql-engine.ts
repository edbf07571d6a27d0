import type { SqlDriver } from '@lockstep/drivers'
import { hexLiteral } from '@lockstep/drivers/internal'
import { assignDecided, isUndecided } from '../../local/mysql/decided-branches.ts'
import { writeRecordingBody } from '../../local/mysql/global-locks.ts'
import { encodeImage } from '../../local/mysql/mysql-images.ts'
import { leaveTraces, sweepUndone, undoneSchema } from '../../local/mysql/rollback-traces.ts'
import type { Engine } from '../autocommit/engine.ts'
import { dropTriggerOn } from './moved-triggers.ts'
import { outlineVersionOf, readOutline } from './outline.ts'
import { remedyFor } from './rights.ts'
import { fixedSettings, withSettings } from './settings.ts'
import {
  fingerprintOf,
  hasTable,
  isBaseTable,
  keysVersionOf,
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
    outline: readOutline,
    outlineVersion: outlineVersionOf,
    clearCache: (scope) => catalog.clearCache(scope),
    tables: (run, names) => catalog.tables(run, names),
    columns: (run, table) => catalog.columns(run, table),
    foreignKeysTo: (run, table) => catalog.foreignKeysTo(run, table),
  }
}

const statements: Omit<Engine, 'check' | 'outline' | 'tables' | 'columns' | 'foreignKeysTo'> = {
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
  optionalSchema: [
    `create table if not exists lockstep_layout (
    relation varchar(64), version int, since bigint not null, layout longtext not null,
    primary key (relation, version)
  ) engine InnoDB collate utf8mb4_bin`,
    undoneSchema,
  ],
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
  tableNames,
  hasTable,
  isBaseTable,
  fingerprint: (table) => fingerprintOf(hexLiteral(table)),
  keysVersion: keysVersionOf,
  lockSchema: (run, table) => run(`select 1 from ${table} limit 0 for update`),
  literals: encodeImage,
  text,
  triggerBody: (body) => `if ${branch} is not null then ${body.join('; ')}; end if`,
  guardBody: (table, keys, cascades) =>
    writeRecordingBody(`convert(${text(table)} using utf8mb4)`, keys, cascades),
  failIf: (condition, reason) =>
    `if ${condition} then signal sqlstate '45000' set message_text = ${text(reason)}; end if`,
  assignmentsOf: ({ branch: id, insertId }, decided) =>
    `${branch} = ${text(id)}, @lockstep_insert_id = last_insert_id(${insertId}), ${assignDecided(decided)}`,
  isUndecided,
  withFixedSettings: (run, work) => withSettings(run, fixedSettings, work),
  withoutForeignKeys: (run, sql) => withSettings(run, { foreign_key_checks: '0' }, () => run(sql)),
  leaveTraces,
  sweepUndone,
  beginUndo: (run) => Promise.resolve(run),
}
