import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { SqlSegmentStore } from '../../src/segment/sql-segment-store.ts'
import { sqliteOf, type TestDatabase } from '../sql/test-database.ts'
import { segmentsHold } from './sql-suite.ts'

test('a MySQL table whose trigger hides the insert id gives no ids', async () => {
  const query = async () => ({
    rows: [{ biz_tag: 'a', step: '10', max_id: '1' }],
    changed: 1,
    insertId: '0',
  })
  const store = new SqlSegmentStore({ database: { dialect: 'mysql', query } })
  await expect(store.load('a')).rejects.toMatchObject({ code: 'invalid-option' })
})

describe('segments in SQLite', () => {
  let database: TestDatabase
  beforeAll(() => {
    database = sqliteOf()
  })
  afterAll(() => database.close())
  segmentsHold(() => database)

  test('options that are not valid are refused', async () => {
    const wrong = { code: 'invalid-option' }
    const create = (tag: string, step: number): Promise<void> =>
      new SqlSegmentStore({ database }).create(tag, { step })
    await expect(create('', 1)).rejects.toMatchObject(wrong)
    await expect(create('x'.repeat(129), 1)).rejects.toMatchObject(wrong)
    await expect(create('x', 0)).rejects.toMatchObject(wrong)
    await expect(create('x', 2 ** 31)).rejects.toMatchObject(wrong)
    const early = new SqlSegmentStore({ database }).create('x', { step: 1, start: -1n })
    await expect(early).rejects.toMatchObject(wrong)
  })
})
