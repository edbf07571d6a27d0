import type { IdGenerator } from '@lockstep/idgen'
import type { AcquireOptions, Lock } from '@lockstep/lock'
import type { Purchase } from './order.ts'
import { SaleSteps, type Selling } from './sale-steps.ts'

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
export class OrderSteps extends SaleSteps {
  readonly #parts: Parts

  constructor(parts: Parts) {
    super(parts)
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
}
