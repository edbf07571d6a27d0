/** The bodies of the shop's requests, and the response to a refused one. */
import { exceptionHandler, requestHeader, ResponseEntity } from '@lockstep/framework/mvc'
import * as v from 'valibot'
import { Refusal } from '../order.ts'

const Buyer = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1_000_000))

const Key = v.pipe(v.string(), v.nonEmpty(), v.maxLength(255))

export const PurchaseBody = v.object({ buyer: Buyer })

export const idempotencyKey = requestHeader(
  'idempotency-key',
  (text) => v.parse(Key, text),
  undefined,
)

export const OrderBody = v.object({
  id: v.pipe(v.string(), v.regex(/^\d{1,19}$/)),
  request: v.string(),
  buyer: Buyer,
})

export const refusals = exceptionHandler(
  Refusal,
  ({ reason }) => new ResponseEntity(409, { reason }),
)
