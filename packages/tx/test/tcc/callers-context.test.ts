/** What commits with a fence must not run in a global transaction of its caller. */
import { expect, test } from 'vitest'
import { Barrier, Coordinator, TccResource } from '../../src/index.ts'
import { postgresOrmPool } from '../../src/orm/index.ts'
import { MemoryLog } from '../memory-resource.ts'
import { fakePostgres } from '../orm/fake-pools.ts'
import { MemoryFences } from './memory-fences.ts'

test.each(['confirm', 'cancel'])('a %s runs in no transaction around its own', async (end) => {
  const { real, shop, log } = await fakePostgres()
  const orm = postgresOrmPool(real, 'db')
  const stock = new TccResource(new MemoryFences(), {
    sell: {
      try: () => Promise.resolve(),
      confirm: () => orm.query('confirm'),
      cancel: () => orm.query('cancel'),
    },
  })
  await using inner = await Coordinator.open({
    name: 'inner',
    resources: { stock },
    log: new MemoryLog(),
  })
  const sale = () =>
    inner.run(async (global) => {
      await (await global.on('stock')).sell(undefined)
      if (end === 'cancel') throw new Error('no')
    })
  await shop.run(() => Promise.allSettled([sale()]))
  expect(log).toEqual([`pool: ${end}`])
})

test("the work of a Barrier reaches its session, but not its caller's transaction", async () => {
  const { real, shop, log } = await fakePostgres()
  const orm = postgresOrmPool(real, 'db')
  const barrier = new Barrier(new MemoryFences())
  const refusal = { code: 'invalid-option', message: expect.stringContaining('inSession') }
  await shop.run(async () => {
    await expect(barrier.run('a', () => orm.query('lost'))).rejects.toMatchObject(refusal)
    const session = { query: async (sql: string) => void log.push(`session: ${sql}`) }
    await barrier.run('a', () => orm.inSession(session, () => orm.query('kept')))
    await expect(barrier.undo('a', () => orm.query('lost'))).rejects.toMatchObject(refusal)
  })
  expect(log).toEqual(['session: kept'])
})
