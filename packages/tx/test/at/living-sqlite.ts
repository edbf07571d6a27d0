import { DatabaseSync } from 'node:sqlite'
import { sqlDriver } from '@lockstep/drivers'
import { afterAll } from 'vitest'
import { sqliteAtResource } from '../../src/index.ts'
import type { LivingDatabase } from './living-database.ts'

/** A database in memory, for all tests of a file. */
export function livingSqlite(): LivingDatabase {
  const client = new DatabaseSync(':memory:')
  afterAll(() => client.close())
  return {
    dialect: 'sqlite',
    plain: () => ({
      query: async (sql, values = []) => ({
        rows: client.prepare(sql).all(...(values as string[])),
      }),
    }),
    driver: () => sqlDriver(client),
    at: (lockWaitMs, options) => sqliteAtResource(client, { lockWaitMs, ...options }),
    enable: (tables) => sqliteAtResource(client).enable(tables),
    disable: (tables) => sqliteAtResource(client).disable(tables),
  }
}
