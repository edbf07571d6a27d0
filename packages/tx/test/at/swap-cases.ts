import { describe, expect, test } from 'vitest'
import { type LivingDatabase, send, undecided } from './living-database.ts'

const original = 'id int primary key, n int, 名 varchar(9)'
const rows = [
  { id: 1, n: 50, 名: '茶,"' },
  { id: 2, n: 60, 名: null },
]
const triggerTables = {
  mysql: 'select event_object_table as name from information_schema.triggers',
  postgres: 'select relname as name from pg_trigger join pg_class c on c.oid = tgrelid',
  sqlite: "select tbl_name as name from sqlite_schema where type = 'trigger'",
}
let tables = 0

/** An enabled table `%`, and an empty `%_other` with these columns. */
async function pair(database: LivingDatabase, columns = original) {
  const [table, at] = [`货${++tables}`, database.at(0)]
  const other = `${table}_other`
  const named = (name: string, all: readonly string[]) =>
    all.map((sql) => sql.replaceAll('%', name))
  const plain = (...all: readonly string[]) =>
    send(database, database.plain(), ...named(table, all))
  await plain(
    `create table % (${original})`,
    `create table %_other (${columns})`,
    `insert into % values (1, 50, '茶,"'), (2, 60, null)`,
  )
  await database.enable([table])
  const hold = (...all: readonly string[]) =>
    undecided(at, (session) => send(database, session, ...named(table, all)))
  const change = (name = table) =>
    hold(
      ...named(name, [
        'update % set n = n - 1',
        'delete from % where id = 2',
        'insert into % (id) values (3)',
      ]),
    )
  const exchange = () =>
    plain(
      'alter table % rename to %_old',
      'alter table %_other rename to %',
      'alter table %_old rename to %_other',
    )
  const expectRestored = async (name = table) =>
    expect(await plain(`select id, n, 名 from ${name} order by id`)).toEqual(rows)
  return {
    table,
    other,
    at,
    plain,
    hold,
    change,
    exchange,
    expectRestored,
    swap: () =>
      plain('delete from %_other', 'insert into %_other (id, n, 名) select id, n, 名 from %').then(
        exchange,
      ),
    expectEnabled: async (name = table) => {
      await (await change(name)).end('rollback')
      await expectRestored(name)
    },
    triggersOn: (name: string) =>
      plain(`select 1 from (${triggerTables[database.dialect]}) t where name = '${name}'`),
  }
}

function enablingHolds(database: LivingDatabase): void {
  // The names of PostgreSQL's triggers belong to their table, and they record under its OID.
  const [full, left] = database.dialect === 'postgres' ? [4, 4] : [6, 0]

  test.each([
    original,
    `${original}, note int`,
    'shop int default 0, id int, n int, 名 text, primary key (shop, id)',
  ])('replicas enable a copy with (%s), and the original after swapping back', async (columns) => {
    const { table, other, swap, change, expectEnabled, triggersOn } = await pair(database, columns)
    await swap()
    await expect(change()).rejects.toThrow(/enable/i)
    for (let round = 0; round < 2; round++) {
      await Promise.all([1, 2, 3].map(() => database.enable([table])))
      expect(await triggersOn(table)).toHaveLength(full)
      expect(await triggersOn(other)).toHaveLength(left)
      await expectEnabled()
      await swap()
    }
  })

  test('two enabled tables can exchange their names', async () => {
    const { table, other, swap, expectEnabled } = await pair(database)
    await database.enable([other])
    await swap()
    await Promise.all([database.enable([table, other]), database.enable([other, table])])
    for (const name of [table, other]) await expectEnabled(name)
  })

  test('the old table can be disabled while the new one is enabled', async () => {
    const { table, other, swap, expectEnabled, triggersOn } = await pair(database)
    await swap()
    await Promise.all([database.enable([table]), database.disable([other])])
    expect(await triggersOn(other)).toEqual([])
    expect(await triggersOn(table)).toHaveLength(full)
    await expectEnabled()
  })

  test('disable leaves no trigger that records under the name', async () => {
    const { table, other, swap, triggersOn } = await pair(database)
    await swap()
    await database.disable([table])
    expect(await triggersOn(other)).toHaveLength(left)
  })
}

function undecidedBranchesHold(database: LivingDatabase): void {
  const copies = [original, '名 text, id smallint primary key, n int, note int default 7']

  test.each(copies)('a rollback before the enable restores a copy with (%s)', async (columns) => {
    const { swap, change, expectRestored } = await pair(database, columns)
    const { end } = await change()
    await swap()
    await end('rollback')
    await expectRestored()
  })

  test.each([1, 2])('global locks and undo records outlast %i swaps', async (count) => {
    const { table, swap, hold, change, expectEnabled } = await pair(database, copies[1])
    const { end } = await change()
    for (let round = 0; round < count; round++) {
      await swap()
      await Promise.all([database.enable([table]), database.enable([table])])
      await expect(hold('update % set n = 0 where id = 1')).rejects.toMatchObject({
        code: 'row-locked',
      })
    }
    await end('rollback')
    await expectEnabled()
  })

  test('a commit after the swap frees the rows', async () => {
    const { table, swap, hold, expectEnabled } = await pair(database)
    const { end } = await hold('update % set n = n')
    await swap()
    await database.enable([table])
    await end('commit')
    await expectEnabled()
  })

  if (database.dialect !== 'postgres') return

  test('a rollback follows a rotated table, and leaves the fresh one alone', async () => {
    const { other, plain, exchange, change, expectRestored } = await pair(database)
    const { end } = await change()
    await exchange()
    await end('rollback')
    await expectRestored(other)
    expect(await plain('select * from %')).toEqual([])
  })

  test('a copy that the records do not fit is refused with the remedy', async () => {
    const { table, at, swap, change } = await pair(database, `note int, ${original}`)
    const { id, end } = await change()
    await swap()
    await expect(database.enable([table])).rejects.toThrow(`resolve('${id}', 'keep')`)
    await expect(end('rollback')).rejects.toMatchObject({ code: 'cannot-undo' })
    await at.resolve(id, 'keep')
    await database.enable([table])
  })
}

/** Online schema tools copy a table, swap the names, and keep the old table. */
export function swapsHold(database: LivingDatabase): void {
  describe('after a copy-and-swap migration', () => {
    enablingHolds(database)
    undecidedBranchesHold(database)
  })
}
