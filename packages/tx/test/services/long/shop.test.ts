import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Coordinator } from '@lockstep/tx'
import type { Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { buy, openShop } from '../../../example/shop.ts'
import { MemoryLog } from '../../memory-resource.ts'
import { openPool } from '../pool.ts'

type Shop = Awaited<ReturnType<typeof openShop>>

describe.skipIf(!hasServer('postgres'))('an order, a stock and an account', () => {
  let server: RunningServer
  const pools: Pool[] = []
  let shop: Shop
  let coordinator: Coordinator<Shop['resources']>
  beforeAll(async () => {
    server = await startServer('postgres', {
      settings: { max_prepared_transactions: '8', fsync: 'off' },
    })
    const own = openPool(server.url)
    pools.push(own)
    const open = async (name: string): Promise<Pool> => {
      await own.query(`create database ${name}`)
      const pool = openPool(server.url.replace(/\/\w+$/, `/${name}`))
      pools.push(pool)
      return pool
    }
    shop = await openShop({
      orders: await open('orders'),
      stock: await open('stock'),
      accounts: await open('accounts'),
    })
    coordinator = await Coordinator.open({
      name: 'shop',
      resources: shop.resources,
      log: new MemoryLog(),
      recoverEveryMs: 50,
    })
  })
  afterAll(async () => {
    await coordinator.close()
    for (const pool of pools) await pool.end()
    await server.stop()
  })

  test.each(['xa', 'at', 'tcc', 'saga'] as const)(
    'all change or none does, in the mode %s',
    async (mode) => {
      const before = await shop.state()
      // The stock has enough articles, and the account too little money.
      await expect(
        buy(coordinator, mode, { id: `poor ${mode}`, count: 2, price: 500 }),
      ).rejects.toThrow('violates check constraint')
      expect(await shop.state()).toEqual(before)
      const { isComplete } = await buy(coordinator, mode, { id: mode, count: 2, price: 5 })
      expect(isComplete).toBe(true)
      expect(await shop.state()).toEqual({
        orders: expect.arrayContaining([{ id: mode, state: 'placed' }]) as unknown,
        stock: { free: before.stock.free - 2, reserved: 0 },
        accounts: { free: before.accounts.free - 10, reserved: 0 },
      })
    },
  )

  test('a mode that a participant does not have is refused with the others', async () => {
    const { xa } = shop.resources.stock
    const small = await Coordinator.open({
      name: 'small',
      resources: { stock: { xa } },
      log: new MemoryLog(),
    })
    const running = small.run((one) => one.on('stock'), { mode: 'tcc' })
    await expect(running).rejects.toThrow("'stock' has no mode 'tcc'; choose one of: xa")
    await small.close()
  })
})

test('the example buys in all modes without a server', async () => {
  const main = fileURLToPath(new URL('../../../example/main.ts', import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, [
    '--conditions=@lockstep/source',
    main,
  ])
  expect(stdout.match(/^\w+, 2 articles at (?:500: rolled back|5: committed)/gm)).toHaveLength(8)
  expect(stdout).toContain('"stock":{"free":2,"reserved":0},"accounts":{"free":60,"reserved":0}')
})
