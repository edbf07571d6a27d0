import { Budget } from '@lockstep/patterns/behavioral/interpreter/budget'
import { ExpressionError } from '@lockstep/patterns/behavioral/interpreter/errors'
import { Expression } from '@lockstep/patterns/behavioral/interpreter/expression'
import type { NodeId, Verdict } from '@lockstep/process'
import type { EventMoment, Moment, Step, Task } from '@lockstep/sim'
import { sceneAt } from '../conditions/scene-at.ts'
import { findingsOf } from '../run/findings.ts'
import type { Run } from '../run/run.ts'

/** The participants that the moments of a guide have named, such as `leader`. */
type Names = ReadonlyMap<string, NodeId>

/**
 * The work of finding the moments of a guide, in steps of expressions. A guide may come from a link,
 * and a run may have millions of events. Our own guides need less than a tenth of it.
 */
const stepsMax = 10_000_000
/** To gather what a condition sees of one participant costs about as much as so many steps. */
const sceneSteps = 10

/** Where a step of a guide is in a run. */
export interface Place {
  /** The row of its moment. The start of the run is its first event, in which all begin. */
  readonly row: number
  /** The names that the guide has given up to there, and for all others those that it gives later. */
  readonly names: Names
  /** Whether the run has the moment. If not, `row` is that of the step before. */
  readonly isFound: boolean
}

/** Finds every step of a guide in a run, in order. */
export function placesOf(run: Run, steps: readonly Step[]): readonly Place[] {
  const places: Place[] = []
  const budget = new Budget(stepsMax)
  let last: Place = { row: 0, names: new Map(), isFound: true }
  for (const { when } of steps) {
    last = when === undefined ? { ...last, isFound: true } : placeAfter(run, when, last, budget)
    places.push(last)
  }
  // A question may name who will answer it: a step knows the later names too, after its own.
  const { names } = last
  return places.map((place) => ({ ...place, names: new Map([...names, ...place.names]) }))
}

/** Finds the steps of a traced experiment: each moment is the beginning of a line of its calls. */
export function tracedPlaces(
  { lines }: { readonly lines: readonly string[] },
  steps: readonly Step[],
): readonly Place[] {
  const names = new Map()
  let row = 0
  return steps.map(({ when }) => {
    if (typeof when !== 'string') return { row, names, isFound: when === undefined }
    const found = lines.findIndex((line, i) => i >= row && line.trim().startsWith(when))
    if (found >= 0) row = found
    return { row, names, isFound: found >= 0 }
  })
}

/** The row at which a task is done: its moment after the step, or the violation. `undefined` if the run has none. */
export function doneAt(
  run: Run,
  { task }: Task,
  from: Place,
  verdicts: readonly Verdict[],
): number | undefined {
  if (typeof task === 'object' && 'violated' in task) {
    return findingsOf(run, verdicts).find(({ by }) => by === task.violated)?.row
  }
  const { isFound, row } = placeAfter(run, task, from, new Budget(stepsMax))
  return isFound ? row : undefined
}

function placeAfter(run: Run, when: Moment, last: Place, budget: Budget): Place {
  const found =
    typeof when === 'string' ? conditionAfter(run, when, last, budget) : eventAfter(run, when, last)
  if (found === undefined) return { ...last, isFound: false }
  const node = run.trace.node[found]
  const as = typeof when === 'string' ? undefined : when.as
  const names =
    as === undefined || node === undefined ? last.names : new Map([...last.names, [as, node]])
  return { row: found, names, isFound: true }
}

/**
 * The first event, from that of `last` on, after which a condition holds. A condition that cannot be
 * evaluated, or that takes too long, never holds.
 */
function conditionAfter(
  run: Run,
  text: string,
  { row, names }: Place,
  budget: Budget,
): number | undefined {
  const variables = Object.fromEntries(names)
  try {
    const condition = new Expression(text)
    let at = run.eventEnd(row)
    for (let before = -1; at > before; at = run.eventFrom(at, 1)) {
      if (!budget.take(sceneSteps * run.nodesAt(at).length)) return undefined
      if (condition.holds(sceneAt(run, at), { variables, budget })) return at
      before = at
    }
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error
  }
  return undefined
}

function eventAfter(run: Run, event: EventMoment, { row, names }: Place): number | undefined {
  const { trace } = run
  const kind = event.mark === undefined ? event.kind : 'mark'
  const name = event.mark ?? event.name
  for (let next = row + 1; next < trace.length; next++) {
    if (kind !== undefined && trace.kind[next] !== kind) continue
    if (name !== undefined && trace.name[next] !== name) continue
    if (
      isMeant(event.node, trace.node[next], names) &&
      isMeant(event.peer, trace.peer[next], names)
    )
      return next
  }
  return undefined
}

/** Whether a participant is the one that a moment asks for: by its id, by a name, or anyone but it. */
function isMeant(asked: NodeId | undefined, id: NodeId | undefined, names: Names): boolean {
  if (asked === undefined) return true
  const isOther = asked.startsWith('!')
  const name = isOther ? asked.slice(1) : asked
  return (id === (names.get(name) ?? name)) !== isOther
}
