import type { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import type { Run } from '../run/run.ts'
import { variablesAt } from './variables-at.ts'

/** A breakpoint hit: an event at which a condition becomes true. */
export interface Stop {
  /** The last row of the event. */
  readonly row: number
  readonly condition: Expression
}

/** The first stop between two rows. A condition that cannot be evaluated does not hold. */
export function nextStop(
  run: Run,
  conditions: readonly Expression[],
  after: number,
  upTo: number,
): Stop | undefined {
  if (conditions.length === 0) return undefined
  let held = heldAt(run, conditions, after)
  let row = run.eventFrom(after, 1)
  for (let before = after; row > before && row <= upTo; row = run.eventFrom(row, 1)) {
    const holds = heldAt(run, conditions, row)
    const condition = conditions.find((_, i) => holds[i] === true && held[i] === false)
    if (condition !== undefined) return { row, condition }
    held = holds
    before = row
  }
  return undefined
}

/** The last stop before the event of a row. */
export function previousStop(
  run: Run,
  conditions: readonly Expression[],
  before: number,
): Stop | undefined {
  if (conditions.length === 0) return undefined
  let row = run.eventFrom(before, -1)
  let holds = heldAt(run, conditions, row)
  while (row >= 0) {
    const earlier = run.eventFrom(row, -1)
    const held = heldAt(run, conditions, earlier)
    const condition = conditions.find((_, i) => holds[i] === true && held[i] === false)
    if (condition !== undefined) return { row, condition }
    row = earlier
    holds = held
  }
  return undefined
}

/** Before the first row no condition holds. */
function heldAt(run: Run, conditions: readonly Expression[], row: number): readonly boolean[] {
  if (row < 0) return conditions.map(() => false)
  const variables = variablesAt(run, row)
  return conditions.map((condition) => {
    try {
      return condition.holds(variables)
    } catch {
      return false
    }
  })
}
