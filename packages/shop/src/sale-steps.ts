import { type Order, price, Refusal } from './order.ts'
import type { AccountTable, OrderTable, StockTable } from './tables.ts'

/** How the stock sells an item. */
export interface Selling {
  readonly stock: 'read-then-write' | 'conditional'
  /** Stands for all that a real shop computes before it sells. */
  checkRisk(order: Order): Promise<void>
}

/** The steps of an order that change a database, one for each. */
export class SaleSteps {
  readonly #selling: Selling

  constructor(selling: Selling) {
    this.#selling = selling
  }

  /** Does not check that the lock is still held, because a pause could follow any such check. */
  async takeItem(order: Order, stock: StockTable): Promise<void> {
    if (this.#selling.stock === 'conditional') {
      await this.#selling.checkRisk(order)
      if (!(await stock.decrement(order))) throw new Refusal('sold-out')
      return
    }
    const count = await stock.count(order)
    if (count <= 0) throw new Refusal('sold-out')
    await this.#selling.checkRisk(order)
    await stock.setCount(order, count - 1)
  }

  async pay(order: Order, accounts: AccountTable): Promise<void> {
    if (!(await accounts.debit(order, price))) throw new Refusal('no-money')
  }

  async record(order: Order, orders: OrderTable): Promise<void> {
    await orders.insert(order)
  }
}
