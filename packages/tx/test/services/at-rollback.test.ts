/** Rollbacks of AT after others have changed the rows or the tables. */
import { hasServer } from '@lockstep/servers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe } from 'vitest'
import { otherWritersHold } from '../at/other-writer-cases.ts'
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
  otherWritersHold(database)
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  beforeAll(async () => void (pool = await create('undone')))
  const database = livingPostgres(() => pool)
  otherWritersHold(database)
})
