import { beforeAll, describe, expect, test } from 'vitest'
import { type LivingDatabase, send, trials, undecided } from './living-database.ts'

/** Each finds article `n` alone, by a condition that the default check does not test. */
function statementsOf({ dialect }: LivingDatabase, n: number): readonly string[] {
  const sums = `(select sku, sum(n) as n from item where cart = ${n} group by sku) l`
  const upsert = dialect === 'mysql' ? 'on duplicate key update' : 'on conflict (sku) do update set'
  return [
    `update goods set n = n + 1 where sign(sku - ${n}) = 0`,
    `update goods set n = n + 1 where exists (select 1 from item where item.sku = goods.sku and cart = ${n})`,
    dialect === 'mysql'
      ? `update goods g join ${sums} on l.sku = g.sku set g.n = g.n`
      : `update goods as g set n = g.n from ${sums} where l.sku = g.sku`,
    `insert into goods select sku, n from item where cart = ${n} ${upsert} n = goods.n + 1`,
    ...(dialect === 'sqlite' ? [] : [`select n from goods where sign(sku - ${n}) = 0 for update`]),
    ...(dialect === 'mysql'
      ? [`select count(*) from goods where sign(sku - ${n}) = 0 for update`]
      : []),
  ]
}

/** What `globalLockCheck: 'keys'` promises. */
export function keyCheckHolds(database: LivingDatabase): void {
  const { plain, hold, attempt } = trials(database)
  const modes = database.xa === undefined ? ['at', 'local'] : ['at', 'xa']

  describe('beside an undecided sale of the last piece of article 2', () => {
    beforeAll(async () => {
      await plain(
        'create table goods (sku int primary key, n int)',
        'create table item (cart int primary key, sku int, n int)',
        'insert into goods values (1, 1), (2, 1)',
        'insert into item values (1, 1, 1), (2, 2, 1)',
      )
      await database.enable(['goods', 'item'])
      const { end } = await hold('update goods set n = 0 where sku = 2')
      return () => end('rollback')
    })

    test.each(statementsOf(database, 1))('the default names the choice for %s', async (sql) => {
      const running = undecided(database.at(0), (session) => send(database, session, sql))
      await expect(running).rejects.toThrow("globalLockCheck: 'keys'")
    })

    test('the default does not name it for a row that it has tested', async () => {
      const sale = undecided(database.at(0), (db) => db.query('delete from goods where n > 0'))
      await expect(sale).rejects.toThrow(/goods$/)
    })

    test.each(modes)('by keys, %s waits for no other row', async (mode) => {
      const others = [
        'update goods set n = n + 1 where n > 0',
        'update goods set n = 5 where sign(n) = -1',
        'update goods set n = 5 where sku = 2 and n > 7',
        'insert into item select max(cart) + 1, 0, (select n from goods where sku = 2) from item',
      ]
      for (const sql of [...statementsOf(database, 1), ...others])
        expect([sql, await attempt(mode, 'keys', sql)]).not.toContain('row-locked')
    })

    test.each(modes)('by keys, %s waits for its row, also if it misses it', async (mode) => {
      const missing = [
        'update goods set n = n - 1 where sku = 2 and n > 0',
        'delete from goods where sku > 1 and sign(n) = 1',
      ]
      for (const sql of [...statementsOf(database, 2), ...missing])
        expect([sql, await attempt(mode, 'keys', sql)]).toContain('row-locked')
    })

    if (database.xa === undefined) return

    test.each([
      [1, [{ cart: 1 }]],
      [2, 'row-locked'],
    ])('by keys, a locking join of cart %i gives %j', async (cart, outcome) => {
      const sql = `select cart from item join goods using (sku) where sign(cart - ${cart}) = 0 for update`
      expect(await attempt('xa', 'keys', sql)).toEqual(outcome)
    })
  })
}
