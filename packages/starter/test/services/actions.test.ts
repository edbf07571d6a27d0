/** Actions and locks that meet each other, in one service with a coordinator. */
import { setTimeout as sleep } from 'node:timers/promises'
import { sqlDriver } from '@lockstep/drivers'
import { ApplicationContext, component, lazy } from '@lockstep/framework/ioc'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { transactional, Transactions } from '@lockstep/framework/transactions'
import { type Locks, memoryLocks } from '@lockstep/lock'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import type { Mode } from '@lockstep/tx'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { actionResult, distributedService, locked, twoPhaseAction } from '../../src/index.ts'
import { memoryLog, modes } from '../one-service.ts'
import { newDatabase, poolAt } from './two-services.ts'

const statements = new Namespace('items')
const read = statements.select<{ item: string }, { amount: number }>(
  'read',
  'select amount from items where item = #{item}',
)
const write = statements.update<{ item: string; amount: number }>(
  'write',
  'update items set amount = #{amount} where item = #{item}',
)

let server: RunningServer

async function shelf(locks: Locks = memoryLocks()) {
  const hooks = { afterRead: async (_item: string): Promise<unknown> => undefined }
  const results: unknown[] = []
  class Items {
    readonly #sql: SqlSessionTemplate
    readonly #self: Items
    constructor(sql: SqlSessionTemplate, self: Items) {
      this.#sql = sql
      this.#self = self
    }
    async add(item: string, count: number) {
      const { amount = 0 } = (await this.#sql.selectOne(read, { item })) ?? {}
      await hooks.afterRead(item)
      await this.#sql.update(write, { item, amount: amount + count })
      return amount + count
    }
    take(item: string, count = 1) {
      return this.#self.add(item, -count)
    }
    async giveBack(item: string, count = 1) {
      results.push(actionResult())
      await this.#self.add(item, count)
    }
    async takeAll(items: readonly string[]) {
      for (const item of items) await this.#self.take(item)
    }
    async nothing() {}
    async hurry(_item: string, _signal?: AbortSignal) {}
  }
  for (const method of ['add', 'take', 'takeAll', 'hurry'] as const)
    locked.on(Items, method, { resource: (item: string) => item })
  twoPhaseAction.on(Items, 'take', { cancel: 'giveBack' })
  twoPhaseAction.on(Items, 'takeAll', { cancel: 'nothing' })
  transactional.on(Items, 'hurry', {
    timeoutMs: 500,
    signal: (_: string, signal?: AbortSignal) => signal,
  })
  const url = await newDatabase(server)
  const database = poolAt(url)
  const tables = { items: 'item varchar(9) primary key, amount integer not null' }
  const coordinator = { name: url.replace(/.*\//, ''), log: memoryLog(), recoverEveryMs: 100 }
  const observer = { onEvent: () => undefined }
  const context = new ApplicationContext({
    imports: [
      distributedService({ name: 'shelf', database, modes, tables, locks, coordinator, observer }),
    ],
    beans: [component(Items, [SqlSessionTemplate, lazy(Items)])],
    closes: [database],
  })
  onTestFinished(() => context.close())
  await context.refresh()
  await sqlDriver(database).query("insert into items values ('a', 100), ('b', 100)")
  const run = <Value>(mode: Mode, work: () => Promise<Value>) =>
    context.getBean(Transactions).run(work, { mode })
  return {
    hooks,
    results,
    items: context.getBean(Items),
    run,
    undo: (mode: Mode, work: () => Promise<unknown>) =>
      expect(
        run(mode, () => work().then(() => Promise.reject(new Error('no money')))),
      ).rejects.toThrow('no money'),
    amounts: async () =>
      (await sqlDriver(database).query('select amount from items order by item')).rows.map(
        ({ amount }) => Number(amount),
      ),
  }
}

describe.skipIf(!hasServer('mariadb'))('one service on mariadb', () => {
  beforeAll(async () => {
    server = await startServer('mariadb')
  })
  afterAll(() => server.stop())

  test('a locked cancel gets the arguments that its action got, also the omitted ones', async () => {
    const { items, undo, amounts, results } = await shelf()
    for (const mode of modes) {
      await undo(mode, () => items.take('a').then(() => items.take('a', undefined)))
      expect([mode, await amounts()]).toEqual([mode, [100, 100]])
    }
    expect(results).toEqual([98, 99, 98, 99])
  })

  test('the actions that an action calls are cancelled with it', async () => {
    const { items, run, undo, amounts } = await shelf()
    for (const [done, mode] of modes.entries()) {
      await undo(mode, () => items.takeAll(['b', 'a']))
      expect(await run(mode, () => items.takeAll(['b']))).toBeUndefined()
      expect([mode, await amounts()]).toEqual([mode, [100, 99 - done]])
    }
  })

  test('parallel locked methods of one transaction lose no update', async () => {
    const { items, run, amounts } = await shelf()
    for (const mode of modes)
      await run(mode, () => Promise.all([1, 2, 3].map(() => items.take('a'))))
    expect(await amounts()).toEqual([88, 100])
  })

  test.for([
    ['a basket', (items) => items.takeAll(['a', 'b'])],
    ['two calls', (items) => items.takeAll(['b']).then(() => items.take('a'))],
    ['two calls in the other order', (items) => items.take('a').then(() => items.take('b'))],
  ] satisfies [string, (items: Awaited<ReturnType<typeof shelf>>['items']) => Promise<unknown>][])(
    'the cancel of %s reads what a later holder has committed',
    async ([, work]) => {
      let token = 0
      const lockOf = (resource: string) => ({
        resource,
        token: ++token,
        signal: new AbortController().signal,
        release: async () => true,
      })
      const { items, run, undo, amounts, hooks } = await shelf({
        acquire: async (resource: string) => lockOf(resource),
      } as never)
      const [taken, hasRead] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
      const first = undo('tcc', () =>
        work(items)
          .then(() => taken.resolve())
          .then(() => hasRead.promise),
      )
      await taken.promise
      // In this time the cancel reaches the fence of 'b'.
      hooks.afterRead = () => {
        hooks.afterRead = async () => undefined
        return sleep(500, hasRead.resolve())
      }
      await Promise.all([run('tcc', () => items.take('b')), first])
      await expect.poll(amounts, { timeout: 20_000 }).toEqual([100, 99])
    },
  )

  test("a method's limits end its wait for a lock, and a name that is none is refused", async () => {
    const locks = memoryLocks()
    const { items } = await shelf(locks)
    await locks.acquire('a')
    onTestFinished(() => locks.close())
    await expect(items.hurry('a')).rejects.toThrow('500 ms')
    await expect(items.hurry('a', AbortSignal.abort('stop'))).rejects.toBe('stop')
    await expect(items.hurry(undefined as never)).rejects.toMatchObject({ kind: 'invalid' })
  })
})
