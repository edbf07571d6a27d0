import { postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { isPermissionDenied } from '@lockstep/drivers/internal'
import { messageOf } from '@lockstep/process/async'
import { ownerSetting } from '../../local/postgres/local-transaction.ts'
import { jsonRows } from '../../local/postgres/postgres-client.ts'
import { undoneSchema, undoneTableWith } from '../../local/postgres/rollback-traces.ts'
import { TxError } from '../../core/tx-error.ts'
import {
  functions,
  hiddenRows,
  ownTables,
  sqlStates,
  triggerName,
  withImageSettings,
} from './schema.ts'
import { followSwapsOfTables, storeNames } from './swapped-tables.ts'

/** A table's catalog metadata. Names are quoted. */
interface TableMetadata {
  /** With the schema. */
  readonly name: string
  /** The columns of the primary key. */
  readonly key: readonly string[]
  /** The identity columns outside of the key that no UPDATE can set to a value. */
  readonly fixed: readonly string[]
  /** The trigger function's name. Tables with the same key and identity columns share it. */
  readonly routine: string
  /** Whether our triggers are there and up to date. */
  readonly isReady: boolean
  /** The current role, if a row security policy applies to it. */
  readonly restrictedRole: string | null
  readonly isTable: boolean
  readonly isLogged: boolean
  readonly hasRules: boolean
  /** Triggers of the application that would run during a rollback too. */
  readonly triggers: readonly string[]
  /** Tables that change by themselves when this one does: `on delete cascade` and the like. */
  readonly dependents: readonly string[]
}

/** The SQL that creates or replaces functions, and their bodies as `pg_proc` has them. */
interface Functions {
  readonly sql: string
  readonly bodies: readonly string[]
}

const sharedFunctions: Functions = {
  sql: functions,
  bodies: functions.split('$$').filter((_, at) => at % 2 === 1),
}

const inOwnSchema = "(select oid from pg_namespace where nspname = 'lockstep')"
/** The tables and their indexes commit together, and this index comes last. */
const lastIndex = `select relname from pg_class where relnamespace = ${inOwnSchema} and relname = 'change_row'`
const missingBodies = `select body from json_array_elements_text($1::json) body
  where not exists (select from pg_proc where pronamespace = ${inOwnSchema} and prosrc = body)`

/** A trigger whose condition tests this setting does not fire during a rollback. */
const undoingSetting = 'lockstep.undoing'

const catalog = `
select lockstep.full_name(c.oid) as name,
  c.relkind in ('r', 'p') as "isTable",
  c.relpersistence = 'p' as "isLogged",
  c.relhasrules as "hasRules",
  key, fixed, routine,
  (
    select count(*) = 4 from pg_trigger join pg_proc p on p.oid = tgfoid where tgrelid = c.oid and (
      tgname = '${triggerName}' and tgenabled = 'A' and proname = routine
      or tgname = '${triggerName}_truncate' and tgenabled = 'O'
      or tgname = '${triggerName}_guard_truncate' and tgenabled = 'O'
      or tgname = '${triggerName}_guard' and tgenabled = 'A' and proname = 'guard_' || routine
    )
  ) as "isReady",
  case when row_security_active(c.oid) then current_user end as "restrictedRole",
  array(
    select tgname::text from pg_trigger
    where (tgrelid = c.oid or tgrelid in (select relid from pg_partition_tree(c.oid))) and not tgisinternal and tgenabled in ('O', 'A')
      and tgname not in ('${triggerName}', '${triggerName}_truncate')
      and pg_get_triggerdef(oid) not like '%${undoingSetting}%' order by tgname
  ) as triggers,
  array(
    select distinct lockstep.full_name(conrelid) from pg_constraint
    where confrelid = c.oid and contype = 'f' and conparentid = 0
      and (confdeltype in ('c', 'n', 'd') or confupdtype in ('c', 'n', 'd'))
      and not exists (select from pg_trigger where tgrelid = conrelid and tgname = '${triggerName}')
  ) as dependents
from json_array_elements_text($1::json) with ordinality given(name, position)
join pg_class c on c.oid = given.name::regclass
cross join lockstep.key_of(c.oid) key
cross join lateral (
  select array(
    select quote_ident(attname) from pg_attribute
    where attrelid = c.oid and attidentity = 'a' and not attisdropped and quote_ident(attname) <> all (key)
    order by attnum
  ) as fixed
) identities
cross join concat('change_', md5(array_to_string(key, ',') || array_to_string('{""}'::text[] || fixed, ';'))) routine
order by given.position`

/** The reason why a table's changes could not be undone, if there is one. */
function refusalOf(table: TableMetadata, enabled: readonly string[]): string | undefined {
  const { name, key, isTable, isLogged, hasRules, triggers, dependents } = table
  if (!isTable) return `${name} is not a table`
  if (!isLogged) return `${name} is not logged, so a crash of the server empties it`
  if (key.length === 0) return `${name} has no primary key`
  if (hasRules) return `${name} has rules, which would change the statements of a rollback`
  if (table.restrictedRole !== null) return hiddenRows(name, table.restrictedRole)
  const [trigger] = triggers
  if (trigger !== undefined) {
    return `the trigger ${trigger} of ${name} would run during a rollback too. Add to it: when (current_setting('${undoingSetting}', true) is distinct from 'true')`
  }
  const dependent = dependents.find((one) => !enabled.includes(one))
  if (dependent === undefined) return undefined
  return `a change of ${name} also changes ${dependent}. Enable both`
}

/**
 * Prepares tables for AT: from then on, triggers record what a transaction changes. Run this with each
 * migration, because it also looks for triggers and foreign keys that are new.
 *
 * @throws {TxError} `cannot-undo` with the reason, if changes of a table could not be undone.
 * @throws {TxError} `invalid-option` if something is missing or outdated, and the role may not change it.
 */
export async function enableTables(driver: SqlDriver, tables: readonly string[]): Promise<void> {
  try {
    await install(driver, tables)
  } catch (cause) {
    if (!isPermissionDenied(cause)) throw cause
    const text = `AT is not set up for this role (${messageOf(cause)}). Call enable once as the owner of the tables, and grant this role USAGE on the schema lockstep`
    throw new TxError('invalid-option', text, { cause })
  }
}

async function install(driver: SqlDriver, tables: readonly string[]): Promise<void> {
  // Even `create index if not exists` locks its table, which could deadlock with a running branch.
  if ((await driver.query(lastIndex)).rows.length === 0) await driver.create(ownTables)
  if ((await driver.query(undoneTableWith())).rows.length === 0)
    await driver.create(undoneSchema).catch((error: unknown) => {
      // A role that may create nothing does without, as it did with the release that set this database up.
      if (!isPermissionDenied(error)) throw error
    })
  await replaceFunctions(driver, sharedFunctions)
  const metadata = await jsonRows<TableMetadata>(driver, catalog, [JSON.stringify(tables)])
  const names = metadata.map(({ name }) => name)
  for (const table of metadata) {
    const refusal = refusalOf(table, names)
    if (refusal !== undefined) throw new TxError('cannot-undo', refusal)
  }
  await followSwapsOfTables(driver, names)
  // A table at a time, because a transaction that holds one and waits for the next would block both.
  for (const table of metadata) {
    for (const one of [routineOf(table), guardOf(table)]) await replaceFunctions(driver, one)
    if (!table.isReady) await driver.create(triggersText(table))
  }
  await storeNames(driver, names)
}

/** For a role that does not own the functions, it is enough that they are up to date. */
async function replaceFunctions(driver: SqlDriver, { sql, bodies }: Functions): Promise<void> {
  try {
    await driver.create(sql)
  } catch (error) {
    if (!isPermissionDenied(error)) throw error
    if ((await driver.query(missingBodies, [JSON.stringify(bodies)])).rows.length > 0) throw error
  }
}

/** An expression for the text of some columns of a row, such as `old`. */
function textOf(row: string, columns: readonly string[]): string {
  // PL/pgSQL reserves more words than SQL, such as `by` and `loop`.
  const quoted = (column: string): string => (column.startsWith('"') ? column : `"${column}"`)
  return `row(${columns.map((column) => `${row}.${quoted(column)}`).join(', ')})::text`
}

/**
 * The trigger function that enforces global locks on the other modes, whose write to a locked row would block
 * AT's rollback. It is SECURITY DEFINER, because their role may have no privileges in our schema.
 */
function guardOf({ key, routine }: TableMetadata): Functions {
  const keyOf = (row: string, unless: string): string =>
    `case when tg_op <> '${unless}' then ${textOf(row, key)} end`
  const body = `
declare
  old_key constant text := ${keyOf('old', 'INSERT')};
  new_key constant text := ${keyOf('new', 'DELETE')};
begin
  perform lockstep.await_row(tg_relid, c.key) from lockstep.change c
  where c.relation = tg_relid and c.key in (old_key, new_key);
  return null;
end`
  const sql = `create or replace function lockstep.guard_${routine}() returns trigger language plpgsql security definer
    set search_path = pg_catalog, pg_temp set enable_seqscan = off ${withImageSettings} as ${postgresLiteral(body)};`
  return { sql, bodies: [body] }
}

/** The trigger function that records each changed row's images, and takes its global lock. */
function routineOf({ key, fixed, routine }: TableMetadata): Functions {
  const refuse = (text: string): string =>
    `raise exception '${text}', row_key, lockstep.full_name(tg_relid) using errcode = '${sqlStates.final}'`
  const keepsIdentity = `
  if tg_op = 'UPDATE' and ${textOf('new', fixed)} <> ${textOf('old', fixed)} then
    ${refuse('a transaction cannot change an identity column in the row % of %')};
  end if;`
  const body = `
declare
  own constant text := current_setting('lockstep.branch');
  row_key constant text := case when tg_op = 'INSERT' then ${textOf('new', key)} else ${textOf('old', key)} end;
begin
  if tg_op = 'UPDATE' and ${textOf('new', key)} <> row_key then
    ${refuse('a transaction cannot change the primary key % of %')};
  end if;${fixed.length > 0 ? keepsIdentity : ''}
  if current_setting('session_replication_role') = 'replica' then
    ${refuse('session_replication_role = replica skips foreign keys, so the row % of % could not be restored')};
  end if;
  perform lockstep.check_row(tg_relid, row_key);
  insert into lockstep.change (branch, relation, key, before, after)
  values (own, tg_relid, row_key, old::text, new::text);
  return null;
end`
  const sql = `create or replace function lockstep.${routine}() returns trigger language plpgsql
    ${withImageSettings} as ${postgresLiteral(body)};`
  return { sql, bodies: [body] }
}

/** This locks the table exclusively, so it is skipped for a table that is already set up. */
function triggersText({ name, routine }: TableMetadata): string {
  const inBranch = "when (current_setting('lockstep.branch', true) <> '')"
  const inOtherMode = `when (current_setting('${ownerSetting}', true) <> ''
    and coalesce(current_setting('lockstep.branch', true), '') = ''
    and current_setting('${undoingSetting}', true) is distinct from 'true')`
  return `
drop trigger if exists ${triggerName}_guard on ${name};
create trigger ${triggerName}_guard after insert or update or delete on ${name}
  for each row ${inOtherMode} execute function lockstep.guard_${routine}();
alter table ${name} enable always trigger ${triggerName}_guard;
drop trigger if exists ${triggerName}_guard_truncate on ${name};
create trigger ${triggerName}_guard_truncate before truncate on ${name}
  for each statement ${inOtherMode} execute function lockstep.await_table();
drop trigger if exists ${triggerName} on ${name};
create trigger ${triggerName} after insert or update or delete on ${name}
  for each row ${inBranch} execute function lockstep.${routine}();
alter table ${name} enable always trigger ${triggerName};
drop trigger if exists ${triggerName}_truncate on ${name};
create trigger ${triggerName}_truncate before truncate on ${name}
  for each statement ${inBranch} execute function lockstep.refuse_truncate()`
}
