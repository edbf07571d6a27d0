import type { Pool } from 'pg'
import { beforeEach, expect, test } from 'vitest'
import { PostgresAtResource } from '../../src/index.ts'

type Pools = () => { readonly owner: Pool; readonly app: Pool }

let branches = 0

function helpersOf(pools: Pools) {
  const resource = () => new PostgresAtResource(pools().app)
  return {
    resource,
    define: async (sql: string, tables = ['a']): Promise<void> => {
      await pools().owner.query(`${sql}; grant all on all tables in schema public to app`)
      await PostgresAtResource.enable(pools().owner, tables)
    },
    prepared: async (sql: string): Promise<string> => {
      const id = `odd ${++branches}`
      const branch = await resource().begin({ id, timeoutMs: 60_000 })
      try {
        await branch.session.query(sql)
        await branch.changes()
        await branch.prepare()
        return id
      } catch (error) {
        await branch.rollback()
        throw error
      }
    },
    undo: (id: string) => resource().finish({ id, evidence: '' }, 'rollback'),
    rows: async (table = 'a') =>
      (await pools().owner.query(`select * from ${table} order by 1, 2`)).rows,
  }
}

/** What AT does with tables that are legal but unusual. `owner` makes them, and the role `app` changes them. */
export function oddTablesHold(pools: Pools): void {
  beforeEach(async () => {
    await pools().owner.query(
      'drop schema public cascade; create schema public; grant usage on schema public to public',
    )
  })
  restorations(pools)
  refusals(pools)
  strangers(pools)
  costs(pools)
}

function restorations(pools: Pools): void {
  const { define, prepared, undo, rows } = helpersOf(pools)
  test.each([
    [
      'a column with the name of an alias',
      'create table a (id int primary key, t int)',
      'update a set t = 2',
    ],
    [
      'a key that PL/pgSQL reserves',
      'create table a (by int primary key, v int)',
      'update a set v = 2',
    ],
    [
      'a key that ends a dollar quote',
      'create table a ("$trigger$" int primary key, v int)',
      'delete from a',
    ],
    [
      'a null in the INCLUDE of the key',
      'create table a (id int, v int, primary key (id) include (v))',
      'insert into a values (2, null); update a set v = 3 where id = 1',
    ],
    [
      'a deferrable key that two rows have for a moment',
      'create table a (id int primary key initially deferred, v int)',
      'insert into a values (1, 2); delete from a where v = 1',
    ],
    [
      'a trigger that changes its row again',
      `create table a (id int primary key, v int);
      create function again() returns trigger language plpgsql as 'begin update a set v = 3 where v = 2; return null; end';
      create trigger again after update on a for each row
      when (current_setting('lockstep.undoing', true) is distinct from 'true') execute function again()`,
      'update a set v = 2',
    ],
  ])('a rollback restores a table with %s', async (_, definition, change) => {
    await define(`${definition}; insert into a values (1, 1)`)
    const before = await rows()
    const id = await prepared(change)
    expect(await rows()).not.toEqual(before)
    await undo(id)
    expect(await rows()).toEqual(before)
  })

  test('a rollback hands unique values back in one statement, although that sets off cascades', async () => {
    await define(`create table a (id int primary key, code int unique, up int default 2 references a (code) on update set default);
      insert into a values (0, 1, null), (1, 2, 1), (2, 3, 2), (3, 4, 3)`)
    const before = await rows()
    await undo(await prepared('update a set code = code - 1'))
    expect(await rows()).toEqual(before)
  })

  test('a rollback tells a parent from its heir with the same key', async () => {
    await define(
      `create table a (id int primary key, v int); create table heir (primary key (id)) inherits (a);
      insert into a values (1, 1), (2, 2); insert into heir values (1, 3), (3, 4)`,
      ['a', 'heir'],
    )
    const before = await rows()
    await undo(await prepared('update only a set v = 0; insert into a values (3, 5)'))
    expect(await rows()).toEqual(before)
  })
}

function refusals(pools: Pools): void {
  const { define, prepared, undo, rows } = helpersOf(pools)
  const table =
    'create table a (id int primary key, v int generated always as identity); insert into a values (1)'
  const policy = `alter table a enable row level security;
    create policy own on a using (current_setting('app.tenant', true) = 'x')`
  const insert = "set local app.tenant = 'x'; insert into a values (2)"

  test.each([
    ['row level security of public.a could hide', policy, insert],
    [
      'could hide rows from a rollback by app',
      `${policy}; create role boss bypassrls role app; grant all on a to boss;
      grant usage on schema lockstep to boss; grant all on all tables in schema lockstep to boss`,
      `set local role boss; ${insert}`,
    ],
    ['GRANT DELETE ON public.a TO app', 'revoke delete on a from app', insert],
    ['GRANT INSERT ON public.a TO app', 'revoke insert on a from app', 'delete from a'],
    ['cannot change an identity column', '', 'update a set v = default'],
    [
      'session_replication_role',
      `create function quiet() returns text language sql security definer
      as $$ select set_config('session_replication_role', 'replica', true) $$`,
      'select quiet(); delete from a',
    ],
  ])('a change is refused with: %s', async (reason, later, change) => {
    await define(table)
    await pools().owner.query(later)
    const before = await rows()
    await expect(prepared(change)).rejects.toThrow(reason)
    expect(await rows()).toEqual(before)
  })

  test('a policy that comes after the change stops the rollback loudly', async () => {
    await define(table)
    const id = await prepared(insert)
    await pools().owner.query(policy)
    await expect(undo(id)).rejects.toThrow('row-level security')
    await pools().owner.query('alter table a disable row level security')
    await undo(id)
    expect(await rows()).toHaveLength(1)
  })

  test('`enable` does not wait for the readers of a table that is ready', async () => {
    await define(table)
    const reader = await pools().app.connect()
    await reader.query('begin; table a')
    await PostgresAtResource.enable(pools().owner, ['a'])
    reader.release(true)
  })
}

function strangers(pools: Pools): void {
  const { define, prepared, undo, rows, resource } = helpersOf(pools)
  test.each([
    ['keep', [[1, 2], [7]]],
    ['restore', [[], []]],
  ] as const)(
    "somebody else's child of a new row is a dirty write, until a person says %s",
    async (choice, left) => {
      await define(
        `create table a (id int primary key, up int references a on delete cascade);
      create table b (id int primary key, a int references a on delete cascade)`,
        ['a', 'b'],
      )
      const id = await prepared(
        'insert into a values (1, null), (2, 1), (3, 1); insert into b values (1, 2)',
      )
      await pools().owner.query('insert into b values (7, 2)')
      await expect(undo(id)).rejects.toMatchObject({
        code: 'dirty-write',
        message: expect.stringContaining('(7) of public.b'),
      })
      await resource().resolve(id, choice)
      expect([await rows('a'), await rows('b')].map((all) => all.map((row) => row.id))).toEqual(
        left,
      )
    },
  )

  test.each([
    ['revoke all on b from app', 'cascade', 'keep', [[1, 2], [7]]],
    ['alter table b enable row level security', 'set null', 'restore', [[], [7]]],
  ] as const)(
    'so is a child that the role cannot see after: %s',
    async (hiding, action, choice, left) => {
      await define(
        `create table a (id int primary key, v int);
      create table b (id int primary key, a int references a on delete ${action})`,
        ['a', 'b'],
      )
      await pools().owner.query(hiding)
      await undo(await prepared('insert into a values (9)'))
      const id = await prepared('insert into a values (1), (2)')
      await pools().owner.query('insert into b values (7, 2)')
      await expect(undo(id)).rejects.toMatchObject({ code: 'dirty-write' })
      expect(await rows('b')).toEqual([{ id: 7, a: 2 }])
      await resource().resolve(id, choice)
      expect([await rows('a'), await rows('b')].map((all) => all.map((row) => row.id))).toEqual(
        left,
      )
    },
  )
}

/** The rows that the work and the rollback read, by the server's counters for one connection. */
function costs(pools: Pools): void {
  const { define } = helpersOf(pools)
  test('ten times the rows to undo cost at most ten times the reads', async () => {
    await define(`create table a (id int primary key, v int); analyze a, lockstep.change;
      insert into a select n, n from generate_series(1, 2000) n`)
    let reads = 0
    const counted = `select sum(pg_stat_get_xact_tuples_returned(oid))::int as n from pg_class
      where relname in ('a', 'a_pkey', 'change', 'change_pkey', 'change_row')`
    const connect = async () => {
      // A new connection has counted nothing yet.
      const client = await pools().app.connect()
      const query = async (sql, values) => {
        if (sql === 'commit') reads += (await client.query(counted)).rows[0].n
        return client.query(sql, values)
      }
      return { query, on() {}, release: () => client.release(true) }
    }
    const resource = new PostgresAtResource({ connect, query: expect.unreachable })
    for (const count of [100, 1_000]) {
      while (pools().app.idleCount > 0) (await pools().app.connect()).release(true)
      reads = 0
      const branch = await resource.begin({ id: `cost ${count}`, timeoutMs: 60_000 })
      await branch.session.query(`update a set v = v + 1 where id <= ${count}`)
      await branch.changes()
      await branch.prepare()
      await resource.finish({ id: `cost ${count}`, evidence: '' }, 'rollback')
      expect(reads).toBeGreaterThan(count)
      // The work itself may scan the table once.
      expect(reads).toBeLessThan(2_000 + 20 * count)
    }
  })
}
