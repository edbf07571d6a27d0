import type { Fault, Milliseconds } from '@lockstep/process'
import { isProfile, type Lab, type Scenario, writeOut } from '@lockstep/sim'

/** The minimum time that a run continues after an edit, so that its effect is visible. */
const tailMs = 3_000

/**
 * The scenario with one more fault, right after an instant of the run (microseconds). Random faults are
 * materialized first, so the run before that instant stays the same.
 */
export function withFault(lab: Lab, scenario: Scenario, at: number, fault: Fault): Scenario {
  const { faults, ...rest } = isProfile(scenario.faults) ? writeOut(lab, scenario) : scenario
  const before = isProfile(faults) ? [] : faults
  const atMs = justAfter(at)
  const edited = { ...rest, faults: insertSorted(before, { ...fault, at: atMs }, (one) => one.at) }
  return withTail(edited, atMs)
}

/** The scenario with one more user operation, right after an instant (microseconds). */
export function withOperation(scenario: Scenario, at: number, op: unknown): Scenario {
  const atMs = justAfter(at)
  const hand = insertSorted(scenario.hand ?? [], [atMs, op] as const, ([notBefore]) => notBefore)
  const endMs = scenario.healMs + scenario.quietMs
  const quietMs = scenario.quietMs + Math.max(0, atMs + tailMs - endMs)
  return { ...scenario, hand, quietMs: Math.ceil(quietMs) }
}

/** Postpones the heal if necessary, because faults must precede it. */
function withTail(scenario: Scenario, atMs: Milliseconds): Scenario {
  return { ...scenario, healMs: Math.ceil(Math.max(scenario.healMs, atMs + tailMs)) }
}

function justAfter(at: number): Milliseconds {
  return (Math.floor(at) + 1) / 1000
}

function insertSorted<Item>(
  items: readonly Item[],
  item: Item,
  at: (item: Item) => number,
): Item[] {
  const index = items.findLastIndex((other) => at(other) <= at(item)) + 1
  return items.toSpliced(index, 0, item)
}
