import type { Expiries } from '../run/deliveries.ts'
import { isMessageExpiry, type Outcome } from './outcome.ts'

/**
 * The ways in which keys and delayed messages can expire between the requests of an order. `prefixes` has, for each
 * position, the outcome of the requests before it. Keys expire at most once, as in a schedule.
 */
export function expiriesOf(
  order: readonly number[],
  prefixes: readonly (Outcome | undefined)[],
  kinds: Readonly<Record<'keys' | 'messages', boolean>>,
): readonly Expiries[] {
  const withKeys = order.filter(
    (_, at) => kinds.keys && at > 0 && prefixes[at]?.ttls.values().some((ttl) => ttl !== 'long'),
  )
  const withMessages = order
    .keys()
    .filter((at) => kinds.messages && prefixes[at]?.steps.some(isMessageExpiry))
  // -1 stands for no message.
  const lengths = [-1, ...withMessages]
  let sequences: readonly (readonly number[])[] = [[]]
  for (const at of order.keys())
    sequences = sequences.flatMap((head) =>
      lengths.filter((one) => one <= at && one >= (head.at(-1) ?? -1)).map((one) => [...head, one]),
    )
  // The first has no expiry at all.
  return [undefined, ...withKeys]
    .flatMap((keysBefore) => sequences.map((messages) => ({ keysBefore, messages })))
    .slice(1)
}
