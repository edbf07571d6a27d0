/** A shop that calls a stock, each with its own database. */
import { sqlDriver } from '@lockstep/drivers'
import { ApplicationContext, component } from '@lockstep/framework/ioc'
import { controller, postMapping } from '@lockstep/framework/mvc'
import { WebServer, webServer } from '@lockstep/framework/node'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { type Locks, memoryLocks } from '@lockstep/lock'
import type { ObservedEvent } from '@lockstep/process/observe'
import type { RunningServer } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { onTestFinished } from 'vitest'
import {
  actionResult,
  distributedService,
  locked,
  RemoteServices,
  twoPhaseAction,
} from '../../src/index.ts'
import { memoryLog, modes } from '../one-service.ts'

export const tables = { stock: 'id integer primary key, amount integer not null' }
const secret = 'a secret for the tests only'

const statements = new Namespace('stock')
export const read = statements.select<void, { amount: number }>('read', 'select amount from stock')
export const write = statements.update<{ amount: number }>(
  'write',
  'update stock set amount = #{amount} where id = 1',
)
const increment = statements.update(
  'increment',
  'update stock set amount = amount + 1 where id = 1',
)

export function poolAt(url: string) {
  return url.startsWith('mysql')
    ? createPool(url)
    : new Pool({ connectionString: url }).on('error', () => undefined)
}

let databases = 0
export async function newDatabase(server: RunningServer): Promise<string> {
  const name = `db${++databases}`
  const pool = poolAt(server.url)
  await sqlDriver(pool).query(`create database ${name}`)
  await pool.end()
  return server.url.replace(/\w+$/, name)
}

export async function twoServices(server: RunningServer, locks: Locks = memoryLocks(), more = {}) {
  /** The methods that have run. */
  const calls: string[] = []
  const hooks = {
    afterRead: async (): Promise<unknown> => undefined,
    beforeCancel: (): unknown => undefined,
  }
  class Stock {
    readonly #sql: SqlSessionTemplate
    constructor(sql: SqlSessionTemplate) {
      this.#sql = sql
    }
    async take() {
      calls.push('take')
      const amount = (await this.#sql.selectOne(read, undefined))?.amount ?? 0
      await hooks.afterRead()
      await this.#sql.update(write, { amount: amount - 1 })
      return amount
    }
    async keep() {
      calls.push(`confirm ${String(actionResult())}`)
    }
    async giveBack() {
      await hooks.beforeCancel()
      calls.push(`cancel ${String(actionResult())}`)
      await this.#sql.update(increment, undefined)
    }
    async undo() {
      calls.push(`undo ${String(actionResult())}`)
      await this.#sql.update(increment, undefined)
    }
  }
  locked.on(Stock, 'take', { resource: () => '茶' })
  twoPhaseAction.on(Stock, 'take', { confirm: 'keep', cancel: 'giveBack', undo: 'undo' })
  class Shop {
    sell<Value>(work: () => Promise<Value>) {
      return work()
    }
  }
  locked.on(Shop, 'sell', { resource: () => '茶' })

  const start = async (options: ConstructorParameters<typeof ApplicationContext>[0]) => {
    const context = new ApplicationContext(options)
    onTestFinished(() => context.close())
    await context.refresh()
    return context
  }
  const events: ObservedEvent[] = []
  const observer = { onEvent: (event: ObservedEvent) => void events.push(event) }
  const common = { modes, tables, observer, ...more }
  const stockUrl = await newDatabase(server)
  const startStock = (own: { locks?: Locks } = {}) => {
    const database = poolAt(stockUrl)
    return start({
      imports: [
        distributedService({
          ...common,
          ...own,
          name: 'stock',
          database,
          callers: { 'shop-*': secret },
        }),
      ],
      beans: [
        webServer({ port: 0 }),
        component(Stock, [SqlSessionTemplate]),
        controller(Stock, [postMapping('/take', [], (one) => one.take())]),
      ],
      closes: [database],
    })
  }
  const watching = poolAt(stockUrl)
  onTestFinished(() => watching.end())
  let stock = await startStock()
  await sqlDriver(watching).query('insert into stock values (1, 10)')
  const toStock = (url: string, init?: RequestInit) =>
    fetch(url.replace(':1/', `:${stock.getBean(WebServer).port}/`), init)
  const database = poolAt(await newDatabase(server))
  const shop = await start({
    imports: [
      distributedService({
        ...common,
        name: 'shop',
        database,
        locks,
        coordinator: { name: `shop-${databases}`, log: memoryLog(), recoverEveryMs: 100 },
        services: { stock: { url: 'http://127.0.0.1:1', secret, fetch: toStock } },
      }),
    ],
    beans: [component(Shop)],
    closes: [database],
  })
  await sqlDriver(database).query('insert into stock values (1, 10)')
  return {
    calls,
    hooks,
    events,
    shop,
    stock,
    transactions: shop.getBean(Transactions),
    sell: <Value>(work: () => Promise<Value>) => shop.getBean(Shop).sell(work),
    take: () => shop.getBean(RemoteServices).call('stock', '/take'),
    takeLocally: () => stock.getBean(Stock).take(),
    amount: async () =>
      Number((await sqlDriver(watching).query('select amount from stock')).rows[0]?.['amount']),
    restartStock: async (own?: { locks?: Locks }) => {
      const old = stock
      stock = await startStock(own)
      await old.close()
    },
  }
}
