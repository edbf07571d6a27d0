import { expect, test } from 'vitest'
import { PostgresAtResource } from '../../src/at/postgres/postgres-at-resource.ts'
import type { PostgresConnection } from '../../src/local/postgres/postgres-client.ts'

test('a statement that ends after its transaction leaves the connection to others', async () => {
  const sent: string[] = []
  const held = Promise.withResolvers<never>()
  const connection: PostgresConnection = {
    query: (sql) => {
      sent.push(sql)
      const command = sql === 'rollback' ? 'ROLLBACK' : ''
      return sql === 'update account' ? held.promise : Promise.resolve({ command, rows: [] })
    },
    release: () => sent.push('released'),
    on: () => undefined,
    removeListener: () => undefined,
  }
  const pool = {
    connect: () => Promise.resolve(connection),
    query: (sql) => connection.query(sql),
  }
  const part = await new PostgresAtResource(pool).begin({ id: 'late', timeoutMs: 1_000 })
  const updating = part.session.query('update account')
  await expect.poll(() => sent).toContain('update account')
  await part.rollback()
  held.reject(Object.assign(new Error('somebody has changed the row'), { code: 'LS001' }))
  await expect(updating).rejects.toMatchObject({ code: 'transaction-over' })
  expect(sent.at(-1)).toBe('released')
})
