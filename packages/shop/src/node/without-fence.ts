import type { Locks } from '@lockstep/lock'
import { locked } from '@lockstep/starter'
import type { Parts } from '../order-steps.ts'
import { lockMs, Sale } from './sale.ts'
import { Stock } from './stock.ts'

/** The experiment `--no-fence`: no method is locked any more, so no database checks a token. */
export function removeFence(): void {
  locked.on(Sale, 'sell', { resource: () => [] })
  locked.on(Stock, 'take', { resource: () => [] })
}

/** Instead, the business code takes a plain lock, as in the simulator with `fence=false`. */
export function plainLock(locks: Locks): Pick<Parts, 'lock'> {
  return { lock: { locks, options: { ttlMs: lockMs }, isFenced: false } }
}
