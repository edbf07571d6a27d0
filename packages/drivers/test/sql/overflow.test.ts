import { EventEmitter } from 'node:events'
import { transactionVariables, enableTransactionTracking } from '@lockstep/process/internal'
import { expect, test, vi } from 'vitest'
import { sqlDriver } from '../../src/index.ts'
import { markAsProxyOf, withOverflow } from '../../src/internal.ts'
import { Semaphore } from '@lockstep/process/async'
import { overflowOf } from '../../src/sql/overflow.ts'

/** Imitates a `Pool` of `pg`. `pools` has it and its clones, as long as they are open. */
function poolOf(max: number) {
  const pools = new Set<object>()
  class Pool extends EventEmitter {
    readonly options: { readonly max: number }
    readonly #free: Semaphore
    constructor(options: { readonly max: number }) {
      super()
      this.options = options
      this.#free = new Semaphore(options.max)
      pools.add(this)
    }
    async connect() {
      const release = await this.#free.acquire()
      return { query: async () => ({ rows: [] }), release, on: () => undefined }
    }
    async query() {
      const client = await this.connect()
      return await client.query().finally(client.release)
    }
    end() {
      pools.delete(this)
    }
  }
  const pool = new Pool({ max })
  return { pool, pools, driver: sqlDriver(pool) }
}

test('each depth of nested work gets one extra connection, which is closed afterwards', async () => {
  const { pool, pools, driver } = poolOf(1)
  const nest = async (depth: number): Promise<number> => {
    const connection = await driver.connect()
    const open = depth === 0 ? pools.size : await withOverflow(pool, () => nest(depth - 1))
    connection.release()
    return open
  }
  expect(await nest(2)).toBe(3)
  await vi.waitUntil(() => pools.size === 1)
})

test('parallel work of one depth shares its extra connection', async () => {
  const { pool, pools, driver } = poolOf(1)
  const held = await driver.connect()
  const work = async () => {
    const connection = await driver.connect()
    const open = pools.size
    connection.release()
    await driver.query('select 1')
    return open
  }
  expect(await Promise.all([1, 2, 3].map(() => withOverflow(pool, work)))).toEqual([2, 2, 2])
  held.release()
})

test.for([
  { max: 1, within: undefined },
  { max: 2, within: 2 },
])('nested work sees a pool of $max as one of $within', async ({ max, within }) => {
  const { pool, driver } = poolOf(max)
  expect(await withOverflow(pool, async () => driver.connectionsMax)).toBe(within)
  expect(driver.connectionsMax).toBe(max)
})

test("no extra connection replaces a proxy's branch", async () => {
  enableTransactionTracking()
  const { pool } = poolOf(1)
  const proxy = sqlDriver(markAsProxyOf(pool, poolOf(1).pool))
  const isCovered = () => overflowOf(proxy) !== undefined
  const transaction = { id: 'any', isOpen: true }
  const found = await withOverflow(pool, async () => [
    isCovered(),
    transactionVariables()?.global.run(transaction, isCovered),
  ])
  expect(found).toEqual([true, false])
})
