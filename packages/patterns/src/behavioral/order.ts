import { Machine } from './state.ts'

const table = {
  created: { pay: 'paid', cancel: 'cancelled' },
  paid: { ship: 'shipped', cancel: 'refunded' },
  shipped: { deliver: 'delivered' },
  delivered: { giveBack: 'refunded', accept: 'completed' },
  completed: {},
  refunded: {},
  cancelled: {},
} as const

/**
 * The life cycle of an order in a shop, as an example of a `Machine`.
 *
 * @example
 * ```ts
 * const order = orderLifecycle.start(
 *   { paidCents: 0, priceCents: 500 },
 *   { guard: { created: { pay: ({ paidCents, priceCents }) => paidCents >= priceCents } } },
 * )
 * if (order.can('pay') || !order.can('cancel')) throw new Error('the order is not paid')
 * ```
 */
export const orderLifecycle: Machine<typeof table> = new Machine('created', table)
