import { type Fact, type FactValue, worded, type WordedFact } from '@lockstep/process'
import type { Evidence } from './evidence.ts'
import type { Operation } from './operation.ts'

/** The most operations that a sentence names on each side. */
const namedMax = 6

/**
 * Describes a violation in one clause. The clause names the operation of the core that returned
 * last. It also names the operations before it and at the same time.
 */
export function evidenceFact<Op, Value>(
  name: (operation: Operation<Op, Value>) => FactValue,
  { core, context }: Evidence<Op, Value>,
): WordedFact {
  const last = core.reduce((a, b) => (b.returnedAt >= a.returnedAt ? b : a))
  const others = [...core, ...context]
    .filter((operation) => operation !== last)
    .sort((a, b) => a.calledAt - b.calledAt)
  const before = others.filter((operation) => isBefore(operation, last))
  const concurrent = others.filter((operation) => !isBefore(operation, last))
  let clause = name(last)
  if (others.length === 0)
    return worded('check.alone', '{clause}, which no other operation can explain', { clause })
  if (before.length > 0) {
    const after = worded('check.after', '{clause} after {others}', {
      clause,
      others: listing(before.map(name)),
    })
    if (concurrent.length === 0) return after
    clause = after
  }
  return worded('check.during', '{clause}, at the same time as {others}', {
    clause,
    others: listing(concurrent.map(name)),
  })
}

function isBefore(a: Operation<unknown, unknown>, b: Operation<unknown, unknown>): boolean {
  return a.returnedAt < b.calledAt || (a.returnedAt === b.calledAt && a.client === b.client)
}

/** Lists only the last few operations, because the latest is usually the decisive one. */
function listing(clauses: readonly FactValue[]): FactValue {
  const named = clauses.slice(-namedMax)
  const n = clauses.length - named.length
  if (n > 0) named.unshift(worded('check.others', n === 1 ? '1 other' : '{n} others', { n }))
  const last = named.pop() ?? ''
  return named.length > 0 ? both(named, last) : last
}

/** Joins two parts of a list with 'and'. */
export function both(first: Fact[string], last: FactValue): WordedFact {
  return worded('check.and', '{first} and {last}', { first, last })
}
