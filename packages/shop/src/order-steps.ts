import type { IdGenerator } from '@lockstep/idgen'
import type { AcquireOptions, Lock } from '@lockstep/lock'
import type { Order, Purchase } from './order.ts'
import { pay, type Selling, takeItem } from './sale-steps.ts'
import type { AccountTable, OrderTable, StockTable } from './tables.ts'

/** What the shop uses of `Locks`. */
export interface ItemLocks {
  acquire(resource: string, options: AcquireOptions): Promise<Pick<Lock, 'token' | 'release'>>
}

/** The parts that a design gives the steps. */
export interface Parts extends Selling {
  readonly ids: Pick<IdGenerator<bigint | string>, 'next'>
  readonly lock?: {
    readonly locks: ItemLocks
    readonly options: AcquireOptions
    readonly isFenced: boolean
  }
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

  takeItem(order: Order, stock: StockTable): Promise<void> {
    return takeItem(order, stock, this.#parts)
  }

  pay(order: Order, accounts: AccountTable): Promise<void> {
    return pay(order, accounts)
  }

  async record(order: Order, orders: OrderTable): Promise<void> {
    await orders.insert(order)
  }
}
