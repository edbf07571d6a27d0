import { DatabaseSync } from 'node:sqlite'
import { sqliteDatabase } from '@lockstep/idgen'
import { afterAll, describe, expect, test } from 'vitest'
import { passSqlFence } from '../../src/sql/sql-fence.ts'
import { fencesHold } from './fence-suite.ts'

describe('fences in SQLite', () => {
  const client = new DatabaseSync(':memory:')
  afterAll(() => client.close())
  fencesHold(() => sqliteDatabase(client))

  test('say what is wrong if there is no table', async () => {
    const empty = new DatabaseSync(':memory:')
    const passing = passSqlFence(sqliteDatabase(empty), { resource: 'r', token: 1 })
    await expect(passing).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringMatching(/no such table/),
    })
    empty.close()
  })
})
