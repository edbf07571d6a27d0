import { DatabaseSync } from 'node:sqlite'
import { afterAll, expect, test } from 'vitest'
import { Namespace, SqlSessionFactory, sqliteSource } from '../../src/sql-session/index.ts'
import { sourceCases } from './source-cases.ts'

const database = new DatabaseSync(':memory:')
afterAll(() => database.close())

sourceCases(() => database, 'blob')

test.for([
  { dataSource: database, timeoutMs: 1 },
  { dataSource: sqliteSource(database, { timeoutMs: 1 }) },
])('a second transaction waits for the only connection, but not for ever: %#', async (options) => {
  const factory = new SqlSessionFactory({ environment: 'test', ...options })
  const echo = new Namespace('any').select<{ value: Date | boolean }>(
    'echo',
    'select #{value} as value',
  )
  await using first = factory.openSession()
  await using second = factory.openSession({ isAutoCommit: true })
  expect(await first.selectOne(echo, { value: new Date(0) })).toEqual({
    value: '1970-01-01T00:00:00.000Z',
  })
  await expect(second.selectOne(echo, { value: true })).rejects.toMatchObject({ code: 'timed-out' })
  await first.commit()
  expect(await second.selectOne(echo, { value: true })).toEqual({ value: 1 })
})
