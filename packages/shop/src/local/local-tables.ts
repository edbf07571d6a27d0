/** One database that has all three tables, under MySQL's default isolation level, REPEATABLE READ. */
import type { Order } from '../order.ts'
import type { AccountTable, OrderTable, StockTable } from '../tables.ts'

/** A plain `SELECT` reads the transaction's snapshot. All other statements lock the row until the commit is durable. */
export interface LocalStockTable extends StockTable {
  /** `SELECT count … FOR UPDATE`. */
  countForUpdate(order: Order): Promise<number>
  /** `SELECT count, version`. */
  versioned(order: Order): Promise<{ readonly count: number; readonly version: number }>
  /** `UPDATE stock SET count = count - 1`, which can make the count negative. */
  subtract(order: Order): Promise<void>
  /** The same `WHERE version = ?`, and it raises the version. Resolves with whether it changed the row. */
  subtractAt(order: Order, version: number): Promise<boolean>
}

export interface LocalOrderTable extends OrderTable {
  /** `SELECT 1 FROM orders WHERE buyer = ?`. */
  hasOrderOf(order: Order): Promise<boolean>
}

export interface LocalTables {
  readonly stock: LocalStockTable
  readonly account: AccountTable
  readonly orders: LocalOrderTable
}

/** What the committed rows say about one buyer. */
export interface Standing {
  /** The id of their first order. */
  readonly order: string | null
  readonly balance: number
  readonly left: number
}

export interface LocalDatabase {
  /**
   * Commits if `work` resolves, as `@Transactional` does. Rejects with a `Refusal` after a rollback. After any other
   * error, the transaction may have committed.
   */
  transaction(work: (tables: LocalTables) => Promise<void>): Promise<void>
  standingOf(buyer: number): Promise<Standing>
  /** The committed count of the stock. */
  left(): Promise<number>
}
