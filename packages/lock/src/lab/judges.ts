/** Checks that no seat is sold twice, and that fencing tokens increase. */
import type { History, Verdict } from '@lockstep/process'
import type { Judge } from '@lockstep/sim'
import { noToken, type Show, shows } from './messages.ts'
import { verdicts } from './reports.ts'
import type { LockOp, LockValue } from './work.ts'

/** The lab's checkers, most important first. */
export const judges: readonly Judge<LockOp, LockValue>[] = [
  { name: 'exclusion', judge: checkExclusion },
  { name: 'order of tokens', judge: checkTokens },
]

/** A seat that a client got. */
interface Booking extends LockValue {
  readonly operation: number
  readonly show: Show
  /** The indexes of its request and response in the history. */
  readonly began: number
  readonly ended: number
}

function bookingsOf(history: History<LockOp, LockValue>): readonly Booking[] {
  const invoked = new Map<number, { readonly show: Show; readonly began: number }>()
  const bookings: Booking[] = []
  for (const [at, event] of history.entries()) {
    if (event.type === 'invoke') invoked.set(event.id, { show: event.op.show, began: at })
    const request = invoked.get(event.id)
    if (event.type !== 'ok' || request === undefined) continue
    bookings.push({ ...event.value, ...request, operation: event.id, ended: at })
  }
  return bookings
}

/** Each sale is a read-modify-write of the seat count, so overlapping sales sell the same seat. */
function checkExclusion(history: History<LockOp, LockValue>): Verdict | undefined {
  const first = new Map<string, number>()
  const bookings = bookingsOf(history)
  for (const { show, seat, operation } of bookings) {
    const name = `${show} ${seat}`
    const before = first.get(name)
    if (before !== undefined) {
      const fact = { say: 'sold-twice', seat, show }
      return verdicts.violated('exclusion', fact, [before, operation])
    }
    first.set(name, operation)
  }
  if (bookings.length === 0) return undefined
  return verdicts.holds({ say: 'exclusive' })
}

/** If a sale began after another one of its show had ended, its token must be higher. */
function checkTokens(history: History<LockOp, LockValue>): Verdict | undefined {
  const bookings = bookingsOf(history).filter(({ token }) => token !== noToken)
  for (const show of shows) {
    const own = bookings.filter((one) => one.show === show)
    const byStart = own.toSorted((a, b) => a.began - b.began)
    let next = 0
    let highest: Booking | undefined
    for (const later of byStart) {
      for (let one = own[next]; one !== undefined && one.ended < later.began; one = own[++next]) {
        if (highest === undefined || one.token > highest.token) highest = one
      }
      if (highest === undefined || later.token > highest.token) continue
      const fact = { say: 'token-fell', show }
      const operations = [highest.operation, later.operation]
      return verdicts.violated('order of tokens', fact, operations)
    }
  }
  if (bookings.length === 0) return undefined
  return verdicts.holds({ say: 'tokens-rise', sales: bookings.length })
}
