/** A method that holds the only connection for longer than every default lease and mark. */
import { setTimeout as sleep } from 'node:timers/promises'
import { PGlite } from '@electric-sql/pglite'
import { hasServer, startServer } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { ServiceDatabase } from '../../../src/index.ts'
import { wholeService } from '../../one-connection.ts'
import { modesAndLocal } from '../../one-service.ts'
import { poolOfOne } from '../pool-of-one.ts'

async function placesSlowOrders(newDatabase: () => Promise<ServiceDatabase>) {
  const services = []
  for (const mode of modesAndLocal) services.push(await wholeService(await newDatabase(), mode))
  const placed = services.map(async ({ place, act, write, ids, send, broker, orders }) => {
    const published = new Promise((resolve) => (broker.publish = async () => resolve(undefined)))
    const work = async () => {
      await write(await ids.next())
      await sleep(15_000)
      await write(await ids.next())
      await send()
    }
    await place(() => act(work))
    await published
    return (await orders()).length
  })
  expect(await Promise.all(placed)).toEqual(modesAndLocal.map(() => 2))
}

describe('a method of 15 s has its lock, key, ids and message in every mode', {
  timeout: 180_000,
}, () => {
  test('on PGlite', () =>
    placesSlowOrders(async () => {
      const startParams = [...PGlite.defaultStartParams, '-c', 'max_prepared_transactions=16']
      const database = await PGlite.create({ startParams })
      onTestFinished(() => database.close())
      return database
    }))

  for (const kind of ['postgres', 'mariadb'] as const) {
    test.skipIf(!hasServer(kind))(`on a pool of one connection to ${kind}`, async () => {
      const settings = kind === 'postgres' ? { max_prepared_transactions: '16' } : {}
      const server = await startServer(kind, { settings })
      onTestFinished(() => server.stop())
      await placesSlowOrders(() => poolOfOne(server))
    })
  }
})
