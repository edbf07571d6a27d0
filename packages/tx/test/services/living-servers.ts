import { sqlDriver } from '@lockstep/drivers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import {
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresResource,
} from '../../src/index.ts'
import type { LivingDatabase } from '../at/living-database.ts'

export const livingMysql = (pool: () => MysqlPool): LivingDatabase => ({
  dialect: 'mysql',
  plain: pool,
  driver: () => sqlDriver(pool()),
  at: (lockWaitMs, options) => mysqlAtResource(pool(), { lockWaitMs, ...options }),
  xa: (options) => new MysqlResource(pool(), options),
  enable: (tables) => mysqlAtResource(pool()).enable(tables),
  disable: (tables) => mysqlAtResource(pool()).disable(tables),
})

export const livingPostgres = (pool: () => Pool): LivingDatabase => ({
  dialect: 'postgres',
  plain: pool,
  driver: () => sqlDriver(pool()),
  at: (lockWaitMs, options) => new PostgresAtResource(pool(), { lockWaitMs, ...options }),
  xa: (options) => new PostgresResource(pool(), options),
  enable: (tables) => PostgresAtResource.enable(pool(), tables),
  disable: (tables) => PostgresAtResource.disable(pool(), tables),
})
