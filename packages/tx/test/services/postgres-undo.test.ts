import { PGlite } from '@electric-sql/pglite'
import fc from 'fast-check'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { PostgresAtResource } from '../../src/at/postgres/postgres-at-resource.ts'
import type { PostgresSession } from '../../src/xa/postgres-resource.ts'
import type { PostgresConnection } from '../../src/sql/postgres/postgres-client.ts'

/** Types of columns, with values that are easy to lose on the way through a text. */
const types: Readonly<Record<string, readonly string[]>> = {
  int: ['0', '-2147483648'],
  'numeric(12, 4)': ['1.1000', '-0.0001', "'NaN'"],
  numeric: ['1.10', '1.1', '12345678901234567890.123456789'],
  'double precision': ["'-0'", '0.1', '1e-300', "'Infinity'", "'NaN'"],
  text: ["''", "'null'", "'a,b'", `'"(\\'`, "'汉字 🙂'", "E'line\\nline'", "' '"],
  'char(4)': ["'a'", "''"],
  bytea: ["'\\x00ff5c27'", "''"],
  timestamptz: ["'2024-03-31 02:30+05:45'", "'infinity'", "'0044-03-15 BC'", "'1890-01-01'"],
  interval: ["'-1 mon +3 days -04:05:06.000007'", "'1 year'"],
  'text[]': ["'{}'", `'{NULL,"NULL","a,b"}'`, "'[2:3]={x,y}'", "'{{a,b},{c,d}}'"],
  jsonb: [`'{"a": [1.10, null]}'`, "'null'"],
  json: [`'{"b":1,  "b":2}'`],
  boolean: ['true', 'false'],
  int4range: ["'[1,5)'", "'empty'"],
  mood: ["'so so'", "'good'"],
}

const columnType = fc.constantFrom(...Object.keys(types))
const rowId = fc.integer({ min: 1, max: 5 })
/** Chooses a value of any type. Most columns have fewer values than this. */
const anyValue = fc.integer({ min: 0, max: 8 })

/** A statement for a table with these columns. */
type StatementFor = (columns: readonly string[]) => string

const anyStatement: readonly fc.Arbitrary<StatementFor>[] = [
  fc.tuple(rowId, anyValue).map(
    ([id, value]) =>
      (columns) =>
        insertText(columns, id, value),
  ),
  fc.tuple(rowId, anyValue).map(
    ([id, value]) =>
      (columns) =>
        `${insertText(columns, id, value)} on conflict (id) do update set c0 = excluded.c0, place = zoo.place + 100`,
  ),
  fc.tuple(rowId, anyValue).map(([id, value]) => (columns) => {
    const sets = columns.map((type, at) => `c${at} = ${valueOf(type, value + at)}`)
    return `update zoo set ${sets.join(', ')} where id >= ${id}`
  }),
  fc.constant(() => 'update zoo set place = place - 10'),
  rowId.map((id) => () => `delete from zoo where id = ${id}`),
  fc.constant(() => 'delete from zoo'),
]

/** The value of a column. Some choices are NULL. */
const valueOf = (type: string, value: number): string => types[type]?.[value % 9] ?? 'null'

function insertText(columns: readonly string[], id: number, value: number): string {
  const names = columns.map((_, at) => `c${at}`)
  const values = columns.map((type, at) => valueOf(type, value + at))
  return `insert into zoo (id, place, ${names.join(', ')}) values (${id}, ${id * 10}, ${values.join(', ')})`
}

describe('a rollback by images', () => {
  let client: PGlite
  let resource: PostgresAtResource
  beforeAll(async () => {
    client = await PGlite.create()
    await client.exec("create type mood as enum ('so so', 'good')")
    resource = new PostgresAtResource(client, { lockWaitMs: 0 })
  }, 120_000)
  afterAll(() => client.close())
  const begin = (branch: string) => resource.begin({ id: branch, timeoutMs: 60_000 })
  const run = async (
    { query }: PostgresSession<PostgresConnection>,
    ...statements: readonly string[]
  ): Promise<void> => {
    for (const sql of statements) await query(sql)
  }

  test('scenario 30: restores every row exactly, whatever happened to it', async () => {
    let number = 0
    const rows = fc.array(anyValue, { maxLength: 4 })
    const columns = fc.array(columnType, { minLength: 1, maxLength: 5 })
    const work = fc.array(fc.oneof(...anyStatement), { minLength: 1, maxLength: 6 })
    const property = fc.asyncProperty(columns, rows, work, async (table, old, made) => {
      const branch = `branch ${++number}`
      await client.exec(`
        drop table if exists zoo, was;
        create table zoo (
          id int primary key, place int unique, turn int generated always as identity,
          twice int generated always as (place * 2) stored,
          ${table.map((type, at) => `c${at} ${type}`).join(', ')}
        );
        ${old.map((chosen, at) => insertText(table, at + 1, chosen)).join(';')};
        create table was as table zoo`)
      await PostgresAtResource.enable(client, ['zoo'])
      const part = await begin(branch)
      try {
        // The settings of the program must not matter.
        await run(
          part.session,
          "set local datestyle = 'SQL, DMY'",
          "set local timezone = 'Asia/Tokyo'",
        )
        for (const textFor of made) {
          await run(part.session, 'savepoint own')
          await part.session.query(textFor(table)).catch(() => run(part.session, 'rollback to own'))
        }
        if ((await part.changes()) === undefined) await part.commit()
        else await part.prepare()
      } catch (error) {
        await part.rollback()
        throw error
      }
      await resource.finish({ id: branch, evidence: '' }, 'rollback')
      // `*=` compares the bytes of the rows.
      const { rows: lost } = await client.query(
        'select * from zoo full join was on zoo.id = was.id where not coalesce(zoo *= was, false)',
      )
      expect(lost).toEqual([])
      expect(await resource.prepared(branch)).toEqual([])
    })
    await fc.assert(property, { numRuns: 20 })
  })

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

  test('a family of rows comes back, although its foreign keys are checked at once', async () => {
    await client.exec(`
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
      await client.exec('create table account (id int primary key, balance int, owner text)')
      await PostgresAtResource.enable(client, ['account'])
    })
    beforeEach(async () => {
      await client.exec(`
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
        await client.exec('update account set balance = 7 where id = 2')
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
        await client.exec('update account set balance = 100')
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
      await client.exec('create table if not exists plain (id int primary key)')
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
    await client.exec(`begin; ${definition}`)
    try {
      await expect(PostgresAtResource.enable(client, ['bad'])).rejects.toThrow(reason)
    } finally {
      await client.exec('rollback')
    }
  })
})
