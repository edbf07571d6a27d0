import { DatabaseSync } from 'node:sqlite'
import { afterAll, expect, test } from 'vitest'
import { LastResource, SqlFences, sqliteAtResource } from '../../src/index.ts'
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
