import { unreachable } from '@lockstep/process'
import { type Order, Refusal } from '../order.ts'
import { type Selling, takeItem } from '../sale-steps.ts'
import type { LocalOrderTable, LocalStockTable } from './local-tables.ts'

/** How the stock of one database sells an item. */
export interface LocalSelling extends Pick<Selling, 'checkRisk'> {
  readonly stock: Selling['stock'] | 'check-then-decrement' | 'for-update' | 'version' | 'unchecked'
}

/** The steps that need one database. Like those of `OrderSteps`, each takes the order first. */
export class LocalSteps {
  readonly #selling: LocalSelling

  constructor(selling: LocalSelling) {
    this.#selling = selling
  }

  /** Does not see an order that has not committed yet, so it cannot stop a double click. */
  async lookForOrder(order: Order, orders: LocalOrderTable): Promise<void> {
    if (await orders.hasOrderOf(order)) throw new Refusal('duplicate')
  }

  async takeItem(order: Order, stock: LocalStockTable): Promise<void> {
    const { stock: way, checkRisk } = this.#selling
    switch (way) {
      case 'read-then-write':
      case 'conditional':
        return takeItem(order, stock, { stock: way, checkRisk })
      case 'check-then-decrement':
        await this.#check(order, await stock.count(order))
        return stock.subtract(order)
      case 'for-update':
        await this.#check(order, await stock.countForUpdate(order))
        return stock.subtract(order)
      case 'version': {
        const { count, version } = await stock.versioned(order)
        await this.#check(order, count)
        if (!(await stock.subtractAt(order, version))) throw new Refusal('stale-version')
        return
      }
      case 'unchecked':
        await checkRisk(order)
        return stock.subtract(order)
      default:
        return unreachable(way)
    }
  }

  async #check(order: Order, count: number): Promise<void> {
    if (count <= 0) throw new Refusal('sold-out')
    await this.#selling.checkRisk(order)
  }
}
