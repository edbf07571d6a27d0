import { type Fact, type FactValue, worded, type WordedFact } from '@lockstep/process'
import type { Evidence } from './evidence.ts'
import type { Operation } from './operation.ts'

/** The most operations that a sentence names on each side. */
const namedMax = 6

/** The operation of the core that returned last. */
export function subjectOf<Op, Value>({ core }: Evidence<Op, Value>): Operation<Op, Value> {
  return core.reduce((a, b) => (b.returnedAt >= a.returnedAt ? b : a))
}

/** The operations that a verdict cites, in the order of their calls. Most of an unreduced core is innocent. */
export function citedIn<Op, Value>(evidence: Evidence<Op, Value>): readonly Operation<Op, Value>[] {
  const cited = evidence.minimal ? [...evidence.core, ...evidence.context] : blamedIn(evidence)
  return cited.toSorted((a, b) => a.calledAt - b.calledAt)
}

function blamedIn<Op, Value>(evidence: Evidence<Op, Value>): readonly Operation<Op, Value>[] {
  const { suspects = [], stuckAt = subjectOf(evidence) } = evidence
  return suspects.length > 0 ? suspects : [stuckAt]
}

/**
 * Describes a violation in one clause. The clause names the operation of the core that returned
 * last. It also names the operations before it and at the same time. If the core is not minimal, that
 * operation may be innocent, so the clause says only what is known.
 */
export function evidenceFact<Op, Value>(
  name: (operation: Operation<Op, Value>) => FactValue,
  evidence: Evidence<Op, Value>,
): WordedFact {
  if (!evidence.minimal) return unreducedFact(name, evidence)
  const last = subjectOf(evidence)
  const others = citedIn(evidence).filter((operation) => operation !== last)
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

function unreducedFact<Op, Value>(
  name: (operation: Operation<Op, Value>) => FactValue,
  evidence: Evidence<Op, Value>,
): WordedFact {
  const others = listing(citedIn(evidence).map(name))
  return (evidence.suspects ?? []).length > 0
    ? worded(
        'check.suspected',
        'the evidence could not be reduced, but the conflict disappears if any one of these outcomes is ignored: {others}',
        { others },
      )
    : worded(
        'check.unreduced',
        'the evidence could not be reduced. The search got stuck at {others}, but an earlier operation may be the wrong one',
        { others },
      )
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
