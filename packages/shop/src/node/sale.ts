import { transactional } from '@lockstep/framework/transactions'
import { LockError } from '@lockstep/lock'
import { currentTransactionId, idempotent, locked, type RemoteServices } from '@lockstep/starter'
import { TxError } from '@lockstep/tx'
import { ServiceCallError } from '@lockstep/tx/services'
import type { Checkout } from '../checkout.ts'
import { type Order, type Reason, Refusal } from '../order.ts'
import type { OrderSteps } from '../order-steps.ts'
import type { OrderBook } from './order-book.ts'

/** A replica that crashes or pauses with the lock stops the sale for this long. */
export const lockMs = 2_000

/** One global transaction over the three services. */
export class Sale {
  readonly #services: RemoteServices
  readonly #steps: OrderSteps
  readonly #book: OrderBook

  constructor(services: RemoteServices, steps: OrderSteps, book: OrderBook) {
    this.#services = services
    this.#steps = steps
    this.#book = book
  }

  /** Resolves with the order's id. A retry gets that of its first attempt, if that has committed. */
  async sell(order: Order): Promise<string> {
    console.info(
      `order ${order.id} of buyer ${order.buyer} is transaction ${currentTransactionId()}`,
    )
    await this.#services.call('stock', '/take', order)
    await this.#services.call('accounts', '/pay', order)
    await this.#steps.record(order, this.#book)
    return order.id
  }
}
transactional.on(Sale, 'sell', { timeoutMs: 10_000 })
locked.on(Sale, 'sell', { resource: () => 'tea', ttlMs: lockMs })
idempotent.on(Sale, 'sell', {
  key: ({ buyer, request }: Order) => `${buyer}/${request}`,
  // Each attempt draws an id of its own, so the id is no part of what a retry must repeat.
  fingerprint: ({ buyer }: Order) => buyer,
})

/** Tells a refusal from an unknown outcome, as `OrderService` needs it. */
export function checkoutBy(sale: Sale): Checkout {
  return {
    async run(order) {
      try {
        return await sale.sell(order)
      } catch (cause) {
        if (cause instanceof TxError && cause.code === 'outcome-unknown') throw cause
        throw new Refusal(reasonOf(cause), { cause })
      }
    },
  }
}

function reasonOf(error: unknown): Reason {
  if (error instanceof LockError) return error.code === 'lost' ? 'stale-token' : 'unavailable'
  const code = error instanceof ServiceCallError ? error.reason.code : undefined
  if (code === 'sold-out' || code === 'no-money') return code
  return code === 'lost' ? 'stale-token' : 'rolled-back'
}
