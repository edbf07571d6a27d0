/** Mistakes of the setup that would otherwise have their effect without a word. */
import { postgresDriver } from '@lockstep/drivers'
import { warnings } from '@lockstep/testing/warnings'
import { Pool } from 'pg'
import { expect, test } from 'vitest'
import { Coordinator, PostgresResource } from '../../src/index.ts'
import { postgresOrmPool } from '../../src/orm/index.ts'
import { Service } from '../../src/services/index.ts'
import { Network, secret } from '../across/network.ts'
import { MemoryLog } from '../memory-resource.ts'

test('an ORM whose pool is not that of its resource is warned once', async () => {
  const heard = warnings()
  const [own, other] = [new Pool(), new Pool()]
  // Neither pool connects.
  const db = Object.assign(new PostgresResource(postgresDriver(own, { checksServer: false })), {
    prepared: async () => [],
    begin: async () => ({
      session: { query: async () => ({ rows: [] }) },
      changes: async () => undefined,
      commit: async () => undefined,
    }),
  })
  await using shop = await Coordinator.open({
    name: 'shop',
    log: new MemoryLog(),
    resources: { db },
  })
  const twice = (pool) => shop.run(() => Promise.all([pool.query('x'), pool.query('x')]))
  await twice(postgresOrmPool(own, 'db'))
  expect(heard).toEqual([])
  await twice(postgresOrmPool(other, 'db'))
  expect(heard).toEqual([expect.stringContaining('another pool than the ORM')])
})

test('a service that calls one of its own name is warned', () => {
  const heard = warnings()
  const resources = { next: new Network().remote('stock') }
  const [, same] = ['orders', 'stock'].map(
    (name) => new Service({ name, resources, secrets: { shop: secret } }),
  )
  expect([same, heard]).toEqual([expect.any(Service), [expect.stringContaining("'stock' calls")]])
})
