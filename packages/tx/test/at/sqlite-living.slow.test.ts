import { DatabaseSync } from 'node:sqlite'
import { sqlDriver } from '@lockstep/drivers'
import { afterAll, expect, test } from 'vitest'
import { sqliteAtResource } from '../../src/index.ts'
import { connectionStateHolds } from './connection-state-cases.ts'
import type { LivingDatabase } from './living-database.ts'
import { keyCheckHolds } from './key-check-cases.ts'
import { lockingReadsHold } from './locking-read-cases.ts'
import { migrationsHold } from './migration-cases.ts'
import { otherWritersHold } from './other-writer-cases.ts'
import { swapsHold } from './swap-cases.ts'
import { undecidedChangesHold } from './undecided-cases.ts'

const client = new DatabaseSync(':memory:')
afterAll(() => client.close())

const database: LivingDatabase = {
  dialect: 'sqlite',
  plain: () => ({
    query: async (sql, values = []) => ({ rows: client.prepare(sql).all(...(values as string[])) }),
  }),
  driver: () => sqlDriver(client),
  at: (lockWaitMs, options) => sqliteAtResource(client, { lockWaitMs, ...options }),
  enable: (tables) => sqliteAtResource(client).enable(tables),
  disable: (tables) => sqliteAtResource(client).disable(tables),
}

undecidedChangesHold(database, 'all')
lockingReadsHold(database)
keyCheckHolds(database)
migrationsHold(database)
otherWritersHold(database)
swapsHold(database)
connectionStateHolds(database)

test.each([[['missing']], [['lockstep_change']], ['bill']])(
  'enable(%j) is refused',
  async (tables) => {
    await expect(database.enable(tables as string[])).rejects.toMatchObject({
      code: 'invalid-option',
    })
  },
)
