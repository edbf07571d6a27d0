import type { SqlStatements } from '@lockstep/drivers'
import { beforeAll, expect, test } from 'vitest'
import { createSqlFence, passSqlFence, removeSqlFence } from '../../src/sql/sql-fence.ts'

/** What a fence promises in every database. */
export function fencesHold(database: () => SqlStatements): void {
  const pass = async (resource: string, token: number): Promise<void> => {
    await database().query('begin')
    try {
      await passSqlFence(database(), { resource, token })
    } finally {
      await database().query('commit')
    }
  }

  beforeAll(async () => {
    await createSqlFence(database())
    await createSqlFence(database())
  })

  test('a token passes until a higher one was there', async () => {
    // Tokens of Redis have 16 digits.
    const first = 1_767_225_600_123_456
    await pass('orders', first)
    await pass('orders', first)
    await pass('orders', first + 1)
    await expect(pass('orders', first)).rejects.toMatchObject({ name: 'LockError', code: 'lost' })
    await pass('orders', first + 1)
  })

  test('a removed fence leaves no row, and the others stay', async () => {
    const rows = async () => (await database().query('select token from lock_fences')).rows
    await pass('订单 1', 7)
    const before = await rows()
    await pass('订单 12', 7)
    await database().query('begin')
    await removeSqlFence(database(), '订单 12')
    await database().query('commit')
    expect(await rows()).toEqual(before)
  })

  test('each name has a fence of its own, however odd it is', async () => {
    const names = ['a', 'A', 'a ', "a'b", 'é', 'e\u0301', '锁', '🔒', 'x'.repeat(512)]
    for (const [i, name] of names.entries()) await pass(name, 100 - i)
    for (const [i, name] of names.entries()) {
      await expect(pass(name, 99 - i)).rejects.toMatchObject({ code: 'lost' })
    }
  })
}
