import { expect, onTestFinished, test, vi } from 'vitest'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '../../src/sql-session/index.ts'

test('a row that the cache cannot copy is read from the database each time, with one warning', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  let minutes = 0
  class Interval {
    readonly minutes = ++minutes
  }
  const execute = async () => ({ rows: [{ time: new Interval() }], rowCount: 0 })
  const dataSource = { placeholder: () => '?', connect: async () => ({ execute, release() {} }) }
  const sql = new SqlSessionTemplate(new SqlSessionFactory({ environment: 'test', dataSource }))
  const brewing = new Namespace('teas', { cache: memoryCache() }).select('brewing', 'select time')
  const rows = [await sql.selectOne(brewing), await sql.selectOne(brewing)]
  expect(rows).toMatchObject([{ time: { minutes: 1 } }, { time: { minutes: 2 } }])
  expect(warn).toHaveBeenCalledOnce()
})
