import type { Fact, History, Verdict } from '@lockstep/process'
import { finalReaderId, type Judge } from '@lockstep/sim'
import { anomaliesIn } from './anomalies.ts'
import { accounts, openingBalance } from './bank.ts'
import { verdicts } from './english.ts'
import type { Audit, Booking, Transferred } from './messages.ts'
import { banks, type TxOp, type TxValue } from './work.ts'

type TxHistory = History<TxOp, TxValue>

/** The final audit and its operation. */
interface LastAudit {
  readonly operation: number
  /** When the audit began. */
  readonly from: number
  readonly audit: Audit
}

/** A transfer's outcome as reported to its client. */
interface ReportedOutcome extends Pick<Transferred, 'transaction' | 'isCommitted'> {
  readonly operation: number
  readonly at: number
}

function lastAuditOf(history: TxHistory): LastAudit | undefined {
  const event = history.findLast(({ type, client }) => type === 'ok' && client === finalReaderId)
  if (event?.type !== 'ok' || event.value.type !== 'audited') return undefined
  const from = history.find(({ id }) => id === event.id)?.at ?? 0
  return { operation: event.id, from, audit: event.value }
}

function reportedIn(history: TxHistory): readonly ReportedOutcome[] {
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

/** A transfer takes as much from one bank as it gives to the other, or it does nothing. */
function checkAtomicity(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const sums = sumsOf(last.audit.bookings)
  const half = [...sums].find(([, sum]) => sum !== 0)
  if (half === undefined) return verdicts.holds(atomicFact(history, sums.size))
  const [transaction, sum] = half
  const reported = reportedIn(history).find((one) => one.transaction === transaction)
  const fact = { say: sum < 0 ? 'only-debited' : 'only-credited', amount: Math.abs(sum) }
  const operations = [...(reported === undefined ? [] : [reported.operation]), last.operation]
  return verdicts.violated('atomicity', fact, operations)
}

/** A rollback is atomic too, so a run without a commit names its rollbacks. */
function atomicFact(history: TxHistory, committed: number): Fact {
  if (committed > 0) return { say: 'atomic', count: committed }
  const count = reportedIn(history).filter(({ isCommitted }) => !isCommitted).length
  return count > 0 ? { say: 'atomic-rollback', count } : { say: 'atomic-unchanged' }
}

/** A transfer reported as committed is in the banks, and one reported as rolled back is in none. */
function checkReportedOutcomes(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const booked = sumsOf(last.audit.bookings)
  const reported = reportedIn(history)
  if (reported.length === 0) return undefined
  const wrong = reported.find(({ transaction, isCommitted, at }) =>
    isCommitted ? at < last.from && !booked.has(transaction) : booked.has(transaction),
  )
  if (wrong === undefined) return verdicts.holds({ say: 'truthful', count: reported.length })
  const say = wrong.isCommitted ? 'false-commit' : 'false-rollback'
  return verdicts.violated('truth', { say }, [wrong.operation, last.operation])
}

/** No money appears or disappears. */
function checkTotalMoney(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const { money, deposited } = last.audit
  const expectedMoney = banks.length * accounts * openingBalance + deposited
  if (money === expectedMoney) return verdicts.holds({ say: 'money-kept', money })
  const fact = { say: 'money-changed', expected: expectedMoney, money }
  return verdicts.violated('money', fact, [last.operation])
}

/** Nothing stays reserved for a transaction that has ended. */
function checkReservations(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  const reserved = last?.audit.reserved
  if (last === undefined || reserved === undefined) return undefined
  if (reserved === 0) return verdicts.holds({ say: 'nothing-reserved' })
  return verdicts.violated('reservations', { say: 'left-reserved', reserved }, [last.operation])
}

/** No transaction changes what another one may still undo. */
function checkDirtyWrites(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  const overwritten = last?.audit.overwritten
  if (last === undefined || overwritten === undefined) return undefined
  if (overwritten === 0) return verdicts.holds({ say: 'isolated-writes' })
  const fact = { say: 'overwritten', count: overwritten }
  return verdicts.violated('isolation', fact, [last.operation])
}

/** Readers see only the anomalies that the mode allows. */
function checkAnomalies(history: TxHistory): Verdict | undefined {
  const seen = anomaliesIn(history)
  if (seen === undefined) return undefined
  return seen.culprits === undefined
    ? verdicts.holds(seen.fact)
    : verdicts.violated('anomalies', seen.fact, seen.culprits)
}

/** After recovery no bank waits for a decision. */
function checkDecisions(history: TxHistory): Verdict | undefined {
  const last = lastAuditOf(history)
  if (last === undefined) return undefined
  const { length } = last.audit.prepared
  if (length === 0) return verdicts.holds({ say: 'none-in-doubt' })
  return verdicts.violated('decisions', { say: 'left-in-doubt', count: length }, [last.operation])
}

/** The lab's checkers, most important first. */
export const judges: readonly Judge<TxOp, TxValue>[] = [
  { name: 'atomicity', judge: checkAtomicity, needsFinalReads: true },
  { name: 'truth', judge: checkReportedOutcomes, needsFinalReads: true },
  { name: 'money', judge: checkTotalMoney, needsFinalReads: true },
  { name: 'reservations', judge: checkReservations, needsFinalReads: true },
  { name: 'isolation', judge: checkDirtyWrites, needsFinalReads: true },
  { name: 'decisions', judge: checkDecisions, needsFinalReads: true },
  { name: 'anomalies', judge: checkAnomalies },
]
