import { Machine } from '@lockstep/patterns/behavioral/state'

/** The price of the item. */
export const price = 30

/** A buyer's request for one item. */
export interface Purchase {
  /** Tells it from the buyer's other requests. On real servers, a retry repeats it. */
  readonly request: string
  readonly buyer: number
}

/** A purchase with its id, and with its fencing token if the stock checks one. */
export interface Order extends Purchase {
  readonly id: string
  readonly token?: number
}

type Life = {
  readonly received: { readonly number: 'waiting'; readonly fail: 'refused' }
  readonly waiting: { readonly begin: 'selling'; readonly fail: 'refused' }
  readonly selling: {
    readonly commit: 'placed'
    readonly refuse: 'refused'
    readonly fail: 'in-doubt'
  }
  readonly placed: Record<string, never>
  readonly refused: Record<string, never>
  readonly 'in-doubt': Record<string, never>
}

/** An order's life. Before `selling` a failure has changed nothing. From then on, its outcome is unknown. */
export const orderLife: Machine<Life> = new Machine<Life>('received', {
  received: { number: 'waiting', fail: 'refused' },
  waiting: { begin: 'selling', fail: 'refused' },
  selling: { commit: 'placed', refuse: 'refused', fail: 'in-doubt' },
  placed: {},
  refused: {},
  'in-doubt': {},
})

/** Why an order was not placed. */
export type Reason =
  | 'sold-out'
  | 'no-money'
  | 'duplicate'
  | 'stale-token'
  | 'stale-version'
  | 'rolled-back'
  | 'unavailable'

/** The order was not placed, and never will be. */
export class Refusal extends Error {
  readonly reason: Reason

  constructor(reason: Reason, options?: ErrorOptions) {
    super(`the order is refused: ${reason}`, options)
    this.reason = reason
  }

  /** An error's `code` reaches the caller of a service. */
  get code(): Reason {
    return this.reason
  }
}

/** What the buyer is told. An order that failed early has no id. */
export type Answer =
  | { readonly is: 'placed' | 'queued' | 'in-doubt'; readonly order: string }
  | { readonly is: 'refused'; readonly order: string | null; readonly reason: Reason }
