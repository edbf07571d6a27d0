import type { SqlDriver } from '@lockstep/drivers'
import { jsonRows } from '../../sql/postgres/postgres-client.ts'
import { TxError } from '../../core/tx-error.ts'
import { schema, sqlStates, triggerName, withImageSettings } from './schema.ts'

/** What the catalog says of a table. Names are quoted where they need it. */
interface TableFacts {
  /** With the schema. */
  readonly name: string
  /** The columns of the primary key. */
  readonly key: readonly string[]
  readonly keyHash: string
  readonly isTable: boolean
  readonly isLogged: boolean
  readonly hasRules: boolean
  /** Triggers of the program that would run during a rollback too. */
  readonly triggers: readonly string[]
  /** Tables that change by themselves when this one does: `on delete cascade` and the like. */
  readonly dependents: readonly string[]
}

/** A trigger whose condition has this setting is quiet during a rollback. */
const quiet = 'lockstep.undoing'

const catalog = `
select lockstep.full_name(c.oid) as name,
  c.relkind in ('r', 'p') as "isTable",
  c.relpersistence = 'p' as "isLogged",
  c.relhasrules as "hasRules",
  lockstep.key_of(c.oid) as key,
  md5(array_to_string(lockstep.key_of(c.oid), ',')) as "keyHash",
  array(
    select tgname::text from pg_trigger
    where tgrelid = c.oid and not tgisinternal and tgenabled in ('O', 'A')
      and tgname not in ('${triggerName}', '${triggerName}_truncate')
      and pg_get_triggerdef(oid) not like '%${quiet}%' order by tgname
  ) as triggers,
  array(
    select distinct lockstep.full_name(conrelid) from pg_constraint
    where confrelid = c.oid and contype = 'f' and (confdeltype in ('c', 'n', 'd') or confupdtype in ('c', 'n', 'd'))
      and not exists (select from pg_trigger where tgrelid = conrelid and tgname = '${triggerName}')
  ) as dependents
from json_array_elements_text($1::json) with ordinality given(name, position)
join pg_class c on c.oid = given.name::regclass
order by given.position`

/** Why the changes of a table could not be undone, if that is so. */
function refusalOf(table: TableFacts, enabled: readonly string[]): string | undefined {
  const { name, key, isTable, isLogged, hasRules, triggers, dependents } = table
  if (!isTable) return `${name} is not a table`
  if (!isLogged) return `${name} is not logged, so a crash of the server empties it`
  if (key.length === 0) return `${name} has no primary key`
  if (hasRules) return `${name} has rules, which would change the statements of a rollback`
  const [trigger] = triggers
  if (trigger !== undefined) {
    return `the trigger ${trigger} of ${name} would run during a rollback too. Add to it: when (current_setting('${quiet}', true) is distinct from 'true')`
  }
  const dependent = dependents.find((one) => !enabled.includes(one))
  if (dependent === undefined) return undefined
  return `a change of ${name} also changes ${dependent}. Enable both`
}

/**
 * Prepares tables for AT: from then on, they note what a transaction changes. Run this with each
 * migration, because it also looks for triggers and foreign keys that are new.
 *
 * @throws {TxError} `cannot-undo` with the reason, if changes of a table could not be undone.
 */
export async function enableTables(driver: SqlDriver, tables: readonly string[]): Promise<void> {
  await driver.create(schema)
  const facts = await jsonRows<TableFacts>(driver, catalog, [JSON.stringify(tables)])
  const names = facts.map(({ name }) => name)
  for (const table of facts) {
    const refusal = refusalOf(table, names)
    if (refusal !== undefined) throw new TxError('cannot-undo', refusal)
  }
  await driver.create(facts.map(triggerText).join(';\n'))
}

/**
 * Notes the images of each changed row, and takes its global lock. Tables with the same key columns
 * share a function.
 */
function triggerText({ name, key, keyHash }: TableFacts): string {
  const routine = `lockstep.change_${keyHash}`
  const keyOf = (row: string): string =>
    `row(${key.map((column) => `${row}.${column}`).join(', ')})::text`
  return `
create or replace function ${routine}() returns trigger language plpgsql
${withImageSettings} as $trigger$
declare
  own constant text := current_setting('lockstep.branch');
  row_key constant text := case when tg_op = 'INSERT' then ${keyOf('new')} else ${keyOf('old')} end;
begin
  if tg_op = 'UPDATE' and ${keyOf('new')} <> row_key then
    raise exception 'a transaction cannot change the primary key % of %', row_key, lockstep.full_name(tg_relid)
      using errcode = '${sqlStates.final}';
  end if;
  perform lockstep.check_row(tg_relid, row_key);
  insert into lockstep.change (branch, relation, key, before, after)
  values (own, tg_relid, row_key, old::text, new::text);
  return null;
end $trigger$;
drop trigger if exists ${triggerName} on ${name};
create trigger ${triggerName} after insert or update or delete on ${name}
  for each row when (current_setting('lockstep.branch', true) <> '') execute function ${routine}();
drop trigger if exists ${triggerName}_truncate on ${name};
create trigger ${triggerName}_truncate before truncate on ${name}
  for each statement when (current_setting('lockstep.branch', true) <> '') execute function lockstep.refuse_truncate()`
}
