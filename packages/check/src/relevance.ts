import type { Cell, Cells, Model, Needs, Overwrites } from './model.ts'
import type { Operation } from './operation.ts'

/** The read and write dependencies between operations. */
interface Dependencies<Op, Value, Written> {
  readonly writes: (op: Op) => readonly Written[]
  /** Whether the outcome of an operation says anything about the state before it. */
  readonly reads: (operation: Operation<Op, Value>) => boolean
  /** Whether what was written can be a reason for the outcome of an operation that reads. */
  readonly dependsOn: (operation: Operation<Op, Value>, written: Written) => boolean
}

/**
 * Returns the operations with an unknown outcome that may help to explain the others. The rest can
 * be left out.
 *
 * An unknown operation is relevant in two cases:
 *
 * - Something that it writes fits the outcome of an operation that looks at it. That operation must
 *   not have returned before the call of the unknown one.
 * - A relevant conditional operation may wait for something that it writes.
 *
 * The proof: take a legal order and the last irrelevant operation in it. No operation looks at what it
 * wrote before that is overwritten. So the order without this operation is legal too.
 */
export function relevantOf<Op, Value, State>(
  model: Model<Op, Value, State>,
  known: readonly Operation<Op, Value>[],
  unknown: readonly Operation<Op, Value>[],
): readonly Operation<Op, Value>[] {
  if (unknown.length === 0) return unknown
  if (model.cells !== undefined) return relevantClosure(byCells(model.cells), known, unknown)
  return model.overwrites === undefined
    ? unknown
    : relevantClosure(byState(model, model.overwrites), known, unknown, model.needs)
}

function relevantClosure<Op, Value, Written>(
  { writes, reads, dependsOn }: Dependencies<Op, Value, Written>,
  known: readonly Operation<Op, Value>[],
  unknown: readonly Operation<Op, Value>[],
  needs?: Needs<Op, Value>,
): readonly Operation<Op, Value>[] {
  const observersOf = observerIndex(known.filter(reads), needs)
  const relevant = new Set<Operation<Op, Value>>()
  let added = unknown.filter(({ op, calledAt }) =>
    writes(op).some((written) =>
      observersOf(op).some((observers) =>
        observers.some((one) => one.returnedAt >= calledAt && dependsOn(one, written)),
      ),
    ),
  )
  while (added.length > 0) {
    for (const operation of added) relevant.add(operation)
    const waiting = added.filter(reads)
    added = unknown.filter(
      (operation) =>
        !relevant.has(operation) &&
        writes(operation.op).some((written) => waiting.some((one) => dependsOn(one, written))),
    )
  }
  return unknown.filter((operation) => relevant.has(operation))
}

/**
 * Finds the observers that may depend on a write, in a few lists. If the state is one cell, an observer that
 * needs a value depends on no other, so most of them need not be tested.
 */
function observerIndex<Op, Value>(
  observers: readonly Operation<Op, Value>[],
  needs: Needs<Op, Value> | undefined,
): (op: Op) => readonly (readonly Operation<Op, Value>[])[] {
  const byContent = new Map<unknown, Operation<Op, Value>[]>()
  const others = observers.filter((one) => {
    const [cell] = (one.outcome.known && needs?.reads(one.op, one.outcome.value)) || []
    if (cell !== undefined && byContent.get(cell.value)?.push(one) === undefined)
      byContent.set(cell.value, [one])
    return cell === undefined
  })
  return (op) => {
    const cells = needs?.writes(op) ?? []
    return [...cells.map(({ value }) => byContent.get(value) ?? []), others]
  }
}

/** Each operation may use several cells of the state. */
function byCells<Op, Value>(cells: Cells<Op, Value>): Dependencies<Op, Value, Cell> {
  return {
    writes: (op) => cells.writes(op),
    reads: () => true,
    dependsOn: ({ op, outcome }, cell) => cells.dependsOn(op, outcome, cell),
  }
}

/** The state is one cell. */
function byState<Op, Value, State>(
  model: Model<Op, Value, State>,
  overwrites: Overwrites<Op, Value, State>,
): Dependencies<Op, Value, { readonly state: State }> {
  return {
    writes(op) {
      const state = overwrites.result(op)
      return state === undefined ? [] : [{ state }]
    },
    reads: ({ op, outcome }) => !overwrites.isBlind(op, outcome),
    dependsOn({ op, outcome }, { state }) {
      const after = model.step(state, op, outcome)
      return after !== undefined && (outcome.known || !model.equal(state, after))
    },
  }
}
