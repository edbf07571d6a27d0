/** PostgreSQL has no `ON UPDATE CURRENT_TIMESTAMP`, so applications keep an `update_time` by a trigger. */
import { jsonRows, type OwnStatements } from '../../local/postgres/postgres-client.ts'
import { calledBy } from '../../local/undecided/effects.ts'
import type { ColumnRole } from '../merged-row.ts'
import { triggerName } from './schema.ts'
import { type Column, rolesUnder, type Trigger } from './trigger-roles.ts'

const columnsOf = `
select attname as name, attgenerated <> '' as "isGenerated",
  atttypid in ('timestamp'::regtype, 'timestamptz'::regtype) and atttypmod not between 0 and 2 as "isExactTime"
from pg_attribute where attrelid = $1::regclass and attnum > 0 and not attisdropped order by attnum`

/** The bits of `tgtype`. */
const [beforeRow, update] = [1 + 2, 16]

const passedColumns = `from pg_attribute
  where attrelid = tgrelid and strpos(split_part(definition, ' EXECUTE FUNCTION ', 2), quote_literal(attname)) > 0`

/** The functions that come with PostgreSQL get a source with the same reads and writes. */
const source = `case
  when lanname = 'plpgsql' then prosrc
  when prosrc = 'moddatetime' then (select format('begin new.%I := now(); end', attname) ${passedColumns} limit 1)
  when prosrc like 'tsvector_update_trigger%' then (select string_agg(format('new.%I', attname), ' || ') ${passedColumns})
  when prosrc = 'suppress_redundant_updates_trigger' then '' end`

/** A partition has copies of its parents' row triggers, but not of their statement triggers. */
const triggersOf = `
select ${source} as source, coalesce(substring(definition from ' WHEN (.*) EXECUTE FUNCTION '), '') as "when",
  tgattr::text <> '' as "hasColumnList", tgtype & ${beforeRow} = ${beforeRow} as "isBeforeRow"
from pg_trigger t join pg_proc p on p.oid = tgfoid join pg_language l on l.oid = prolang
cross join pg_get_triggerdef(t.oid) definition
where (tgrelid = $1::regclass or tgtype & 1 = 0 and tgrelid in (select relid from pg_partition_ancestors($1::regclass)))
  and tgtype & ${update} > 0 and tgenabled in ('O', 'A') and not tgisinternal and not starts_with(tgname, '${triggerName}')`

/** A body in standard SQL is stored parsed. */
const routinesOf = `
select coalesce(nullif(prosrc, ''), pg_get_functiondef(p.oid)) as body from pg_proc p join pg_language l on l.oid = prolang
where lanname not in ('c', 'internal') and pronamespace <> 'pg_catalog'::regnamespace
  and lower(proname) in (select json_array_elements_text($1::json))`

/** The role of each of a table's columns, in their order. */
export async function columnRolesOf(
  own: OwnStatements,
  table: string,
): Promise<readonly ColumnRole[]> {
  const findRoutines = async (names: readonly string[]): Promise<readonly string[]> =>
    (await own.query(routinesOf, [JSON.stringify(names)])).rows.map(({ body }) => String(body))
  const triggers: Trigger[] = []
  for (const one of await jsonRows<Omit<Trigger, 'routines'>>(own, triggersOf, [table])) {
    const routines = await calledBy([one.source ?? '', one.when], 'postgres', findRoutines)
    triggers.push({ ...one, routines })
  }
  return rolesUnder(triggers, await jsonRows<Column>(own, columnsOf, [table]))
}
