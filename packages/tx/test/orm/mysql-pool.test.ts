import { sqlDriver } from '@lockstep/drivers'
import { createPool } from 'mysql2/promise'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Coordinator } from '../../src/index.ts'
import { BranchResolver } from '../../src/orm/branch-resolver.ts'
import { mysqlOrmPool } from '../../src/orm/index.ts'
import { RoutedClient } from '../../src/orm/routed-client.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'

/** A pool that never connects, and a branch that notes what it is sent. */
async function opened() {
  const sent: unknown[][] = []
  const noting = (place: string) => async (statement: unknown) => (
    sent.push([place, statement]), [[], undefined]
  )
  const db = new MemoryResource()
  const begin = db.begin.bind(db)
  db.begin = async (options) => ({
    ...(await begin(options)),
    session: { query: noting('query'), execute: noting('execute') } as never,
  })
  const real = createPool({ host: '127.0.0.1' })
  Object.assign(real, { query: noting('outside'), execute: noting('outside') })
  const shop = await Coordinator.open({ name: 'shop', resources: { db }, log: new MemoryLog() })
  onTestFinished(() => shop.close())
  onTestFinished(() => real.end())
  return { sent, shop, pool: mysqlOrmPool(real, 'db') }
}

test.each(['query', 'execute'] as const)(
  '`%s` of the pool with promises runs in the transaction',
  async (method) => {
    const { sent, shop, pool } = await opened()
    await shop.run(() => pool.promise()[method]('select 1'))
    await pool.promise()[method]('select 2')
    expect(sent).toEqual([
      [method, 'select 1'],
      ['outside', 'select 2'],
    ])
  },
)

test("each statement has the ORM's settings for numbers and dates", async () => {
  const { sent, shop, pool } = await opened()
  const settings = {
    supportBigNumbers: true,
    bigNumberStrings: true,
    decimalNumbers: false,
    dateStrings: ['DATE'],
  }
  const own = pool.module.createPool({ ...settings, password: 'not for statements' })
  await shop.run(() => new Promise((resolve) => own.query('select 1', resolve)))
  expect(sent).toEqual([['query', { ...settings, sql: 'select 1' }]])
})

test('a statement that fails outside of a transaction gives its connection back', async () => {
  const release = vi.fn<() => void>()
  const query = () => Promise.reject(new Error('no such table'))
  const driver = sqlDriver({
    getConnection: async () => ({ query, execute: query, release, destroy: release }),
  })
  const client = new RoutedClient(driver, new BranchResolver('db', () => undefined, driver))
  await expect(client.run('query', ['select 1 from gone'])).rejects.toThrow('no such table')
  expect(release).toHaveBeenCalledOnce()
})
