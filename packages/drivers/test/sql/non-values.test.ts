import { DatabaseSync } from 'node:sqlite'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { postgresDriver, sqlDriver } from '../../src/index.ts'
import { nonValueCases } from '../non-value-cases.ts'

describe('SQLite', () => {
  const database = new DatabaseSync(':memory:')
  afterAll(() => database.close())
  nonValueCases(() => sqlDriver(database))
})

test('PostgreSQL gets its NaN, with a warning if the statement compares by order', async () => {
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  onTestFinished(() => warning.mockRestore())
  const driver = postgresDriver({ query: async () => ({ rows: [] }) })
  await driver.execute('update t set a = $1 where b <> 1', [Number.NaN])
  expect(warning).not.toHaveBeenCalled()
  await driver.execute('delete from t where a < $1', [Number.NaN])
  expect(warning).toHaveBeenCalledOnce()
})
