import { hasServer } from '@lockstep/servers'
import { Client, type Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { PostgresAtResource } from '../../src/at/postgres/postgres-at-resource.ts'
import type {
  PostgresConnection,
  PostgresSession,
} from '../../src/local/postgres/postgres-client.ts'
import { PostgresTransactions } from '../../src/local/postgres/postgres-transactions.ts'
import { openPool } from './pool.ts'
import { oddTablesHold } from './postgres-odd-tables.ts'
import { postgresSchemasHold } from './postgres-schemas.ts'
import { serving } from './suite.ts'

describe.skipIf(!hasServer('postgres'))('a rollback by images', () => {
  const server = serving('postgres', { fsync: 'off', autovacuum: 'off' })
  let client: Client
  let resource: PostgresAtResource
  beforeAll(async () => {
    client = new Client({ connectionString: server().url })
    await client.connect()
    resource = new PostgresAtResource(client, { lockWaitMs: 0 })
  })
  afterAll(() => client.end())

  describe('for a role that does not own the tables', () => {
    let pools: { readonly owner: Pool; readonly app: Pool }
    beforeAll(async () => {
      await client.query('create database odd')
      const url = server().url.replace(/\w+$/, 'odd')
      pools = { owner: openPool(url), app: openPool(url.replace('postgres@', 'app@')) }
      await PostgresAtResource.enable(pools.owner, [])
      await pools.owner.query(`create role app login; grant usage on schema lockstep to app;
        grant select, insert, update, delete on all tables in schema lockstep to app`)
    })
    afterAll(() => Promise.all([pools.owner.end(), pools.app.end()]))
    oddTablesHold(() => pools)
    postgresSchemasHold(() => pools)
  })

  const begin = (branch: string) => resource.begin({ id: branch, timeoutMs: 60_000 })
  const run = async (
    { query }: PostgresSession<PostgresConnection>,
    ...statements: readonly string[]
  ): Promise<void> => {
    for (const sql of statements) await query(sql)
  }

  /** Makes tables ready, and commits statements as one part that waits for its decision. */
  const promised = async (branch: string, ...statements: readonly string[]): Promise<void> => {
    const part = await begin(branch)
    try {
      await run(part.session, ...statements)
      await part.changes()
    } catch (error) {
      await part.rollback()
      throw error
    }
    await part.prepare()
  }
  const undo = (branch: string) => resource.finish({ id: branch, evidence: '' }, 'rollback')
  const rowsOf = async (sql: string): Promise<readonly unknown[]> => (await client.query(sql)).rows

  test('a function or view that notifies is refused, also through another one', async () => {
    await client.query(`
      create function announce() returns void language plpgsql as $$begin notify news; end$$;
      create function "Relay"() returns int language sql as $$select announce(); select 1$$;
      create view relayed as select "Relay"();
      create function quiet() returns int language sql as $$select notify from (select 1 as notify) a -- notify Ada, later
      $$`)
    const pool = openPool(server().url)
    const part = await new PostgresAtResource(pool).begin({ id: 'news', timeoutMs: 60_000 })
    try {
      for (const sql of ['select announce()', 'select "Relay"()', 'table relayed'])
        await expect(part.session.query(sql)).rejects.toMatchObject({ code: 'cannot-undo' })
      await part.session.query('select quiet()')
    } finally {
      await part.rollback()
      await pool.end()
    }
  })

  test('another mode cannot truncate a table with a locked row', async () => {
    await client.query('create table cart (id int primary key); insert into cart values (1)')
    await PostgresAtResource.enable(client, ['cart'])
    await promised('filled', 'insert into cart values (2)')
    const truncate = () =>
      new PostgresTransactions(client).transaction(60_000, (db) => db.query('truncate cart'))
    await expect(truncate()).rejects.toMatchObject({ code: 'LS001' })
    await undo('filled')
    await truncate()
    expect(await rowsOf('table cart')).toEqual([])
  })

  test('a family of rows comes back, although its foreign keys are checked at once', async () => {
    await client.query(`
      create table family (id int primary key, parent int references family on delete cascade);
      insert into family values (1, null), (2, 1), (3, 2), (4, 1)`)
    await PostgresAtResource.enable(client, ['family'])
    const before = await rowsOf('select * from family order by id')
    await promised(
      'cascade',
      'delete from family where id = 1',
      'insert into family values (9, null)',
    )
    expect(await rowsOf('select * from family')).toHaveLength(1)
    await undo('cascade')
    expect(await rowsOf('select * from family order by id')).toEqual(before)
    await promised('at once', 'delete from family')
    await undo('at once')
    expect(await rowsOf('select * from family order by id')).toEqual(before)
  })

  describe('of an account', () => {
    beforeAll(async () => {
      await client.query('create table account (id int primary key, balance int, owner text)')
      await PostgresAtResource.enable(client, ['account'])
    })
    beforeEach(async () => {
      await client.query(`
        truncate lockstep.branch, lockstep.change, account;
        insert into account values (1, 100, 'ann'), (2, 100, 'bob')`)
    })
    const balances = async (): Promise<readonly unknown[]> =>
      (await rowsOf('select balance from account order by id')).map(
        (row) => (row as { readonly balance: unknown }).balance,
      )

    test('scenario 27: refuses a dirty write, and leaves everything as it is until a person decides', async () => {
      const spend = 'update account set balance = balance - 30'
      for (const [choice, expected] of [
        ['keep', [100, 7]],
        ['restore', [100, 100]],
      ] as const) {
        await promised(choice, spend)
        await client.query('update account set balance = 7 where id = 2')
        await expect(undo(choice)).rejects.toMatchObject({
          code: 'dirty-write',
          message: expect.stringContaining(
            'somebody else changed the row (2) of public.account',
          ) as string,
        })
        expect(await balances()).toEqual([70, 7])
        expect(await resource.prepared(choice)).toEqual([choice])
        await resource.resolve(choice, choice)
        expect(await balances()).toEqual(expected)
        expect(await resource.prepared('')).toEqual([])
        await client.query('update account set balance = 100')
      }
    })

    test('scenario 28: is not in the way of others once the branch has ended', async () => {
      const spend = 'update account set balance = balance - 30 where id = 1'
      await promised('first', spend)
      await expect(promised('second', spend)).rejects.toMatchObject({
        code: 'row-locked',
        message: 'gave up after 0 ms: first has changed the row (1) of public.account',
      })
      await promised('other row', 'update account set balance = 0 where id = 2')
      expect(await resource.finish({ id: 'first', evidence: '' }, 'commit')).toBe('committed')
      await promised('second', spend)
      expect(await balances()).toEqual([40, 0])
    })

    test('hides nothing that is not committed from a reader who locks', async () => {
      await promised('first', 'update account set balance = 0 where id = 1')
      const part = await begin('reader')
      try {
        const { query } = part.session
        const open = await query('select balance from account order by id')
        expect(open.rows).toEqual([{ balance: 0 }, { balance: 100 }])
        const free = await query("select '汉', a.* from account a where id = $1 for update", ['2'])
        expect(free.rows).toEqual([{ '?column?': '汉', id: 2, balance: 100, owner: 'bob' }])
        await query('savepoint own')
        await expect(
          query('with c as (select 1) select * from account for update'),
        ).rejects.toMatchObject({
          code: 'row-locked',
        })
        await query('rollback to own')
        const nested = 'select * from (select * from account for update) a'
        await expect(query(nested)).rejects.toMatchObject({ code: 'cannot-undo' })
      } finally {
        await part.rollback()
      }
    })

    test('scenario 29: comes before the part, which can then never commit', async () => {
      await undo('late')
      await expect(promised('late', 'delete from account')).rejects.toThrow(
        'the transaction was rolled back before this part could commit',
      )
      expect(await balances()).toEqual([100, 100])
      expect(await rowsOf('select * from lockstep.change')).toEqual([])
    })

    test('knows how a part ended, by the proof of the database', async () => {
      const part = await begin('proof')
      await part.session.query('update account set balance = 1')
      const key = { id: 'proof', evidence: (await part.changes()) ?? '' }
      await part.prepare()
      expect(await resource.endOf(key)).toBe('open')
      await resource.finish(key, 'commit')
      expect([await resource.endOf(key), await resource.finish(key, 'commit')]).toEqual([
        'committed',
        'committed',
      ])
      await undo('undone')
      expect(await resource.finish({ id: 'undone', evidence: '' }, 'commit')).toBe('rolled-back')
    })

    test.each([
      [
        'a changed key',
        'update account set id = 3 where id = 1',
        'cannot change the primary key (1)',
      ],
      ['TRUNCATE', 'truncate account', 'TRUNCATE of public.account cannot be undone'],
      [
        'a table without images',
        'insert into plain values (1)',
        'changes of public.plain cannot be undone',
      ],
      ['DDL', 'alter table account add column more int', 'ALTER cannot be undone'],
      ['a new function', 'create function one() returns int return 1', 'CREATE cannot be undone'],
      [
        'DDL in a function',
        'do $$ begin alter table account add column more int; end $$',
        'changes of public.account cannot be undone',
      ],
      [
        'a table that a function has dropped',
        'do $$ begin drop table account; end $$',
        'changes of a dropped relation cannot be undone',
      ],
      [
        'an index that a function has made',
        'do $$ begin create index by_owner on account (owner); end $$',
        'changes of public.by_owner cannot be undone',
      ],
      [
        'an own end of the local transaction',
        'commit; update account set balance = 0',
        'the work must not end refused',
      ],
      [
        'DDL behind a comment and a savepoint',
        'savepoint mine; -- now\ncreate function two() returns int return 2',
        'CREATE cannot be undone',
      ],
      [
        'a branch that has lost its name',
        'update account set balance = 0; reset lockstep.branch',
        'the program ended the local transaction',
      ],
      [
        'too many rows',
        "insert into account select n, n, '' from generate_series(10, 10010) n",
        'changes 10001 rows',
      ],
    ])('is certain, so %s cannot commit', async (_, statement, reason) => {
      await client.query('create table if not exists plain (id int primary key)')
      await expect(promised('refused', statement)).rejects.toThrow(reason)
      expect(await balances()).toEqual([100, 100])
    })
  })

  test.each([
    ['create table bad (id int)', 'public.bad has no primary key'],
    ['create unlogged table bad (id int primary key)', 'public.bad is not logged'],
    ['create view bad as select 1 as id', 'public.bad is not a table'],
    [
      `create table bad (id int primary key);
       create table child (id int primary key, bad int references bad on delete set null)`,
      'a change of public.bad also changes public.child. Enable both',
    ],
    [
      `create table bad (id int primary key);
       create function touch() returns trigger language plpgsql as 'begin return new; end';
       create trigger touch before update on bad for each row execute function touch()`,
      'the trigger touch of public.bad would run during a rollback too',
    ],
  ])('is not possible after: %s', async (definition, reason) => {
    await client.query(`begin; ${definition}`)
    try {
      await expect(PostgresAtResource.enable(client, ['bad'])).rejects.toThrow(reason)
    } finally {
      await client.query('rollback')
    }
  })
})
