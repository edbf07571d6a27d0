import { DatabaseSync } from 'node:sqlite'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { SqlWorkerLeases } from '../../src/worker/sql-worker-leases.ts'
import { sqliteOf, type TestDatabase } from '../sql/test-database.ts'
import { expires, leasesHold, type OpenLeases } from './suite.ts'

describe('worker ids from SQLite', () => {
  let database: TestDatabase
  let tables = 0
  const open: OpenLeases = async (workers) => {
    const table = `workers_${++tables}`
    const leases = new SqlWorkerLeases({ database, table, workers, leaseMs: 300 })
    await leases.create()
    return leases
  }
  beforeAll(() => {
    database = sqliteOf()
  })
  afterAll(() => database.close())
  leasesHold(open)
  expires(open)
})

test('a fixed worker id and leased ones exclude each other', async () => {
  const database = new DatabaseSync(':memory:')
  const any = new SqlWorkerLeases({ database, workers: 3 })
  const fixed = (workerId: number) => new SqlWorkerLeases({ database, workerId })
  await any.create()
  const lent = [await fixed(1).lend(), await any.lend(), await any.lend(), await any.lend()]
  expect(lent.map((one) => one?.workerId)).toEqual([1, 0, 2, undefined])

  const late = fixed(0)
  await expect(late.lend()).rejects.toMatchObject({ retryAfterMs: expect.any(Number) })
  database.exec('update lockstep_workers set until_ms = until_ms + 1')
  expect(await late.lend()).toBeUndefined()
  database.exec('update lockstep_workers set until_ms = 0')
  expect((await late.lend())?.workerId).toBe(0)
})
