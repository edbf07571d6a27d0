/**
 * What a rollback leaves for the statements that run meanwhile: a trace for each of its tables in `lockstep.branch`.
 * The images move to `lockstep.undone` for a while, so that a statement can tell whether they concern it.
 */
import { undoneSeconds } from '../undecided/undo-log.ts'
import type { OwnStatements } from './postgres-client.ts'

/** A branch commits once, so its ID and a table name the trace of its rollback. No branch ID has a space. */
export const trace = "concat('undone ', relation::oid, ' ', branch)"

/** Whoever may use the undo log gets the same rights, so that an upgrade needs no new grant. */
export const undoneSchema = `
create table if not exists lockstep.undone (
  trace text collate "C" not null,
  position bigint not null,
  undone_at timestamptz not null,
  key text not null,
  before text,
  after text,
  primary key (trace, position)
);
do $$
declare
  given record;
begin
  for given in
    select privilege_type, coalesce(nullif(grantee, 0)::regrole::text, 'public') as grantee
    from pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner))) where oid = 'lockstep.change'::regclass
  loop
    execute format('grant %s on lockstep.undone to %s', given.privilege_type, given.grantee);
  end loop;
end $$`

/** A query that has a row if that table exists, and the role has these rights. An earlier release set none up. */
export function undoneTableWith(...rights: readonly string[]): string {
  return `select 1 from pg_class undone join pg_namespace home on home.oid = undone.relnamespace
    where home.nspname = 'lockstep' and undone.relname = 'undone'
    ${rights.map((right) => `and has_table_privilege(undone.oid, '${right}')`).join(' ')}`
}

async function keepsImages(own: OwnStatements): Promise<boolean> {
  return (await own.query(undoneTableWith('select', 'insert', 'delete'))).rows.length > 0
}

/** Deletes the undo records of a branch that was rolled back. */
export async function replaceWithTraces(own: OwnStatements, branch: string): Promise<void> {
  const kept = `, kept as (
    insert into lockstep.undone (trace, position, undone_at, key, before, after)
    select ${trace}, position, statement_timestamp(), key, before, after from undone on conflict do nothing
  )`
  await own.query(
    `with undone as (delete from lockstep.change where branch = $1 returning *) ${(await keepsImages(own)) ? kept : ''}
     insert into lockstep.branch (id, undone_at) select distinct ${trace}, statement_timestamp() from undone
     on conflict do nothing`,
    [branch],
  )
}

/** Removes the images of old rollbacks. */
export async function sweepUndone(own: OwnStatements): Promise<void> {
  if (!(await keepsImages(own))) return
  const old = `from lockstep.undone where undone_at < now() - interval '${undoneSeconds} seconds'`
  if ((await own.query(`select 1 ${old} limit 1`)).rows.length > 0) await own.query(`delete ${old}`)
}
