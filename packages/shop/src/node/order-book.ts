import { Namespace, type SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { twoPhaseAction } from '@lockstep/starter'
import type { Order } from '../order.ts'
import type { OrderTable } from '../tables.ts'

export const orderTables = {
  orders: 'id bigint primary key, buyer integer not null, state varchar(8) not null',
}

const statements = new Namespace('orders')
const insert = statements.update<Order>(
  'insert',
  "insert into orders values (#{id}, #{buyer}, 'reserved')",
)
const confirm = statements.update<Order>(
  'confirm',
  "update orders set state = 'placed' where id = #{id}",
)
const remove = statements.update<Order>('remove', 'delete from orders where id = #{id}')
const latest = statements.select<void, Pick<Order, 'id' | 'buyer'>>(
  'latest',
  "select id, buyer from orders where state = 'placed' order by id desc limit 10",
)

/** The table of orders. In TCC an order is only reserved until the commit, so nobody sees one that is cancelled. */
export class OrderBook implements OrderTable {
  readonly #sql: SqlSessionTemplate

  constructor(sql: SqlSessionTemplate) {
    this.#sql = sql
  }

  async insert(order: Order): Promise<void> {
    await this.#sql.update(insert, order)
  }

  async confirm(order: Order): Promise<void> {
    await this.#sql.update(confirm, order)
  }

  async remove(order: Order): Promise<void> {
    await this.#sql.update(remove, order)
  }

  latest(): Promise<readonly Pick<Order, 'id' | 'buyer'>[]> {
    return this.#sql.selectList(latest, undefined)
  }
}
twoPhaseAction.on(OrderBook, 'insert', { confirm: 'confirm', cancel: 'remove', undo: 'remove' })
