import type { IdGenerator } from '@lockstep/idgen'
import type { AcquireOptions, Lock } from '@lockstep/lock'
import { type Order, price, type Purchase, Refusal } from './order.ts'
import type { AccountTable, OrderTable, StockTable } from './tables.ts'

/** What the shop uses of `Locks`. */
export interface ItemLocks {
  acquire(resource: string, options: AcquireOptions): Promise<Pick<Lock, 'token' | 'release'>>
}

/** The parts that a design gives the steps. */
export interface Parts {
  readonly ids: Pick<IdGenerator<bigint | string>, 'next'>
  readonly lock?: {
    readonly locks: ItemLocks
    readonly options: AcquireOptions
    readonly isFenced: boolean
  }
  readonly stock: 'read-then-write' | 'conditional'
  /** Stands for all that a real shop computes before it sells. */
  checkRisk(order: Order): Promise<void>
}

/** The lock on the item, with the token that the order shows the stock. */
export interface ItemLock {
  readonly fence?: { readonly token: number }
  release(): Promise<unknown>
}

/** The steps of an order. Each takes the purchase first, by which the aspect traces it. */
export class OrderSteps {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  async nextId(_purchase: Purchase): Promise<string> {
    return String(await this.#parts.ids.next())
  }

  async lockItem(_purchase: Purchase): Promise<ItemLock> {
    if (this.#parts.lock === undefined) return { release: () => Promise.resolve() }
    const { locks, options, isFenced } = this.#parts.lock
    const lock = await locks.acquire('item', options)
    return { release: () => lock.release(), ...(isFenced && { fence: { token: lock.token } }) }
  }

  /** Does not check that the lock is still held, because a pause could follow any such check. */
  async takeItem(order: Order, stock: StockTable): Promise<void> {
    if (this.#parts.stock === 'conditional') {
      await this.#parts.checkRisk(order)
      if (!(await stock.decrement(order))) throw new Refusal('sold-out')
      return
    }
    const count = await stock.count(order)
    if (count <= 0) throw new Refusal('sold-out')
    await this.#parts.checkRisk(order)
    await stock.setCount(order, count - 1)
  }

  async pay(order: Order, accounts: AccountTable): Promise<void> {
    if (!(await accounts.debit(order, price))) throw new Refusal('no-money')
  }

  async record(order: Order, orders: OrderTable): Promise<void> {
    await orders.insert(order)
  }
}
