/** The bodies of the shop's requests. */
import * as v from 'valibot'

const Buyer = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1_000_000))

export const PurchaseBody = v.object({ buyer: Buyer })

export const OrderBody = v.object({
  id: v.pipe(v.string(), v.regex(/^\d{1,19}$/)),
  request: v.string(),
  buyer: Buyer,
})
