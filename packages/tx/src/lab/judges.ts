import type { Fact, History, Verdict } from '@lockstep/process'
import { finalReaderId, type Judge } from '@lockstep/sim'
import { anomaliesIn } from './anomalies.ts'
import { accounts, openingBalance } from './bank.ts'
import { english } from './english.ts'
import type { Audit, Booking, Transferred } from './messages.ts'
import { banks, type TxOp, type TxValue } from './work.ts'

type TxHistory = History<TxOp, TxValue>

/** What the banks held at the end, and the operation that counted it. */
interface LastAudit {
  readonly operation: number
  /** When the audit began. */
  readonly from: number
  readonly audit: Audit
}

/** The end of a transfer that a client was told. */
interface Told extends Pick<Transferred, 'transaction' | 'isCommitted'> {
  readonly operation: number
  readonly at: number
}

function lastAuditOf(history: TxHistory): LastAudit | undefined {
  const event = history.findLast(({ type, client }) => type === 'ok' && client === finalReaderId)
  if (event?.type !== 'ok' || event.value.type !== 'audited') return undefined
  const from = history.find(({ id }) => id === event.id)?.at ?? 0
  return { operation: event.id, from, audit: event.value }
}

function toldIn(history: TxHistory): readonly Told[] {
  return history.flatMap((event) =>
    event.type === 'ok' && event.value.type === 'Transferred'
      ? [{ ...event.value, operation: event.id, at: event.at }]
      : [],
  )
}

/** The sum of what each transaction changed in all banks. */
function sumsOf(bookings: readonly Booking[]): ReadonlyMap<string, number> {
  const sums = new Map<string, number>()
  for (const { transaction, amount } of bookings)
    sums.set(transaction, (sums.get(transaction) ?? 0) + amount)
  return sums
}

function holds(fact: Fact): Verdict {
  return { is: 'holds', ...english.stated(fact) }
}

function violated(by: string, fact: Fact, operations: readonly number[]): Verdict {
  return { is: 'violated', by, ...english.stated(fact), operations }
}

/** A transfer takes as much from one bank as it gives to the other, or it does nothing. */
function judgeAtomicity(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const sums = sumsOf(last.audit.bookings)
  const half = [...sums].find(([, sum]) => sum !== 0)
  if (half === undefined) return holds({ say: 'atomic', count: sums.size })
  const [transaction, sum] = half
  const told = toldIn(history).find((one) => one.transaction === transaction)
  const fact = { say: sum < 0 ? 'only-debited' : 'only-credited', amount: Math.abs(sum) }
  const operations = [...(told === undefined ? [] : [told.operation]), last.operation]
  return violated('atomicity', fact, operations)
}

/** A client that heard 'committed' finds its transfer in the banks. After 'rolled back' no bank has it. */
function judgeTruth(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const booked = sumsOf(last.audit.bookings)
  const told = toldIn(history)
  if (told.length === 0) return undefined
  const lie = told.find(({ transaction, isCommitted, at }) =>
    isCommitted ? at < last.from && !booked.has(transaction) : booked.has(transaction),
  )
  if (lie === undefined) return holds({ say: 'truthful', count: told.length })
  const say = lie.isCommitted ? 'false-commit' : 'false-rollback'
  return violated('truth', { say }, [lie.operation, last.operation])
}

/** No money appears or disappears. */
function judgeMoney(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const { money, deposited } = last.audit
  const founded = banks.length * accounts * openingBalance + deposited
  if (money === founded) return holds({ say: 'money-kept', money })
  return violated('money', { say: 'money-changed', expected: founded, money }, [last.operation])
}

/** Nothing stays reserved for a transaction that has ended. */
function judgeReservations(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  const reserved = last?.audit.reserved
  if (last === undefined || reserved === undefined) return undefined
  if (reserved === 0) return holds({ say: 'nothing-reserved' })
  return violated('reservations', { say: 'left-reserved', reserved }, [last.operation])
}

/** No transaction changes what another one may still undo. */
function judgeIsolation(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  const overwritten = last?.audit.overwritten
  if (last === undefined || overwritten === undefined) return undefined
  if (overwritten === 0) return holds({ say: 'isolated-writes' })
  return violated('isolation', { say: 'overwritten', count: overwritten }, [last.operation])
}

/** Readers see only the anomalies that the mode allows. */
function judgeAnomalies(history: TxHistory): Verdict | undefined {
  const seen = anomaliesIn(history)
  if (seen === undefined) return undefined
  return seen.culprits === undefined
    ? holds(seen.fact)
    : violated('anomalies', seen.fact, seen.culprits)
}

/** After recovery no bank waits for a decision. */
function judgeDecisions(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const { length } = last.audit.prepared
  if (length === 0) return holds({ say: 'none-in-doubt' })
  return violated('decisions', { say: 'left-in-doubt', count: length }, [last.operation])
}

/** The judges of the lab. The most important one comes first. */
export const judges: readonly Judge<TxOp, TxValue>[] = [
  { name: 'atomicity', judge: judgeAtomicity },
  { name: 'truth', judge: judgeTruth },
  { name: 'money', judge: judgeMoney },
  { name: 'reservations', judge: judgeReservations },
  { name: 'isolation', judge: judgeIsolation },
  { name: 'decisions', judge: judgeDecisions },
  { name: 'anomalies', judge: judgeAnomalies },
]
