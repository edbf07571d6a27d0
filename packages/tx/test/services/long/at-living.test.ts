import { hasServer } from '@lockstep/servers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe } from 'vitest'
import { undecidedChangesHold } from '../../at/undecided-cases.ts'
import { livingMysql, livingPostgres } from '../living-servers.ts'
import { sharedServer } from '../shared-servers.ts'

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  const create = sharedServer('mariadb')
  let pool: MysqlPool
  beforeAll(async () => {
    pool = await create('living')
    await pool.query('alter database living character set utf8mb4')
  })
  undecidedChangesHold(
    livingMysql(() => pool),
    'all',
  )
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  beforeAll(async () => void (pool = await create('living')))
  undecidedChangesHold(
    livingPostgres(() => pool),
    'all',
  )
})
