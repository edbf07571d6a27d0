import { EventList } from './event-list.ts'
import { LinearizedSet } from './linearized-set.ts'
import { Lookahead } from './lookahead.ts'
import { Memo } from './memo.ts'
import type { Model } from './model.ts'
import type { Operation } from './operation.ts'
import { relevantOf } from './relevance.ts'

/** The state of the search in one partition. */
export type Progress = 'running' | 'legal' | 'illegal'

/**
 * Searches one partition for an order of its operations that the model allows. Every operation must
 * stay between its call and its return. The algorithm is that of Wing and Gong (1993). The memo
 * comes from Lowe (2017) and the linked list from Porcupine.
 *
 * 1. The search walks through the calls and returns in order of time. It linearizes an operation
 *    without an effect, such as a read, as soon as the state allows the operation.
 * 2. At a return, the walk stops, because the operation that returns here must be linearized first.
 *    The search chooses one of the open operations that the state allows. The chosen operation
 *    leaves the list, and the walk starts again.
 * 3. If the search has no choice left, or has been in the same configuration before, it takes back
 *    its last choice.
 *
 * Some choices need not be tried:
 *
 * - An operation without an effect changes nothing for the others. So step 1 can linearize it at
 *   once, wherever it is in another order.
 * - Operations with an unknown outcome stay open forever, and each would double the number of
 *   choices. So they are tried last, and only if they change the state. The search ends when all
 *   operations with a known outcome are linearized. So it never tries effects that no client
 *   noticed. `relevantOf` removes many of these operations before the search begins.
 * - If several unknown operations have the same effect, the one with the earliest call is tried
 *   first.
 * - An unknown operation is not tried if it only overwrites the unknown operation right before it.
 *   The order without that other operation does the same.
 * - Once the search has proved to be long, a `Lookahead` rules out writes that leave a later read
 *   without an explanation.
 *
 * The search has its own stack. So it can stop after any step and continue later.
 */
export class PartitionSearch<Op, Value, State> {
  /** The number of list nodes that the search has visited. */
  steps = 0
  readonly #model: Model<Op, Value, State>
  readonly #operations: readonly Operation<Op, Value>[]
  /** Operations below `#known` have a known outcome. Those from `#blindFrom` on are blind writes. */
  readonly #known: number
  readonly #blindFrom: number
  readonly #calls: EventList
  readonly #linearized: LinearizedSet
  readonly #memo: Memo<State>
  /** Whether an operation never changes the state. */
  readonly #isReadOnly: readonly boolean[]
  /** For each operation, another one that must be linearized before it, or -1. */
  readonly #predecessors: readonly number[]
  /** The step at which to build the lookahead. Most searches end before it would pay off. */
  readonly #lookAheadAt: number
  #lookahead: Lookahead | undefined
  #progress: Progress = 'running'
  #state: State
  #cursor: number
  /** True while the walk linearizes reads greedily. False while it looks for an operation to choose. */
  #isGreedy = true
  /** The first return in the list when the walk began to choose. */
  #barrier = -1
  /** The latest return at which the search got stuck. */
  #furthest = -1
  #remaining: number
  readonly #stack: Frame<State>[] = []
  readonly #longest: number[] = []
  /** The stack begins with this many operations of the longest order. */
  #shared = 0
  #longestKnown = -1

  constructor(
    model: Model<Op, Value, State>,
    operations: readonly Operation<Op, Value>[],
    memo: Memo<State> = new Memo(model),
    lookAheadAt: number = 10_000 + 100 * operations.length,
  ) {
    this.#lookAheadAt = lookAheadAt
    const byCall = inOrderOfCalls(operations)
    const known: Operation<Op, Value>[] = []
    const indeterminate: Operation<Op, Value>[] = []
    for (const operation of byCall)
      (operation.outcome.known ? known : indeterminate).push(operation)
    const relevant = relevantOf(model, known, indeterminate)
    const isBlind = ({ op, outcome }: Operation<Op, Value>): boolean =>
      model.overwrites?.isBlind(op, outcome) ?? false
    const conditional = relevant.filter((operation) => !isBlind(operation))
    const unknown = [...conditional, ...relevant.filter(isBlind)]
    this.#model = model
    this.#operations = known.concat(unknown)
    this.#known = known.length
    this.#blindFrom = known.length + conditional.length
    this.#remaining = known.length
    this.#calls = new EventList(this.#operations, known.length)
    this.#linearized = new LinearizedSet(known.length, unknown.length)
    this.#memo = memo
    const effects = this.#operations.map(({ op, outcome }) => model.effect?.(op, outcome))
    this.#isReadOnly = effects.map((effect) => model.effect !== undefined && effect === undefined)
    this.#predecessors = predecessorsOf(byCall, this.#operations, known.length, effects)
    this.#state = model.init
    this.#cursor = this.#calls.firstKnown
  }

  get memoEntries(): number {
    return this.#memo.size
  }

  /** The most operations with a known outcome that were in one order so far. */
  get ordered(): number {
    return Math.max(this.#longestKnown, this.#known - this.#remaining)
  }

  /** Replaces the model's initial state. It must be called before `run`. */
  startingAt(state: State): this {
    this.#state = state
    return this
  }

  /** Takes up to `steps` steps. */
  run(steps: number): Progress {
    const end = this.steps + steps
    while (this.#progress === 'running' && this.steps < end) {
      if (this.#remaining === 0) {
        this.#progress = 'legal'
      } else {
        if (this.steps++ === this.#lookAheadAt) this.#beginToLookAhead()
        this.#step()
      }
    }
    return this.#progress
  }

  /**
   * Returns operations in an order that the model allows. After `legal`, the order has all
   * operations with a known outcome. Otherwise it is the longest order that was found.
   */
  linearization(): Operation<Op, Value>[] {
    this.#keepLongest()
    return this.#longest.map((operation) => this.#operations[operation]!)
  }

  /**
   * After `illegal`, returns the operation at which the search got stuck. No order explains all
   * operations that were called before it returned.
   */
  blocked(): Operation<Op, Value> {
    return this.#operations[this.#calls.operation[this.#furthest]!]!
  }

  #beginToLookAhead(): void {
    const model = this.#model
    if (model.needs === undefined || model.effect === undefined) return
    this.#lookahead = new Lookahead(model.needs, this.#operations, this.#isReadOnly)
    for (const { operation } of this.#stack) this.#lookahead.count(operation, -1)
  }

  #step(): void {
    const calls = this.#calls
    const node = this.#cursor
    const operation = calls.operation[node]!
    if (this.#isGreedy) {
      if (calls.isReturn[node] === 1) this.#onReturn(node)
      else this.#linearizeRead(operation, node)
    } else if (node === this.#barrier) {
      this.#cursor = calls.firstUnknown
    } else if (node === calls.unknownEnd || this.#areRestUseless(operation, node)) {
      this.#backtrack()
    } else if (
      calls.openFrom[node]! > this.#barrier ||
      operation === calls.operation[this.#barrier] ||
      !this.#choose(operation)
    ) {
      this.#cursor = calls.next[node]!
    }
  }

  /** Linearizes a read greedily if it fits the current state. */
  #linearizeRead(operation: number, node: number): void {
    if (this.#isReadOnly[operation] === true) {
      const after = this.#stateAfter(operation)
      if (after !== undefined) this.#linearize(operation, after, false)
    }
    this.#cursor = this.#calls.next[node]!
  }

  /** Handles a return: no more reads can be linearized, but the returning operation must be. */
  #onReturn(node: number): void {
    const calls = this.#calls
    this.#furthest = Math.max(this.#furthest, node)
    this.#barrier = node
    this.#linearized.updateWindow(calls.operation[calls.firstKnown]!)
    if (!this.#memo.isNew(this.#linearized, this.#state)) {
      this.#backtrack()
      return
    }
    this.#isGreedy = false
    if (!this.#choose(calls.operation[node]!)) this.#cursor = calls.firstKnown
  }

  /** Linearizes an operation if the model allows it now. One with an unknown outcome must also be useful. */
  #choose(operation: number): boolean {
    if (this.#isReadOnly[operation] === true) return false
    const after = this.#stateAfter(operation)
    if (after === undefined) return false
    if (operation >= this.#known && this.#isUseless(operation, after)) return false
    const victim = this.#lookahead?.victimOf(operation) ?? -1
    if (victim !== -1) {
      this.#furthest = Math.max(this.#furthest, this.#calls.returnOf(victim))
      return false
    }
    this.#linearize(operation, after, true)
    this.#isGreedy = true
    this.#cursor = this.#calls.firstKnown
    return true
  }

  #stateAfter(operation: number): State | undefined {
    const needed = this.#predecessors[operation]!
    if (needed !== -1 && !this.#linearized.has(needed)) return undefined
    const { op, outcome } = this.#operations[operation]!
    return this.#model.step(this.#state, op, outcome)
  }

  /** Returns whether this unknown operation and all later ones in the list are useless here. */
  #areRestUseless(operation: number, node: number): boolean {
    if (operation < this.#blindFrom) return false
    return this.#calls.openFrom[node]! > this.#barrier || this.#lastUnknown() !== undefined
  }

  /** Whether the state is the same without this operation, or without the unknown one just before it. */
  #isUseless(operation: number, after: State): boolean {
    if (this.#model.equal(after, this.#state)) return true
    const last = this.#lastUnknown()
    if (last === undefined) return false
    const { op, outcome } = this.#operations[operation]!
    const without = this.#model.step(last.before, op, outcome)
    return without !== undefined && this.#model.equal(without, after)
  }

  /** Returns the last linearized operation if its outcome is unknown. */
  #lastUnknown(): Frame<State> | undefined {
    const last = this.#stack.at(-1)
    return last !== undefined && last.operation >= this.#known ? last : undefined
  }

  #linearize(operation: number, after: State, chosen: boolean): void {
    this.#stack.push({ operation, before: this.#state, barrier: this.#barrier, chosen })
    this.#calls.lift(operation)
    this.#linearized.add(operation)
    this.#lookahead?.count(operation, -1)
    if (operation < this.#known) this.#remaining--
    this.#state = after
  }

  /** Takes back the last choice, together with the reads that were linearized after it. */
  #backtrack(): void {
    this.#keepLongest()
    const calls = this.#calls
    for (;;) {
      const frame = this.#stack.pop()
      if (frame === undefined) {
        this.#progress = 'illegal'
        return
      }
      const { operation, before, barrier, chosen } = frame
      this.#shared = Math.min(this.#shared, this.#stack.length)
      calls.unlift(operation)
      this.#linearized.delete(operation)
      this.#lookahead?.count(operation, 1)
      if (operation < this.#known) this.#remaining++
      if (!chosen) continue
      this.#state = before
      this.#barrier = barrier
      this.#isGreedy = false
      const isFirst = operation === calls.operation[barrier]
      this.#cursor = isFirst ? calls.firstKnown : calls.afterCall(operation)
      return
    }
  }

  #keepLongest(): void {
    const linearized = this.#known - this.#remaining
    if (linearized <= this.#longestKnown) return
    this.#longestKnown = linearized
    this.#longest.length = this.#shared
    while (this.#shared < this.#stack.length)
      this.#longest.push(this.#stack[this.#shared++]!.operation)
  }
}

interface Frame<State> {
  readonly operation: number
  /** The state and the barrier before the operation. */
  readonly before: State
  readonly barrier: number
  /** True if another operation could have been chosen instead. */
  readonly chosen: boolean
}

/**
 * For each operation, returns one that must be linearized before it, or -1. There are two reasons:
 *
 * - A client may make a call at the same time at which its last operation returned. The call still
 *   comes after that operation, although the two touch in time.
 * - Several unknown operations may have the same effect. Then the earlier one comes first. This
 *   rule leaves out operations that already wait for another one of their client.
 */
function predecessorsOf<Op, Value>(
  byCall: readonly Operation<Op, Value>[],
  numbered: readonly Operation<Op, Value>[],
  known: number,
  effects: readonly (string | undefined)[],
): readonly number[] {
  const needed = numbered.map(() => -1)
  const lastOfClient = new Map<string, number>()
  let unknownNumbers: Map<Operation<Op, Value>, number> | undefined
  let knownSoFar = 0
  for (const operation of byCall) {
    const last = lastOfClient.get(operation.client)
    if (last !== undefined && numbered[last]!.returnedAt === operation.calledAt) {
      unknownNumbers ??= new Map(numbered.slice(known).map((one, at) => [one, known + at]))
      const number = operation.outcome.known ? knownSoFar : unknownNumbers.get(operation)
      if (number !== undefined) needed[number] = last
    }
    if (operation.outcome.known) lastOfClient.set(operation.client, knownSoFar++)
  }
  const lastOfEffect = new Map<string, number>()
  for (let number = known; number < numbered.length; number++) {
    const effect = effects[number]
    if (effect === undefined || needed[number] !== -1) continue
    needed[number] = lastOfEffect.get(effect) ?? -1
    lastOfEffect.set(effect, number)
  }
  return needed
}

/** The sort is stable, so each client's operations stay in their order. Most histories need none. */
function inOrderOfCalls<Op, Value>(
  operations: readonly Operation<Op, Value>[],
): readonly Operation<Op, Value>[] {
  const isSorted = operations.every(
    (one, at) => at === 0 || operations[at - 1]!.calledAt <= one.calledAt,
  )
  return isSorted ? operations : operations.toSorted((a, b) => a.calledAt - b.calledAt)
}
