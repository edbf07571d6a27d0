import { ownerSetting } from '../../local/postgres/local-transaction.ts'
import { lockedState } from '../../local/postgres/postgres-check.ts'

/** Errors of our functions in the database, by their SQLSTATE. */
export const sqlStates: Readonly<Record<'locked' | 'final', string>> = {
  /** Another transaction has changed the row, and has not ended. */
  locked: lockedState,
  /** The statement cannot be undone. */
  final: 'LS002',
}

/** The trigger that records changes. A table with it is ready for AT. */
export const triggerName = 'lockstep_change'

/** Why a table with row level security is refused. */
export function hiddenRows(table: string, role: string): string {
  return `row level security of ${table} could hide rows from a rollback by ${role}. Use XA for this table, or a role with BYPASSRLS`
}

/** Settings under which equal rows have equal images that round-trip, whatever the application's settings. */
export const imageSettings: readonly string[] = [
  "datestyle = 'ISO, YMD'",
  "intervalstyle = 'postgres'",
  "timezone = 'UTC'",
  'extra_float_digits = 1',
  "bytea_output = 'hex'",
  "lc_monetary = 'C'",
  'array_nulls = on',
  'xmloption = content',
]

/** The same settings for a function. */
export const withImageSettings: string = imageSettings.map((one) => `set ${one}`).join(' ')

/**
 * The tables that every database with AT needs.
 *
 * A row of `branch` is a branch that has committed in this database and waits for the decision. If
 * `undone_at` is set, the branch was rolled back: a local transaction that comes later finds the row, and
 * cannot commit.
 *
 * A row of `change` is the undo record of one row, and its global lock at the same time. Two transactions
 * cannot record the same row at the same moment, because the database lets only one of them change it.
 */
export const ownTables: string = `
create schema if not exists lockstep;
create table if not exists lockstep.branch (
  id text collate "C" primary key,
  undone_at timestamptz
);
create index if not exists branch_undone on lockstep.branch (undone_at) where undone_at is not null;
create table if not exists lockstep.change (
  branch text collate "C" not null,
  position bigint generated always as identity,
  relation regclass not null,
  key text not null,
  before text,
  after text,
  primary key (branch, position)
);
create index if not exists change_row on lockstep.change (relation, key);`

/** The functions that every database with AT needs. Each body is quoted by `$$`. */
export const functions: string = `
create or replace function lockstep.full_name(relation oid) returns text language sql as $$
  select format('%I.%I', n.nspname, c.relname) from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where c.oid = relation
$$;

create or replace function lockstep.key_of(relation oid) returns text[] language sql as $$
  select array(
    select quote_ident(a.attname) from pg_index i
    cross join unnest(i.indkey::int2[]) with ordinality k(attnum, position)
    join pg_attribute a on a.attrelid = i.indrelid and a.attnum = k.attnum
    where i.indrelid = relation and i.indisprimary and k.position <= i.indnkeyatts order by k.position
  )
$$;

-- Fails if another transaction has changed a row, and has not ended. The table is empty whenever it is
-- analyzed, so the planner would read all of it for each row.
create or replace function lockstep.check_row(relation oid, row_key text) returns boolean
language plpgsql set enable_seqscan = off as $$
declare
  holder text;
begin
  select c.branch into holder from lockstep.change c
  where c.relation = check_row.relation and c.key = row_key
    and c.branch <> current_setting('lockstep.branch') limit 1;
  if not found then return true; end if;
  raise exception '% has changed the row % of %', holder, row_key, lockstep.full_name(relation)
    using errcode = '${sqlStates.locked}';
end $$;
create or replace function lockstep.check_row(relation oid, key record) returns boolean
language plpgsql ${withImageSettings} as $$
begin
  return lockstep.check_row(relation, key::text);
end $$;

-- Waits up to a second until no other global transaction has the lock of a row. The locks of one that has
-- committed go within that time. The caller keeps the row locked meanwhile, so it must not wait for a rollback.
create or replace function lockstep.await_row(relation oid, row_key text) returns void
language plpgsql set enable_seqscan = off as $$
declare
  own constant text := regexp_replace(current_setting('${ownerSetting}'), '[^/]*$', '');
  holder text;
begin
  for attempt in 1..50 loop
    select c.branch into holder from lockstep.change c
    where c.relation = await_row.relation and c.key = row_key and (own = '' or not starts_with(c.branch, own)) limit 1;
    if not found then return; end if;
    perform pg_sleep(0.02);
  end loop;
  raise exception '% has the global lock of the row % of %', holder, row_key, lockstep.full_name(relation)
    using errcode = '${sqlStates.locked}';
end $$;

-- It runs as its owner, because the role of another mode may have no rights in our schema.
create or replace function lockstep.await_table() returns trigger language plpgsql
security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform lockstep.await_row(c.relation, c.key) from lockstep.change c
  where c.relation = tg_relid or c.relation in (select relid from pg_partition_tree(tg_relid));
  return null;
end $$;

create or replace function lockstep.refuse_truncate() returns trigger language plpgsql as $$
begin
  raise exception 'TRUNCATE of % cannot be undone. Use DELETE', lockstep.full_name(tg_relid)
    using errcode = '${sqlStates.final}';
end $$;

-- Fails unless the role that began the branch can undo it. A rollback has none of the work's settings.
create or replace function lockstep.check_rights(own text) returns void language plpgsql as $$
declare
  undoer constant text := coalesce(nullif(current_setting('lockstep.role', true), ''), current_user);
  worker constant text := current_setting('role');
  is_switched constant boolean := undoer <> current_user;
  changed record;
  needed text;
begin
  if is_switched then perform set_config('role', undoer, true); end if;
  for changed in
    select relation, bool_or(before is null) as has_new, bool_or(after is null) as has_gone
    from lockstep.change where branch = own group by relation
  loop
    if row_security_active(changed.relation) then
      raise exception '${hiddenRows('%', '%')}',
        lockstep.full_name(changed.relation), undoer using errcode = '${sqlStates.final}';
    end if;
    foreach needed in array array['SELECT', 'UPDATE',
      case when changed.has_new then 'DELETE' end, case when changed.has_gone then 'INSERT' end]
    loop
      continue when needed is null or has_table_privilege(changed.relation, needed);
      raise exception 'a rollback could not undo this. Run: GRANT % ON % TO %',
        needed, lockstep.full_name(changed.relation), quote_ident(undoer) using errcode = '${sqlStates.final}';
    end loop;
  end loop;
  if is_switched then perform set_config('role', worker, true); end if;
end $$;

-- Ends the work of a branch. Returns the number of its transaction, or null if it changed nothing.
create or replace function lockstep.promise(own text, rows_max bigint, bytes_max bigint) returns text
language plpgsql as $$
declare
  own_pid constant int := pg_backend_pid();
  held record;
  rows bigint;
  bytes bigint;
begin
  if current_setting('lockstep.branch', true) is distinct from own then
    raise exception 'the program ended the local transaction by itself' using errcode = '${sqlStates.final}';
  end if;
  -- The locks of this transaction tell which tables it has changed without notes.
  for held in
    select relation, mode from pg_lock_status()
    where pid = own_pid and locktype = 'relation' and mode in (
      'RowExclusiveLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'
    )
  loop
    if held.mode = 'AccessExclusiveLock' then
      -- A relation that was dropped has no row.
      continue when exists (select from pg_class where oid = held.relation and relpersistence = 't');
    else
      continue when held.relation = 'lockstep.change'::regclass;
      continue when exists (
        select from pg_trigger
        where tgrelid = held.relation and tgname = '${triggerName}' and tgenabled in ('O', 'A')
      );
      continue when not exists (
        select from pg_class where oid = held.relation and relkind in ('r', 'p', 'f') and relpersistence <> 't'
          and relnamespace not in ('lockstep'::regnamespace, 'pg_catalog'::regnamespace)
      );
    end if;
    raise exception 'changes of % cannot be undone. Enable the table for AT. DDL and TRUNCATE have no undo',
      coalesce(lockstep.full_name(held.relation), 'a dropped relation') using errcode = '${sqlStates.final}';
  end loop;
  select count(*), coalesce(sum(coalesce(octet_length(before), 0) + coalesce(octet_length(after), 0)), 0)
  into rows, bytes from lockstep.change where branch = own;
  if rows = 0 then return null; end if;
  if rows > rows_max or bytes > bytes_max then
    raise exception 'the transaction changes % rows with % bytes, and may change % rows with % bytes',
      rows, bytes, rows_max, bytes_max using errcode = '${sqlStates.final}';
  end if;
  perform lockstep.check_rights(own);
  insert into lockstep.branch (id) values (own) on conflict do nothing;
  if not found then
    raise exception 'the transaction was rolled back before this part could commit' using errcode = '${sqlStates.final}';
  end if;
  return pg_current_xact_id()::text;
end $$;

-- Ends a branch for good: its changes stay, and their global locks are free. Returns whether it was open.
-- A function in plpgsql keeps its plans, and the same statement by itself would be planned each time.
create or replace function lockstep.forget(own text) returns boolean language plpgsql as $$
begin
  delete from lockstep.branch where id = own and undone_at is null;
  if not found then return false; end if;
  delete from lockstep.change where branch = own;
  return true;
end $$;

-- From then on, no late part of the branch can commit. A part that commits now is waited for.
create or replace function lockstep.begin_undo(own text) returns void language sql as $$
  delete from lockstep.branch where undone_at < now() - interval '7 days';
  insert into lockstep.branch as known (id, undone_at) values (own, now())
  on conflict (id) do update set undone_at = coalesce(known.undone_at, now());
$$;`
