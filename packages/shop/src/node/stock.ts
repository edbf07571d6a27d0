/** The stock service: it takes an item for an order, and gives it back if the order fails. */
import { setTimeout as sleep } from 'node:timers/promises'
import { component, type Configuration, constant } from '@lockstep/framework/ioc'
import { controller, getMapping, postMapping, requestBody } from '@lockstep/framework/mvc'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { locked, twoPhaseAction } from '@lockstep/starter'
import type { Order } from '../order.ts'
import { type Selling, takeItem } from '../sale-steps.ts'
import type { StockTable } from '../tables.ts'
import { OrderBody, refusals } from './requests.ts'
import { seed } from './seed.ts'
import type { Settings } from './settings.ts'

export const stockTables = { stock: 'item varchar(64) primary key, amount integer not null' }

const statements = new Namespace('stock')
const select = statements.select<void, { amount: number }>(
  'select',
  "select amount from stock where item = 'tea'",
)
const insert = statements.update<{ amount: number }>(
  'insert',
  "insert into stock values ('tea', #{amount})",
)
const set = statements.update<{ amount: number }>(
  'set',
  "update stock set amount = #{amount} where item = 'tea'",
)
const decrement = statements.update(
  'decrement',
  "update stock set amount = amount - 1 where item = 'tea' and amount > 0",
)
const increment = statements.update(
  'increment',
  "update stock set amount = amount + 1 where item = 'tea'",
)

export class Stock {
  readonly #sql: SqlSessionTemplate
  readonly #selling: Selling
  readonly #items: number
  readonly #table: StockTable = {
    count: () => this.left(),
    setCount: async (_, amount) => void (await this.#sql.update(set, { amount })),
    decrement: async () => (await this.#sql.update(decrement, undefined)).rowCount === 1,
  }

  constructor(sql: SqlSessionTemplate, selling: Selling, items: number) {
    this.#sql = sql
    this.#selling = selling
    this.#items = items
  }

  afterPropertiesSet(): Promise<void> {
    return seed(this.#sql, select, () => this.#sql.update(insert, { amount: this.#items }))
  }

  async left(): Promise<number> {
    return (await this.#sql.selectOne(select, undefined))?.amount ?? 0
  }

  take(order: Order): Promise<void> {
    return takeItem(order, this.#table, this.#selling)
  }

  async giveBack(): Promise<void> {
    await this.#sql.update(increment, undefined)
  }
}
// The order service holds this lock. Its token arrives with the transaction, and this database checks it.
locked.on(Stock, 'take', { resource: () => 'tea' })
twoPhaseAction.on(Stock, 'take', { cancel: 'giveBack' })

/** A read and then a write, which is safe only under the lock and its fence. */
export function sellingIn(settings: Settings): Selling {
  return { stock: 'read-then-write', checkRisk: () => sleep(settings['risk-ms']) }
}

export function stockService(settings: Settings): Configuration {
  return {
    beans: [
      component(Stock, [
        SqlSessionTemplate,
        constant(sellingIn(settings)),
        constant(settings.items),
      ]),
      refusals,
      controller(Stock, [
        postMapping('/take', [requestBody(OrderBody)], (stock, order) => stock.take(order)),
        getMapping('/stock', [], async (stock) => ({ left: await stock.left() })),
      ]),
    ],
  }
}
