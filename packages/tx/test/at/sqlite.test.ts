import { DatabaseSync } from 'node:sqlite'
import { afterAll, expect, test, vi } from 'vitest'
import { Barrier, LastResource, SqlFences, sqliteAtResource } from '../../src/index.ts'
import { autocommitHolds, promised, undo } from './autocommit-cases.ts'

const client = new DatabaseSync(':memory:')
afterAll(() => client.close())

const rows = async (sql: string) => {
  const statement = client.prepare(sql)
  statement.setReadBigInts(true)
  return statement.all()
}

autocommitHolds({
  resource: (lockWaitMs) => sqliteAtResource(client, { lockWaitMs }),
  otherModes: { last: () => new LastResource(client) },
  fences: () => new SqlFences(client),
  rows,
  rowsIn: (answer) => (answer as { readonly rows: unknown }).rows,
  upsert: 'on conflict do update set',
  types: {
    integer: ['9007199254740993', '-9223372036854775808', "'not a number'"],
    real: ['0.1 + 0.2', '1e-300', '9e999', '-9e999', '1.0 / 3'],
    text: ["''", "'NULL'", "'a,''b'", "'汉字 🙂'", "'a' || char(0) || 'b'"],
    'text collate nocase': ["'a'", "'A'"],
    blob: ["x''", "x'00ff27'", '1', '1.0', "'1'"],
  },
})

test('rows that a cascade or a REPLACE has deleted come back', async () => {
  client.exec(`
    create table family (id integer primary key, name unique, parent references family on delete cascade);
    insert into family values (1, 'a', null), (2, 'b', 1), (3, 'c', 2)`)
  const at = sqliteAtResource(client)
  await at.enable()
  const before = await rows('select * from family')
  const id = await promised(at, "replace into family values (9, 'a', null)")
  expect(await rows('select * from family')).toHaveLength(1)
  await undo(at, id)
  expect(await rows('select * from family')).toEqual(before)
})

test('rows that cascades have changed in other tables come back', async () => {
  client.exec(`
    create table shop (id integer primary key, code unique);
    create table purchase (id integer primary key, shop references shop (code) on delete cascade on update cascade);
    create table item (id integer primary key, purchase references purchase on delete set null);
    insert into shop values (1, 10), (2, 20);
    insert into purchase values (1, 10), (2, 20), (3, 20);
    insert into item values (1, 1), (2, 2)`)
  const at = sqliteAtResource(client)
  await at.enable()
  const state = () =>
    Promise.all(['shop', 'purchase', 'item'].map((one) => rows(`select * from ${one}`)))
  const before = await state()
  const id = await promised(at, 'update shop set code = code - 10', 'delete from shop where id = 2')
  expect(await rows('select * from purchase')).toHaveLength(1)
  await undo(at, id)
  expect(await state()).toEqual(before)
})

test('the images of all statements count towards the limit of bytes', async () => {
  client.exec('create table photo (id integer primary key, data)')
  const at = sqliteAtResource(client)
  await at.enable()
  const { session } = await at.begin({ id: 'photos', timeoutMs: 60_000 })
  const add = () => session.query('insert into photo (data) values (zeroblob(12000000))')
  await add()
  await add()
  await expect(add()).rejects.toThrow('changes 3 rows with 72')
  client.exec('drop table photo; delete from lockstep_change')
})

test('a database with a table that no trigger can watch is refused', async () => {
  client.exec('create temporary table scratch (id primary key)')
  await expect(sqliteAtResource(client).enable()).rejects.toThrow('no trigger sees')
  client.exec('drop table scratch')
})

test('a step runs a trigger that updates its own table, and cannot replace a locked row', async () => {
  using own = new DatabaseSync(':memory:')
  own.exec(`
    create table seat (id integer primary key, name unique);
    create table note (id integer primary key, text, version);
    create trigger touch after update on note begin update note set version = version + 1; end;
    insert into seat values (1, 'a'); insert into note values (1, '', 0)`)
  const at = sqliteAtResource(own)
  await at.enable()
  const id = await promised(at, "update seat set name = 'b'")
  // As on a connection that has run no statement of AT.
  own.exec('pragma recursive_triggers = off')
  const fences = new SqlFences(own)
  await fences.create()
  const step = (sql: string) => new Barrier(fences).run(sql, (db) => db.query(sql))
  await expect(step("replace into seat values (2, 'b')")).rejects.toMatchObject({
    code: 'row-locked',
  })
  await step("update note set text = replace('a', 'a', 'b')")
  expect(own.prepare('select version from note').all()).toEqual([{ version: 1 }])
  expect(await undo(at, id)).toBe('rolled-back')
})

test('a database that an earlier release enabled works, with one warning', async () => {
  using own = new DatabaseSync(':memory:')
  own.exec('create table seat (id integer primary key)')
  using warned = vi.spyOn(process, 'emitWarning').mockReturnValue()
  await sqliteAtResource(own).enable()
  await promised(sqliteAtResource(own), 'insert into seat values (1)')
  const guards = "select name from sqlite_schema where type = 'trigger' and name glob '*_guard_*'"
  for (const { name } of own.prepare(guards).all()) own.exec(`drop trigger ${String(name)}`)
  await promised(sqliteAtResource(own), 'insert into seat values (2)')
  expect(warned.mock.calls).toEqual([[expect.stringMatching(/seat.*enable/), 'LockstepWarning']])
})

test('only the case of ASCII letters is ignored in names', async () => {
  client.exec(`
    create table É (a integer primary key); create table é (b integer primary key);
    create table "q""t" (c integer primary key); create table lockstep_outbox (id)`)
  const at = sqliteAtResource(client)
  await at.enable()
  const reads = ['É', 'é', '"Q""T"'].map((table) => `select * from ${table} for update`)
  await undo(at, await promised(at, ...reads, 'insert into MAIN.é values (1)'))
  expect(await rows('select * from é')).toEqual([])
  await expect(promised(at, 'INSERT INTO Lockstep_Outbox values (1)')).rejects.toMatchObject({
    code: 'cannot-undo',
  })
})
