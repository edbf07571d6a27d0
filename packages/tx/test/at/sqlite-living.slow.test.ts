import { expect, test } from 'vitest'
import { connectionStateHolds } from './connection-state-cases.ts'
import { keyCheckHolds } from './key-check-cases.ts'
import { livingSqlite } from './living-sqlite.ts'
import { lockingReadsHold } from './locking-read-cases.ts'
import { migrationsHold } from './migration-cases.ts'
import { otherWritersHold } from './other-writer-cases.ts'
import { swapsHold } from './swap-cases.ts'
import { undecidedChangesHold } from './undecided-cases.ts'

const database = livingSqlite()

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
