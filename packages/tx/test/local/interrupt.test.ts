import { getEventListeners } from 'node:events'
import { sqlDriver } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { PostgresResource } from '../../src/index.ts'
import { interrupt } from '../../src/local/interrupt.ts'
import { Orphans } from '../../src/xa/mysql-orphans.ts'

/** A pool whose connections have the number 7 from their handshake, and the number `id` on the server. */
function poolOf(id: number) {
  const heard: string[] = []
  const query = async (sql) => (heard.push(sql), { command: 'ROLLBACK', rows: [{ id }] })
  const client = {
    processID: 7,
    query,
    on() {},
    release: (isBroken) => heard.push(isBroken ? 'closed' : 'released'),
  }
  return { heard, pool: { query, connect: async () => client } }
}

test.each([
  [7, ['select pg_terminate_backend(7)']],
  [8, []],
])('a statement is stopped only by a number that the server knows it by: %i', async (id, stops) => {
  const { heard, pool } = poolOf(id)
  const driver = sqlDriver(pool)
  await interrupt(driver, await driver.connect())
  expect(heard).toEqual(['closed', 'select pg_backend_pid() as id', ...stops, 'released'])
})

test('a branch that has its connection leaves no listener on its transaction', async () => {
  const { signal: lifetime } = new AbortController()
  const branch = await new PostgresResource(poolOf(7).pool).begin({
    id: 'a/b',
    timeoutMs: 1_000,
    lifetime,
  })
  expect(getEventListeners(lifetime, 'abort')).toEqual([])
  await branch.rollback()
})

test('an orphan that somebody else has ended is forgotten', async () => {
  const orphans = new Orphans()
  for (const rows of [[{ gtrid_length: '1', data: 'ab' }], []])
    await orphans.search({ query: async () => ({ rows }) }, '')
  expect(await orphans.adopt('a/b')).toBe(false)
})
