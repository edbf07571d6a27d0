/** The account service: it charges the buyer, and refunds if the order fails. */
import { component, type Configuration, constant } from '@lockstep/framework/ioc'
import { controller, postMapping, requestBody } from '@lockstep/framework/mvc'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { twoPhaseAction } from '@lockstep/starter'
import { type Order, price } from '../order.ts'
import { pay } from '../sale-steps.ts'
import type { AccountTable } from '../tables.ts'
import { OrderBody, refusals } from './requests.ts'
import { seed } from './seed.ts'
import type { Settings } from './settings.ts'

export const accountTables = {
  account: 'buyer integer primary key, balance decimal(12, 2) not null',
}

const openingBalance = 100

interface Payment {
  readonly buyer: number
  readonly amount: number
}

const statements = new Namespace('accounts')
const first = statements.select('first', 'select buyer from account where buyer = 1')
const insert = statements.update<Payment>(
  'insert',
  'insert into account values (#{buyer}, #{amount})',
)
const debit = statements.update<Payment>(
  'debit',
  'update account set balance = balance - #{amount} where buyer = #{buyer} and balance >= #{amount}',
)
const credit = statements.update<Payment>(
  'credit',
  'update account set balance = balance + #{amount} where buyer = #{buyer}',
)

class Accounts {
  readonly #sql: SqlSessionTemplate
  readonly #buyers: number
  readonly #table: AccountTable = {
    debit: async ({ buyer }, amount) =>
      (await this.#sql.update(debit, { buyer, amount })).rowCount === 1,
  }

  constructor(sql: SqlSessionTemplate, buyers: number) {
    this.#sql = sql
    this.#buyers = buyers
  }

  afterPropertiesSet(): Promise<void> {
    return seed(this.#sql, first, async () => {
      for (let buyer = 1; buyer <= this.#buyers; buyer++)
        await this.#sql.update(insert, { buyer, amount: openingBalance })
    })
  }

  pay(order: Order): Promise<void> {
    return pay(order, this.#table)
  }

  async refund({ buyer }: Order): Promise<void> {
    await this.#sql.update(credit, { buyer, amount: price })
  }
}
twoPhaseAction.on(Accounts, 'pay', { cancel: 'refund' })

export function accountService({ buyers }: Settings): Configuration {
  return {
    beans: [
      component(Accounts, [SqlSessionTemplate, constant(buyers)]),
      refusals,
      controller(Accounts, [
        postMapping('/pay', [requestBody(OrderBody)], (accounts, order) => accounts.pay(order)),
      ]),
    ],
  }
}
