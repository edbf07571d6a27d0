import { hasServer, startServer } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { expect, onTestFinished, test } from 'vitest'
import { DatabaseSequence, SqlSegmentStore } from '../../../src/index.ts'

test.skipIf(!hasServer('mariadb'))(
  'on MariaDB or MySQL, a trigger on a table of ids never repeats an id',
  async () => {
    const server = await startServer('mariadb')
    const database = createPool(server.url)
    onTestFinished(() => database.end().then(() => server.stop()))
    const sequence = () => new DatabaseSequence({ database, name: 'orders', table: 'numbers' })
    const segments = () => new SqlSegmentStore({ database })
    await sequence().create({ start: 0n })
    await segments().create('orders', { step: 10 })
    expect(await sequence().next()).toBe(0n)
    for (const table of ['numbers', 'leaf_alloc'])
      await database.query(
        `create trigger on_${table} after update on ${table} for each row set @changed = 1`,
      )
    const takers = [() => sequence().next(), async () => (await segments().load('orders')).end]
    for (const take of takers) {
      const ends = await Promise.allSettled([take(), take()])
      const ids = ends.flatMap((end) => (end.status === 'fulfilled' ? [end.value] : []))
      const errors = ends.flatMap((end) => (end.status === 'rejected' ? [String(end.reason)] : []))
      expect(new Set(ids.filter((id) => id > 0n)).size).toBe(ids.length)
      expect(errors.filter((text) => !text.includes('a trigger on'))).toEqual([])
    }
  },
)
