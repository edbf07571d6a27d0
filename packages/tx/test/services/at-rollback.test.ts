/** Rollbacks of AT after others have changed the rows or the tables. */
import { hasServer } from '@lockstep/servers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { mysqlAtResource } from '../../src/index.ts'
import { dirtyReportsHold } from '../at/dirty-report-cases.ts'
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
})
