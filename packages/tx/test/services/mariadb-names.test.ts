/** AT tells names apart exactly where the server does. */
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { createPool, type Pool } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { accentless, caseless } from '../../src/at/autocommit/names.ts'
import { mysqlAtResource } from '../../src/index.ts'
import { promised, undo } from '../at/autocommit-cases.ts'

/** Starts a server with this `lower_case_table_names`, and enables AT in its database `test`. */
function serving(mode: string, schema: readonly string[]) {
  let server: RunningServer
  let pool: Pool
  const rows = async (sql: string) => (await pool.query(sql))[0] as Record<string, string>[]
  beforeAll(async () => {
    const settings = {
      'lower-case-table-names': mode,
      'loose-debug-no-sync': '1',
      'log-bin-trust-function-creators': '1',
    }
    server = await startServer('mariadb', { settings })
    pool = createPool(server.url)
    for (const sql of schema) await rows(sql)
    await mysqlAtResource(pool).enable()
  })
  afterAll(() => pool.end().then(() => server.stop()))
  return {
    rows,
    expectRefused: (sql: string) =>
      expect(promised(mysqlAtResource(pool), sql)).rejects.toMatchObject({ code: 'cannot-undo' }),
    expectUndone: async (sql: string) => {
      const at = mysqlAtResource(pool)
      const contents = () => rows('select * from account')
      const before = await contents()
      const branch = await promised(at, sql)
      expect(await contents()).not.toEqual(before)
      await undo(at, branch)
      expect(await contents()).toEqual(before)
    },
  }
}

const account = (name: string) => [
  `create table ${name} (id int primary key, balance int)`,
  `insert into ${name} values (1, 100)`,
]

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  describe('where the case of names counts', () => {
    const others = ['Test', 'tést', 'Sys', 'डेटा']
    const { rows, expectRefused, expectUndone } = serving('0', [
      ...others.flatMap((name) => [`create database ${name}`, ...account(`${name}.account`)]),
      ...['account', 'owner', 'Test.wallet'].flatMap(account),
      'create table ACCOUNT (code int primary key)',
      'create table plain (code int primary key)',
      'create table Test.pet (id int primary key, foreign key (id) references test.owner (id) on delete cascade)',
      'create table card (id int primary key, foreign key (id) references Test.account (id) on delete cascade)',
      'create view Account as select * from Test.account',
      'create view accented as select * from tést.account',
      'create function café() returns int begin delete from Test.wallet; return 1; end',
      'create function Test.clear() returns int begin delete from wallet; return 1; end',
      'create function Sys.clear() returns int begin delete from account; return 1; end',
      'create view tést.drain as select Test.clear() as one',
    ])

    test.each([
      ...others.map((name) => `update ${name}.account set balance = 0`),
      'update plain, Test.account set balance = 0',
      'update Account set balance = 0',
      'update accented set balance = 0',
      'delete from owner',
      'select CAFE()',
      'select Test.clear()',
      'select Sys.clear()',
      'select * from tést.drain',
    ])('`%s` is refused', expectRefused)

    test.each([
      'update test.account set BALANCE = 0',
      'update account a, Test.account A set a.balance = A.balance + 1',
      'delete from account',
      'insert into account values (2, 0)',
    ])('`%s` is undone', expectUndone)

    test('names that the server takes for one have one key', async () => {
      const all =
        await rows(`with recursive digit (n) as (select 0 union all select n + 1 from digit where n < 255),
          codes (code) as (select high.n * 256 + low.n from digit high, digit low)
        select letter, lower(letter) as lower, hex(weight_string(letter)) as weight
        from (select convert(char(code using ucs2) using utf8mb3) collate utf8mb3_general_ci as letter
          from codes where code between 48 and 65533 and code not between 55296 and 57343) letters`)
      const firsts = new Map(all.toReversed().map(({ weight, letter }) => [weight, letter!]))
      const apart = all.filter(
        ({ letter, lower, weight }) =>
          caseless(letter!) !== caseless(lower!) ||
          accentless(letter!) !== accentless(firsts.get(weight)!),
      )
      expect(apart).toEqual([])
    })
  })

  describe('with lower_case_table_names = 1', () => {
    const { expectRefused, expectUndone } = serving('1', [
      'create database tést',
      ...['Account', 'Owner', 'tést.account'].flatMap(account),
      'create table tést.pet (id int primary key, foreign key (id) references TEST.OWNER (id) on delete cascade)',
      'create view Écart as select * from TÉST.account',
      'create view Own as select * from TEST.ACCOUNT',
    ])

    test.each([
      'update TÉST.account set balance = 0',
      'update ÉCART set balance = 0',
      'update account, tést.account Far set FAR.balance = 0',
      'delete from OWNER',
    ])('`%s` is refused', expectRefused)

    test.each(['update TEST.ACCOUNT set balance = 0', 'update OWN set balance = 0'])(
      '`%s` is undone',
      expectUndone,
    )
  })
})
