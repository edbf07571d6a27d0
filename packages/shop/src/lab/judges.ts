/** The shop's business rules, as checkers of what the buyers were told and of what the audit found. */
import type { Fact, History, Verdict } from '@lockstep/process'
import type { Demand, Judge } from '@lockstep/sim'
import { price } from '../order.ts'
import type { Audit } from './audit.ts'
import type { ShopOp, ShopValue } from './work.ts'
import { verdicts } from './english.ts'
import { type Attempt, Sale } from './sale.ts'

/** A broken rule, with the attempts that show it. */
interface Breach {
  readonly fact: Fact
  readonly attempts: readonly Attempt[]
}

/** Returns a breach, or what the rule has looked at; `undefined` if it has nothing to look at. */
type Rule = (sale: Sale) => Breach | Fact | undefined

function nothingOversold(sale: Sale): Breach | Fact | undefined {
  const { audit, placed } = sale
  const items = audit?.items ?? placed[0]?.answer.limit
  if (items === undefined) return undefined
  const sold = Math.max(audit?.orders.length ?? 0, placed.length)
  const isInflated = audit?.stuck.length === 0 && audit.orders.length + audit.left > items
  if (sold <= items && !isInflated) return { say: 'holds-stock', sold, items }
  const what =
    sold > items
      ? { say: 'oversold', sold, items }
      : { say: 'inflated', sold: audit?.orders.length ?? 0, items, left: audit?.left ?? 0 }
  const lost = audit?.taken.find(({ before, after }) => after >= before)
  if (lost === undefined) return { fact: what, attempts: placed.slice(-2) }
  // The first order that wrote the same count had read what the lost update had read.
  const rival = audit?.taken.find((one) => one !== lost && one.after === lost.after)
  const { buyer, before, after } = lost
  return {
    fact: { say: 'lost-update', what, buyer, read: after + 1, before, after },
    attempts: [lost, ...(rival === undefined ? [] : [rival])].flatMap((one) =>
      sale.attemptsFor(one),
    ),
  }
}

function moneyConserved(sale: Sale): Breach | Fact | undefined {
  const { audit } = sale
  if (audit === undefined) return undefined
  const spent = new Map(audit.spent)
  const undecided = new Set(audit.stuck.map(({ buyer }) => buyer))
  for (const buyer of new Set([...spent.keys(), ...audit.orders.map((one) => one.buyer)])) {
    const [paid, n] = [spent.get(buyer) ?? 0, sale.ordersOf(buyer).length]
    if (paid === n * price || undecided.has(buyer)) continue
    const say = n === 0 ? 'paid-without-order' : 'paid-wrong'
    return { fact: { say, buyer, paid, n, due: n * price }, attempts: sale.attemptsOf(buyer) }
  }
  const decided = audit.spent.filter(([buyer]) => !undecided.has(buyer))
  return { say: 'holds-money', paid: decided.reduce((sum, [, amount]) => sum + amount, 0) }
}

function noIdTwice(sale: Sale): Breach | Fact | undefined {
  const answered = sale.answered.map(({ buyer, answer }) => ({ buyer, order: answer.order }))
  const stored = sale.audit?.orders ?? []
  const owners = new Map<string, number>()
  for (const orders of [answered, stored]) {
    const seen = new Set<string>()
    for (const { buyer, order } of orders) {
      const first = owners.get(order) ?? buyer
      if (seen.has(order) || first !== buyer) {
        const attempts = [first, buyer].flatMap((one) => sale.attemptsFor({ buyer: one, order }))
        return { fact: { say: 'id-twice', order, first, buyer }, attempts }
      }
      seen.add(order)
      owners.set(order, buyer)
    }
  }
  return owners.size === 0 ? undefined : { say: 'holds-ids', n: owners.size }
}

function answersTrue(sale: Sale): Breach | Fact | undefined {
  const { attempts, audit } = sale
  if (attempts.length === 0) return undefined
  const unknown = attempts.filter(({ end }) => end === 'info').length
  const holds = { say: 'holds-answers', n: attempts.length - unknown, unknown }
  return (
    earlyRefusal(sale) ??
    (audit && (missingOrder(sale, audit) ?? refusedOrder(sale, audit))) ??
    holds
  )
}

/** An item or money may be reserved for an order that is rolled back later, so every earlier attempt counts. */
function earlyRefusal(sale: Sale): Breach | undefined {
  for (const attempt of sale.answered) {
    const { buyer, answer } = attempt
    if (answer.type === 'placed') continue
    const others =
      answer.type === 'sold-out' ? sale.takersBefore(attempt) : sale.payersBefore(attempt)
    if (others < answer.limit)
      return {
        fact: { say: `early-${answer.type}`, buyer, others, limit: answer.limit },
        attempts: [attempt],
      }
  }
  return undefined
}

function missingOrder(sale: Sale, { stuck }: Audit): Breach | undefined {
  const missing = sale.placed.find(
    ({ buyer, answer, endIndex }) =>
      !stuck.some((one) => one.buyer === buyer) &&
      !sale.ordersOf(buyer).includes(answer.order) &&
      endIndex < sale.auditIndex,
  )
  if (missing === undefined) return undefined
  const { buyer, answer } = missing
  return { fact: { say: 'order-missing', buyer, order: answer.order }, attempts: [missing] }
}

function refusedOrder(sale: Sale, { orders }: Audit): Breach | undefined {
  for (const buyer of new Set(orders.map((one) => one.buyer))) {
    const attempts = sale.attemptsOf(buyer)
    const told = new Set(
      attempts.flatMap(({ answer }) => (answer?.type === 'placed' ? [answer.order] : [])),
    )
    const untold = sale.ordersOf(buyer).filter((order) => !told.has(order))
    const isExplained = untold.length <= attempts.filter(({ end }) => end === 'info').length
    const refused = untold.find((id) => attempts.some(({ answer }) => answer?.order === id))
    const order = refused ?? (isExplained ? undefined : untold[0])
    if (order !== undefined) return { fact: { say: 'order-refused', buyer, order }, attempts }
  }
  return undefined
}

function nothingLeft(sale: Sale): Breach | Fact | undefined {
  const { audit } = sale
  if (audit === undefined) return undefined
  const { items, left, orders, taken, stuck } = audit
  const [first] = stuck
  if (first?.buyer === null) return { fact: { say: 'lock-stuck', node: first.at }, attempts: [] }
  if (first !== undefined) {
    const { buyer } = first
    const places = stuck.flatMap((one) => (one.buyer === buyer ? [one.at] : []))
    return { fact: { say: 'order-stuck', buyer, places }, attempts: sale.attemptsOf(buyer) }
  }
  const n = items - left - orders.length
  if (n <= 0) return { say: 'holds-released' }
  const cause =
    taken.find(({ buyer, order }) => !sale.ordersOf(buyer).includes(order)) ??
    taken.find(({ before, after }) => before - after > 1)
  const what = { say: 'items-gone', n }
  if (cause === undefined) return { fact: what, attempts: [] }
  const { buyer, before, after } = cause
  return {
    fact: { say: 'taken-by', what, buyer, before, after },
    attempts: sale.attemptsFor(cause),
  }
}

/**
 * The audits before the last one that can show something of their own. One that equals the next shows no more than
 * that. One with something unfinished is a final read that a later fault has overtaken.
 */
function earlierAudits(history: History<ShopOp, ShopValue>): readonly number[] {
  const audits = history.flatMap((event) =>
    event.type === 'ok' && event.value.type === 'audited'
      ? [
          {
            id: event.id,
            isSettled: event.value.stuck.length === 0,
            text: JSON.stringify(event.value),
          },
        ]
      : [],
  )
  return audits
    .filter(({ isSettled, text }, index) => isSettled && text !== (audits[index + 1]?.text ?? text))
    .map(({ id }) => id)
}

/** A checker that applies a rule to every audit. No later audit makes up for one that breaks it. */
function judgeOf(name: string, rule: Rule): Judge<ShopOp, ShopValue> {
  const verdictOn = (sale: Sale): Verdict | undefined => {
    const found = rule(sale)
    if (found === undefined || 'say' in found) return found && verdicts.holds(found)
    const shown = [...new Set(found.attempts.map(({ id }) => id))]
    return verdicts.violated(name, found.fact, [...shown, ...sale.auditIds])
  }
  return {
    name,
    needsFinalReads: true,
    judge(history: History<ShopOp, ShopValue>): Verdict | undefined {
      const last = verdictOn(new Sale(history))
      if (last?.is === 'violated') return last
      for (const id of earlierAudits(history)) {
        const earlier = verdictOn(new Sale(history, id))
        if (earlier?.is === 'violated') return earlier
      }
      return last
    },
  }
}

export const judges: readonly Judge<ShopOp, ShopValue>[] = [
  judgeOf('nothing oversold', nothingOversold),
  judgeOf('money conserved', moneyConserved),
  judgeOf('no order id twice', noIdTwice),
  judgeOf('every answer true', answersTrue),
  judgeOf('nothing left reserved', nothingLeft),
]

/** A shop that serves nobody breaks no rule. Without a fault to blame, such a run decides nothing. */
export const somebodyServed: Demand<ShopOp, ShopValue> = {
  judge(history, { faults = [] }) {
    const { attempts, answered } = new Sale(history)
    const fact = { say: 'served', n: answered.length, all: attempts.length }
    const isIdle = faults.length === 0 && attempts.length > 0 && answered.length === 0
    return isIdle ? verdicts.unknown('somebody served', fact) : verdicts.holds(fact)
  },
}
