/** The three databases, as one order's statements see them. Each has a server of its own. */
import type { Order } from './order.ts'

export interface StockTable {
  /**
   * `SELECT count`. With a token it first raises the row's fence to it, and so waits for the row's lock.
   *
   * @throws {Refusal} `stale-token` if the fence is higher.
   */
  count(order: Order): Promise<number>
  /**
   * `UPDATE stock SET count = ?`, and with a token `WHERE fence = ?`. A compensation changes the count without
   * the item's lock, so it revokes the present token.
   *
   * @throws {Refusal} `stale-token`.
   */
  setCount(order: Order, count: number): Promise<void>
  /** `UPDATE stock SET count = count - 1 WHERE count > 0`. Resolves with whether it changed the row. */
  decrement(order: Order): Promise<boolean>
}

export interface AccountTable {
  /** `UPDATE account SET balance = balance - ? WHERE balance >= ?`. Resolves with whether it changed the row. */
  debit(order: Order, amount: number): Promise<boolean>
}

export interface OrderTable {
  /** @throws {Refusal} `duplicate` if the table has a unique key on the buyer, and an order of theirs. */
  insert(order: Order): Promise<void>
}

export interface Tables {
  readonly stock: StockTable
  readonly account: AccountTable
  readonly orders: OrderTable
}
