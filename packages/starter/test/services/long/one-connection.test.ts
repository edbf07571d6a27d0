import { controller, postMapping } from '@lockstep/framework/mvc'
import { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { WebServer, webServer } from '@lockstep/framework/node'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Barrier, Outbox, SqlFences } from '@lockstep/tx'
import { outsideTransaction } from '@lockstep/tx/orm'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { RemoteServices } from '../../../src/index.ts'
import { wholeService } from '../../one-connection.ts'
import { fail, modes, modesAndLocal, noMoney } from '../../one-service.ts'
import { poolOf, poolOfOne } from '../pool-of-one.ts'

const requiresNew = { propagation: 'requires-new' } as const
const secret = 'a secret for the tests only'

for (const kind of ['postgres', 'mariadb'] as const)
  describe.skipIf(!hasServer(kind))(`a pool of one connection to ${kind}`, () => {
    let server: RunningServer
    beforeAll(async () => {
      const settings = kind === 'postgres' ? { max_prepared_transactions: '16' } : {}
      server = await startServer(kind, { settings })
    })
    afterAll(() => server.stop())

    test.for(modesAndLocal)(
      'in %s, work apart from its caller outlives a rollback',
      async (mode) => {
        const { place, act, run, write, orders } = await wholeService(await poolOfOne(server), mode)
        const inner = async () => {
          await write(2)
          await run(() => act(() => write(3)), requiresNew)
        }
        const outer = async () => {
          await write(1)
          await run(() => act(inner), requiresNew)
          await run(() => write(4), { propagation: 'not-supported' })
          await fail()
        }
        await expect(place(() => act(outer))).rejects.toBe(noMoney)
        expect(await orders()).toEqual(['2', '3', '4'])
      },
    )

    test.for(modesAndLocal)(
      'in %s, callers that fill a larger pool can nest twice',
      async (mode) => {
        const { act, run, write, insert, orders } = await wholeService(
          await poolOf(server, 3),
          mode,
        )
        const nest = (id: number, inner: () => Promise<unknown>) =>
          run(() => act(() => write(id).then(inner)), requiresNew)
        const caller = (id: number) =>
          nest(id, () => nest(id + 1, () => run(() => insert(id + 2), requiresNew)))
        await Promise.all([10, 20, 30, 40].map(caller))
        expect(await orders()).toHaveLength(12)
      },
    )

    test.for(modesAndLocal)('in %s, nested work rolls back by itself', async (mode) => {
      const { place, act, run, write, orders } = await wholeService(await poolOfOne(server), mode)
      const outer = async () => {
        await write(1)
        const inner = run(() => act(() => write(2).then(fail)), requiresNew)
        await expect(inner).rejects.toBe(noMoney)
      }
      await place(() => act(outer))
      expect(await orders()).toEqual(['1'])
    })

    test.for(modesAndLocal)('in %s, a publish can use the database', async (mode) => {
      const { place, send, insert, broker, orders } = await wholeService(
        await poolOfOne(server),
        mode,
      )
      const published = new Promise((resolve, reject) => {
        broker.publish = () => insert(1).then(resolve, reject)
      })
      await place(send)
      await published
      expect(await orders()).toEqual(['1'])
    })

    test('a Barrier can call an idempotent method', async () => {
      const database = await poolOfOne(server)
      const { place, insert, orders } = await wholeService(database, 'tcc')
      await new Barrier(new SqlFences(database)).run('step', () => place(() => insert(1)))
      expect(await orders()).toEqual(['1'])
    })

    test.for(modesAndLocal)('in %s, a method can run a Barrier within another', async (mode) => {
      const database = await poolOfOne(server)
      const { place, write, insert, orders } = await wholeService(database, mode)
      const fences = new SqlFences(database)
      await fences.create()
      const barrier = new Barrier(fences)
      await place(async () => {
        await insert(1)
        await barrier.run('outer', () => barrier.run('inner', async () => 'done'))
      })
      await write(2)
      expect(await orders()).toEqual(['1', '2'])
    })

    test('a Barrier can use the template', async () => {
      const database = await poolOfOne(server)
      const { write, orders } = await wholeService(database, 'tcc')
      await new Barrier(new SqlFences(database)).run('step', async () => void (await write(1)))
      expect(await orders()).toEqual(['1'])
    })

    test('a method can leave its transaction, and read the dead letters', async () => {
      const { context, place, insert, write, orders } = await wholeService(
        await poolOfOne(server),
        'xa',
      )
      const work = async () => {
        await write(1)
        await outsideTransaction(() => write(2).then(() => insert(3)))
        expect(await context.getBean(Outbox).deadLetters()).toEqual([])
        await fail()
      }
      await expect(place(work)).rejects.toBe(noMoney)
      expect(await orders()).toEqual(['2', '3'])
    })

    /** A service whose requests run the next work of its list, and which can call `callee`. */
    async function peer(
      mode: (typeof modes)[number],
      name: string,
      callee: string,
      other: () => { port: number },
    ) {
      const works: (() => Promise<unknown>)[] = []
      const route = postMapping('/next', [], async () => {
        await works.shift()?.()
        return 'done'
      })
      const toOther = (url: string, init?: RequestInit) =>
        fetch(url.replace(':1/', `:${other().port}/`), init)
      const service = await wholeService(
        await poolOfOne(server),
        mode,
        {
          name,
          callers: { 'whole-*': secret },
          services: { [callee]: { url: 'http://127.0.0.1:1', secret, fetch: toOther } },
        },
        [webServer({ port: 0 }), controller(SqlSessionTemplate, [route])],
      )
      const { context } = service
      const call = () => context.getBean(RemoteServices).call(callee, '/next')
      return { ...service, works, call, port: context.getBean(WebServer).port }
    }

    async function peers(mode: (typeof modes)[number]) {
      const ports = { shop: { port: 1 }, stock: { port: 1 } }
      const stock = await peer(mode, 'stock', 'shop', () => ports.shop)
      const shop = await peer(mode, 'shop', 'stock', () => ports.stock)
      Object.assign(ports, { shop, stock })
      return { shop, stock }
    }

    test.for(modes)('in %s, a transaction can call one service three times', async (mode) => {
      const { shop, stock } = await peers(mode)
      stock.works.push(...[1, 2, 3].map((id) => () => stock.insert(id)))
      await shop.place(() => shop.call().then(shop.call).then(shop.call))
      expect(await stock.orders()).toEqual(['1', '2', '3'])
    })

    test.for(modes)('in %s, a service can call its caller back', async (mode) => {
      const { shop, stock } = await peers(mode)
      stock.works.push(stock.call)
      shop.works.push(() => shop.insert(2))
      await shop.place(() => shop.insert(1).then(shop.call))
      expect(await shop.orders()).toEqual(['1', '2'])
    })
  })
