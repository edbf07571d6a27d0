/** Attempts that meet each other, which needs several connections. */
import { setTimeout as sleep } from 'node:timers/promises'
import { component } from '@lockstep/framework/ioc'
import { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { memoryLocks } from '@lockstep/lock'
import { withoutTransactions } from '@lockstep/process/internal'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { Barrier, SqlFences } from '@lockstep/tx'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { locked } from '../../../src/index.ts'
import { fail, modesAndLocal, noMoney, oneService } from '../../one-service.ts'
import { retriesHold, till } from '../../retry-cases.ts'
import { poolAt } from '../two-services.ts'

const kinds = ['postgres', 'mariadb'] as const

/** Repeats a call as a client would. */
const untilDecided = <Value>(call: () => Promise<Value>): Promise<Value> =>
  call().catch((error) => (error.kind === 'conflict' ? untilDecided(call) : Promise.reject(error)))

describe.skipIf(!kinds.every(hasServer)).for(kinds)('retries on %s', (kind) => {
  let server: RunningServer
  let database: ReturnType<typeof poolAt>
  beforeAll(async () => {
    const settings = kind === 'postgres' ? { max_prepared_transactions: '16', fsync: 'off' } : {}
    server = await startServer(kind, { settings })
    database = poolAt(server.url)
  })
  afterAll(() => database.end().then(() => server.stop()))

  retriesHold(() => database)

  test.for(modesAndLocal)(
    'in %s, retries never trust an attempt that is undecided',
    async (mode) => {
      const shop = await till(database, mode)
      for (const key of ['commits', 'rolls back']) {
        const paid = Promise.withResolvers<{ id: bigint }>()
        const first = shop
          .run(async () => {
            paid.resolve(await shop.till.pay(key))
            await sleep(100)
            if (key !== 'commits') await fail()
          })
          .catch(paid.reject)
        const { id } = await paid.promise
        const retries = Array.from({ length: 12 }, () => untilDecided(() => shop.till.pay(key)))
        const ids = new Set((await Promise.all(retries)).map((one) => one.id))
        await first
        expect([ids.size, ids.has(id)]).toEqual([1, key === 'commits'])
      }
      expect(await shop.effects()).toEqual({ paid: 2, published: ['commits', 'rolls back'] })
    },
  )

  test('a Barrier around a method neither pays twice nor takes the whole pool', async () => {
    warnings()
    const shop = await till(database, 'xa')
    const barrier = new Barrier(new SqlFences<object>(database as never))
    const pay = () => shop.run(() => shop.update('update till set paid = paid + 1'))
    const read = () => shop.run(() => shop.value('select paid from till'))
    const payOnce = async () => void (await shop.till.pay('once'))
    const retryOf = async (work: () => Promise<unknown>) => {
      await expect(barrier.run(work.name, () => work().then(fail))).rejects.toBe(noMoney)
      return await barrier.run(work.name, work).then(
        () => 'ok',
        (error) => error.code,
      )
    }
    expect([await retryOf(pay), await retryOf(read), await retryOf(payOnce)]).toEqual([
      'invalid-option',
      'ok',
      'ok',
    ])
    await Promise.all(Array.from({ length: 12 }, (_, buyer) => barrier.run(`${buyer}`, pay)))
    expect(await shop.effects()).toMatchObject({ paid: 14 })
  })

  test.for(['local', 'xa'] as const)(
    'in %s, a read before a locked method loses no update',
    async (mode) => {
      const shop = await till(database, mode)
      let runs = 0
      class Counter {
        async add() {
          runs++
          await service.update(
            `update till set paid = ${Number(await service.value('select paid from till')) + 1}`,
          )
        }
      }
      locked.on(Counter, 'add', { resource: () => `counter in ${mode}` })
      const service = await oneService(database, mode, [component(Counter)], {
        locks: memoryLocks(),
      })
      const add = () => service.context.getBean(Counter).add()
      const endAfter = (read: () => Promise<unknown>) =>
        service
          .run(() =>
            read()
              .then(() => withoutTransactions(add))
              .then(add),
          )
          .catch((error) => error.kind)
      const sql = service.context.getBean(SqlSessionTemplate)
      const ends = [
        await endAfter(() => service.value('select id from till')),
        await endAfter(() => sql.withTransaction((own) => own.query('select id from till'))),
      ]
      // The template knows only of the first read, and refuses before the method runs.
      expect({ ends, runs, ...(await shop.effects()) }).toMatchObject(
        kind === 'postgres'
          ? { ends: [undefined, undefined], runs: 4, paid: 4 }
          : { ends: ['conflict', 'conflict'], runs: 3, paid: 2 },
      )
      const unseenRead = () => sql.withTransaction((own) => own.query('select id from till'))
      const failing = service.run(() =>
        unseenRead()
          .then(() => withoutTransactions(add))
          .then(add)
          .then(fail),
      )
      await expect(failing).rejects.toThrow(kind === 'postgres' ? 'no money' : 'stale rows')
      await shop.update('update till set paid = 0')
      const work = () => service.value('select id from till').then(add)
      await Promise.all(
        [1, 2, 3, 4].map(() => service.context.getBean(Transactions).run(work, { retries: 3 })),
      )
      expect(await shop.effects()).toMatchObject({ paid: 4 })
    },
  )
})
