import { expect, test } from 'vitest'
import { lockingReadIn } from '../../src/at/autocommit/locking-read.ts'
import { targetOf } from '../../src/at/autocommit/statement-reach.ts'
import { withGlobalLockCheck } from '../../src/at/postgres/global-lock-check.ts'
import { lockingSelectIn } from '../../src/at/postgres/locking-select.ts'

test.each([
  ['select * from a', undefined],
  ["select 'for update' from a", undefined],
  ['update a set b = 1 where id in (select id from a for update)', undefined],
  ['this is wrong for update', undefined],
  ['select * from a for update', ['a']],
  ['select x.id from only s."A b" as x join c using (id) for no key update of x', ['x']],
])('%s locks rows of %j', async (sql, aliases) => {
  const select = await lockingSelectIn(sql)
  expect(select?.tables.map(({ alias }) => alias)).toEqual(aliases)
  expect(select?.start).toBe(aliases && 'select '.length)
})

test.each(['select 1; select * from a for update', 'select * from (select * from a for share) b'])(
  '%s cannot be checked, and is refused',
  async (sql) => {
    await expect(lockingSelectIn(sql)).rejects.toMatchObject({ code: 'cannot-undo' })
  },
)

test('a prepared statement gets another name, because it has another text', async () => {
  const sent: unknown[] = []
  const connection = { query: async (sql) => ({ rows: [], count: sent.push(sql) }) }
  const own = { query: async () => ({ rows: [{ json: '{"alias":"a","key":["id"]}' }] }) }
  const config = { name: 'mine', text: 'select * from a for update' }
  await (await withGlobalLockCheck({ connection, own }, [config]))()
  expect(sent.at(-1)).toEqual({
    name: 'mine checked',
    text: 'select * , lockstep.check_row(a.tableoid, row(a.id)) as lockstep_hidden0 from a for update',
  })
})

test('the checks of a statement read megabytes, which would take minutes in quadratic time', async () => {
  const rows = "(1, 'a gift for a friend'),".repeat(100_000)
  expect(await lockingSelectIn(`insert into note values ${rows} (2, '')`)).toBeUndefined()
  for (const tail of [rows, '/* '.repeat(500_000)]) {
    expect(lockingReadIn(`insert into note values ${tail}`, [], 'sqlite')).toBeUndefined()
    expect(targetOf(`insert into note values ${tail}`, 'sqlite')).toEqual({
      table: 'note',
    })
  }
})
