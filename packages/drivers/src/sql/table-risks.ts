/** Finds tables and sequences that lose or repeat values on any server. They may predate Lockstep. */
import { type ServerRisk, sqliteRisks } from '../server-risks.ts'
import { isPermissionDenied, sqlFailureOf } from './failures.ts'
import type { SqlDialect, SqlRunner, TextRow } from './port.ts'

type Runner = Pick<SqlRunner, 'query'>
/** `undefined` if there is no such table or sequence. */
type Risks = readonly ServerRisk[] | undefined

const finders: Readonly<Record<SqlDialect, (runner: Runner, table: string) => Promise<Risks>>> = {
  postgres: inPostgres,
  mysql: inMysql,
  sqlite: inSqlite,
}

/** Also looks at the partitions of a table and at the tables of a view, because they hold the rows. */
export function tableRisks(
  runner: Pick<SqlRunner, 'dialect' | 'query'>,
  table: string,
): Promise<Risks> {
  return finders[runner.dialect](runner, table)
}

const mayReadCatalog = `select bool_and(has_table_privilege(name, 'select'))::text as may
  from unnest(array['pg_class', 'pg_sequence', 'pg_inherits', 'pg_rewrite', 'pg_depend']) as name`

const byCatalog = `with recursive part (id) as (
    select to_regclass($1)::oid
    union select inside.id from part, lateral (
      select inhrelid from pg_inherits where inhparent = part.id
      union select refobjid from pg_rewrite join pg_depend on objid = pg_rewrite.oid
        where ev_class = part.id and ev_type = '1'
          and classid = 'pg_rewrite'::regclass and refclassid = 'pg_class'::regclass
    ) inside (id))
  select id::regclass::text as name, case when relpersistence <> 'p' and relkind <> 'p' then 'unlogged'
    when exists (select from pg_sequence where seqrelid = id and seqcycle) then 'cycles' end as flaw
  from part join pg_class on pg_class.oid = id`

/** These functions need no privilege on the catalog. Only an unlogged sequence has an initialization fork. */
const byFunctions = `select id::text as name, case
    when type = 'view' then 'hidden'
    when schema ~ '^pg_temp' then 'unlogged'
    when type = 'sequence' then case when pg_relation_size(id, 'init') > 0 then 'unlogged'
      when (pg_sequence_parameters(id)).cycle_option then 'cycles' end
    when pg_get_partkeydef(id) is not null then 'partitioned'
    when type = 'table' and not pg_relation_is_publishable(id) then 'unlogged' end as flaw
  from to_regclass($1) as id, pg_identify_object('pg_class'::regclass, id, 0) where id is not null`

const partitions = `select relid::text as name,
  case when not pg_relation_is_publishable(relid) then 'unlogged' end as flaw
  from pg_partition_tree($1::regclass) where isleaf`

async function inPostgres(runner: Runner, table: string): Promise<Risks> {
  const isHidden = (await runner.query(mayReadCatalog)).rows[0]?.['may'] === 'false'
  const { rows } = await runner.query(isHidden ? byFunctions : byCatalog, [table])
  if (rows[0] === undefined) return undefined
  const isPartitioned = rows[0]['flaw'] === 'partitioned'
  return risksIn(isPartitioned ? (await runner.query(partitions, [table])).rows : rows)
}

const ofMysql = `select t.table_name as name, if(e.transactions = 'YES', null, t.engine) as flaw,
    t.table_type as type
  from information_schema.tables t left join information_schema.engines e on e.engine = t.engine
  where t.table_schema = coalesce(nullif(?, ''), database()) and t.table_name = ?`

const ofView = `select view_definition as definition from information_schema.views
  where table_schema = coalesce(nullif(?, ''), database()) and table_name = ?`

/** The server stores a view with each table written as `schema`.`table`. */
const tablesOfView = /(?:from|join) \(*`([^`]+)`\.`([^`]+)`/g

async function inMysql(runner: Runner, table: string): Promise<Risks> {
  // A temporary table is not in `information_schema`, and hides the permanent one of its name.
  const shown = await runner.query(`show create table ${table}`).catch((error: unknown) => {
    if (isPermissionDenied(error) || sqlFailureOf(error) === 'missing-table') return undefined
    throw error
  })
  const isTemporary = /^create temporary/i.test(shown?.rows[0]?.['Create Table'] ?? '')
  if (isTemporary) return [riskOf(table, 'temporary')]
  return inMysqlCatalog(runner, ['', ...table.split('.')].slice(-2))
}

async function inMysqlCatalog(runner: Runner, names: readonly string[]): Promise<Risks> {
  const { rows } = await runner.query(ofMysql, names)
  if (rows[0] === undefined) return undefined
  if (rows[0]['type'] !== 'VIEW') return risksIn(rows)
  const definition = (await runner.query(ofView, names)).rows[0]?.['definition'] ?? ''
  const hidden = [riskOf(String(rows[0]['name']), 'hidden')]
  const parts = [...definition.matchAll(tablesOfView)]
  const risks: ServerRisk[] = []
  for (const [, ...part] of parts) risks.push(...((await inMysqlCatalog(runner, part)) ?? hidden))
  return parts.length === 0 ? hidden : risks
}

/** In the order in which SQLite looks for a table. */
const sqliteSchemas = "select name, file from pragma_database_list order by name <> 'temp', seq"

async function inSqlite(runner: Runner, table: string): Promise<Risks> {
  const [wanted = '', own = ''] = ['', ...table.toLowerCase().split('.')].slice(-2)
  for (const { name, file = null } of (await runner.query(sqliteSchemas)).rows) {
    if (wanted !== '' && name?.toLowerCase() !== wanted) continue
    const schema = `"${name?.replaceAll('"', '""')}"`
    const find = `select 1 from ${schema}.sqlite_master where lower(name) = ?`
    if ((await runner.query(find, [own])).rows.length === 0) continue
    if (name === 'temp') return [riskOf(table, 'temporary')]
    const [mode] = (await runner.query(`pragma ${schema}.journal_mode`)).rows
    return sqliteRisks({ journal: mode?.['journal_mode'] ?? null, file })
  }
  return undefined
}

function risksIn(rows: readonly TextRow[]): readonly ServerRisk[] {
  return rows.flatMap(({ name, flaw = null }) => (flaw === null ? [] : riskOf(String(name), flaw)))
}

/** The problem and the remedy of each flaw. Any other flaw is the name of a MySQL engine. */
const flaws: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['unlogged', ['is unlogged or temporary, so a crash resets it', 'alter it with SET LOGGED']],
  ['temporary', ['is temporary, so it ends with its connection', 'use a permanent table']],
  ['cycles', ['starts again after its end', 'alter it with NO CYCLE']],
  ['hidden', ['is a view whose tables this role cannot check', 'name the table itself']],
])

function riskOf(table: string, flaw: string): ServerRisk {
  const [problem, remedy] = flaws.get(flaw) ?? [
    `has the engine ${flaw}, which can lose writes in a crash`,
    'alter it with ENGINE InnoDB',
  ]
  return { problem: `${table} ${problem}`, remedy, needsPowerLoss: false }
}
