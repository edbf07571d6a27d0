/** Rollbacks of AT after others have changed the rows or the tables. */
import { hasServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { mysqlAtResource } from '../../src/index.ts'
import { dirtyReportsHold } from '../at/dirty-report-cases.ts'
import { trials } from '../at/living-database.ts'
import { neverRanHolds } from '../at/never-ran-cases.ts'
import { otherWritersHold } from '../at/other-writer-cases.ts'
import { swapsHold } from '../at/swap-cases.ts'
import { counted } from './bank.ts'
import { livingMysql, livingPostgres } from './living-servers.ts'
import { sharedServer } from './shared-servers.ts'

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  const create = sharedServer('mariadb')
  let pool: MysqlPool
  beforeAll(async () => {
    pool = await create('undone')
    await pool.query('alter database undone character set utf8mb4')
  })
  const database = livingMysql(() => pool)
  neverRanHolds(database, 150)
  dirtyReportsHold(database)
  otherWritersHold(database)
  swapsHold(database)

  test.each([
    'update ignore seat set code = 9',
    'insert ignore into seat values (2, 0, 0), (2, 0, 0) on duplicate key update code = 3 - code',
  ])('a row that is skipped by %s is not taken for another writer', async (sql) => {
    const [heard, { plain, hold }] = [warnings(), trials(database)]
    await plain(
      'drop table if exists seat',
      'create table seat (id int primary key, code int unique, n int)',
      'insert into seat values (1, 1, 0), (2, 2, 0), (3, 3, 0)',
    )
    await database.enable(['seat'])
    const first = await plain('select * from seat order by id')
    await (await hold('update seat set n = 1 where id = 2', sql)).end('rollback')
    expect([await plain('select * from seat order by id'), heard]).toEqual([first, []])
  })

  test.each([
    ['enable', 'stock'],
    ['enable', 'old'],
    ['disable', 'old'],
  ] as const)(
    'a slow %s of %s drops no trigger that another replica has moved',
    async (method, table) => {
      const own = await create(`${method}_${table}`)
      for (const name of ['stock', 'fresh'])
        await own.query(`create table ${name} (id int primary key)`)
      await mysqlAtResource(own).enable(['stock'])
      await own.query('rename table stock to old, fresh to stock')
      const triggers = "show triggers like 'stock'"
      let overtaking: Promise<unknown> | undefined
      const counts = new Set<number>()
      const slow = counted(own, async (begin, statement) => {
        if (!/get_lock|drop trigger/.test(statement?.sql ?? '')) return await begin()
        await (overtaking ??= mysqlAtResource(own).enable(['stock']))
        const result = await begin()
        counts.add(Object((await own.query(triggers))[0]).length)
        return result
      })
      await mysqlAtResource(slow)[method]([table])
      expect([...counts]).toEqual([6])
    },
  )
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  beforeAll(async () => void (pool = await create('undone')))
  const database = livingPostgres(() => pool)
  neverRanHolds(database, 150)
  dirtyReportsHold(database)
  otherWritersHold(database)
  swapsHold(database)

  test.each([
    ['a rename', 'alter table % rename to %_2', '%_2'],
    [
      'a copy-and-swap',
      'create table %_2 (like % including all); insert into %_2 table %; alter table % rename to %_3; alter table %_2 rename to %',
      '%',
    ],
  ])('a stored dirty write follows %s', async (title, migration, later) => {
    const table = title.replaceAll(/\W/g, '_')
    const plain = async (sql: string) => (await pool.query(sql.replaceAll('%', table))).rows
    await plain('create table % (id int primary key, n int); insert into % values (1, 0)')
    await database.enable([table])
    const { id, end } = await trials(database).hold(`update ${table} set n = 1`)
    await plain('update % set n = 2')
    await expect(end('rollback')).rejects.toMatchObject({ code: 'dirty-write' })
    await plain(`update % set n = 1; ${migration}`)
    await expect(end('rollback')).rejects.toMatchObject({ code: 'dirty-write' })
    await database.at(0).resolve(id, 'keep')
    expect(await plain(`select n from ${later}`)).toEqual([{ n: 1 }])
  })
})
