import type { Model, Outcome } from '../model.ts'

/** The most states that are kept, and the most operations with an unknown outcome. Dropping one only loses orders. */
const keptMax = 8
/** The most steps to order a burst, for each of its operations. */
const stepsPerCall = 24
/** Later than any event, and still a small integer. */
const never = 2 ** 30 - 1

/** An operation of a burst. Its times are indexes in the history. */
export interface BurstCall<Op, Value> {
  readonly id: number
  readonly op: Op
  readonly outcome: Outcome<Value>
  readonly called: number
  readonly returned: number
}

/** A state with the operations that lead to it, as a list from the last one backwards. */
interface Path<State> {
  readonly state: State
  readonly id: number
  /** `undefined` at the end of the settled order. This element stands for no operation. */
  readonly before: Path<State> | undefined
}

/** The states in which a quiescent partition can be, each with an order of its operations that leads there. */
export class Frontier<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  /** The ids with which all orders begin, and the state after them. */
  readonly #settled: number[] = []
  #state: State
  /** How the orders go on, while they end in different states. */
  #paths: readonly Path<State>[] | undefined
  /** The latest operations with an unknown outcome that no order has needed. */
  #unknown: readonly BurstCall<Op, Value>[] = []
  #stepsLeft = 0

  constructor(model: Model<Op, Value, State>) {
    this.#model = model
    this.#state = model.init
  }

  /** Appends an operation that overlaps no other, if there is only one state and that allows it. */
  append(id: number, op: Op, value: Value): boolean {
    if (this.#paths !== undefined) return false
    const after = this.#model.step(this.#state, op, { known: true, value })
    if (after === undefined) return false
    this.#state = after
    this.#settled.push(id)
    return true
  }

  /** Records an operation with an unknown outcome. It takes effect only if a burst has no order without it. */
  addUnknown(id: number, op: Op, called: number): void {
    const call = { id, op, outcome: { known: false } as const, called, returned: never }
    this.#unknown = [...this.#unknown.slice(1 - keptMax), call]
  }

  /** Appends the operations of a burst, which are sorted by their returns. Returns whether it found an order. */
  appendBurst(burst: readonly BurstCall<Op, Value>[]): boolean {
    if (this.#advance(burst)) return true
    const used = this.#unknown.findLast((call) => this.#advance([...burst, call]))
    this.#unknown = this.#unknown.filter((call) => call !== used)
    return used !== undefined
  }

  /** Settles on one of the orders, and returns its ids. */
  linearization(): readonly number[] {
    if (this.#paths !== undefined) this.#settle(this.#paths[0]!)
    return this.#settled
  }

  #advance(burst: readonly BurstCall<Op, Value>[]): boolean {
    const starts = this.#paths ?? [{ state: this.#state, id: -1, before: undefined }]
    const ends: Path<State>[] = []
    this.#stepsLeft = stepsPerCall * burst.length
    for (let at = 0; at < starts.length; at++)
      this.#permute(burst, (1 << burst.length) - 1, starts[at]!, ends)
    if (ends.length === 1) this.#settle(ends[0]!)
    else if (ends.length > 1) this.#paths = ends
    return ends.length > 0
  }

  /** Extends `path` by each order of the calls whose bits are set in `left`, and keeps one for each final state. */
  #permute(
    burst: readonly BurstCall<Op, Value>[],
    left: number,
    path: Path<State>,
    ends: Path<State>[],
  ): void {
    if (left === 0) {
      for (let at = 0; at < ends.length; at++)
        if (this.#model.equal(ends[at]!.state, path.state)) return
      if (ends.length < keptMax) ends.push(path)
      return
    }
    const first = 31 - Math.clz32(left & -left)
    const firstReturn = burst[first]!.returned
    for (let at = first; at < burst.length; at++) {
      const { id, op, outcome, called } = burst[at]!
      if ((left & (1 << at)) === 0 || called > firstReturn) continue
      if (this.#stepsLeft-- <= 0) return
      const state = this.#model.step(path.state, op, outcome)
      if (state !== undefined)
        this.#permute(burst, left & ~(1 << at), { state, id, before: path }, ends)
    }
  }

  #settle(end: Path<State>): void {
    const ids: number[] = []
    for (let path = end; path.before !== undefined; path = path.before) ids.push(path.id)
    while (ids.length > 0) this.#settled.push(ids.pop()!)
    this.#state = end.state
    this.#paths = undefined
  }
}
