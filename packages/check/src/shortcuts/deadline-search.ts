import { EventList } from '../event-list.ts'
import { firstAbove } from '../first-above.ts'
import { LinearizedSet } from '../linearized-set.ts'
import { Memo } from '../memo.ts'
import type { Model } from '../model.ts'
import type { Operation } from '../operation.ts'

/** The search gives up after this many configurations or steps for each operation that it has ordered. */
const entriesPerOperation = 4
const stepsPerOperation = 2_000
/** It begins with the allowance of this many operations. */
const initialAllowance = 5_000

/** Up to this many open writes are all tried. That is cheap, and with so few the choice among them matters. */
const fewWrites = 5

/** The operations that read and that write one value, as indexes in the order of their calls. */
interface Accesses {
  readonly readers: number[]
  readonly writers: number[]
  readonly unknownWriters: number[]
}

/** The open operations that are left once the reads that the state allows are linearized. */
interface Open {
  /** The writes that the state allows. */
  readonly writes: readonly number[]
  /** The operations that need another value. */
  readonly blocked: number[]
  /** The time of the first return. */
  readonly now: number
}

interface Frame<State> {
  /** The writes that are left to try, the most urgent one last. */
  readonly choices: number[]
  readonly state: State
  /** The length of the order before the choice. */
  readonly length: number
}

/**
 * Searches a register with many clients for an order, earliest deadline first.
 *
 * A read depends on a write if every other write of its value is called only after the read has returned. A write's
 * deadline is its own return, or the first return of a read that depends on it. `PartitionSearch` tries every open
 * write, and so every subset of them. Where many are open, this search tries few:
 *
 * - none, while a read depends on the present value;
 * - of the writes with the same effect, only the most urgent one;
 * - of the blind writes whose dependent reads are all open, only the most urgent one. Each of them can be
 *   overwritten at once, so they are interchangeable. A write of the value that the most urgent open read needs is
 *   an exception;
 * - a write with an unknown outcome only for that read, or for an open one that no other write can explain.
 *
 * So it can miss an order, and never refutes a history.
 */
export class DeadlineSearch<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  /** Those with a known outcome in the order of their calls, and then the others. */
  readonly #operations: readonly Operation<Op, Value>[]
  /** For each operation, its effect, or `undefined` for a read. */
  readonly #effects: readonly (string | undefined)[]
  /** For each operation, the previous one of its client with a known outcome, or -1. */
  readonly #previous: Int32Array
  /** For each operation that needs a value, the accesses of that value. */
  readonly #needed: (Accesses | undefined)[]
  readonly #accesses = new Map<unknown, Accesses>()
  readonly #calls: EventList
  readonly #linearized: LinearizedSet
  readonly #memo: Memo<State>
  readonly #order: number[] = []
  readonly #stack: Frame<State>[] = []
  #state: State
  #steps = 0
  #longest = 0

  /** Whether the model is a register that says what its operations read and write. */
  static appliesTo(model: Model<unknown, unknown, unknown>): boolean {
    return model.overwrites !== undefined && model.needs !== undefined && model.effect !== undefined
  }

  constructor(model: Model<Op, Value, State>, operations: readonly Operation<Op, Value>[]) {
    const byCall = operations.toSorted((a, b) => a.calledAt - b.calledAt)
    const known = byCall.filter(({ outcome }) => outcome.known)
    const all = known.concat(byCall.filter(({ outcome }) => !outcome.known))
    this.#model = model
    this.#operations = all
    this.#calls = new EventList(all, known.length)
    this.#linearized = new LinearizedSet(known.length, all.length - known.length)
    this.#memo = new Memo(model)
    this.#state = model.init
    this.#effects = all.map(({ op, outcome }) => model.effect?.(op, outcome))
    this.#previous = previousOf(byCall, known.length)
    this.#needed = all.map(({ op, outcome }) => {
      const cell = outcome.known ? model.needs?.reads(op, outcome.value)[0] : undefined
      return cell && this.#accessesOf(cell.value)
    })
    all.forEach(({ outcome }, index) => {
      this.#needed[index]?.readers.push(index)
      if (this.#effects[index] === undefined) return
      this.#writtenBy(index)[outcome.known ? 'writers' : 'unknownWriters'].push(index)
    })
  }

  /** Takes about `steps` steps. After `unknown`, it has given up. */
  run(steps: number): 'running' | 'legal' | 'unknown' {
    const end = this.#steps + steps
    while (this.#steps < end) {
      const open = this.#linearizeReads()
      if (open === undefined) return 'legal'
      const { length } = this.#order
      this.#longest = Math.max(this.#longest, length)
      this.#linearized.updateWindow(this.#calls.operation[this.#calls.firstKnown]!)
      if (this.#memo.isNew(this.#linearized, this.#state))
        this.#stack.push({ choices: this.#choicesAmong(open), state: this.#state, length })
      if (this.#isExhausted() || !this.#chooseNext()) return 'unknown'
    }
    return 'running'
  }

  /** After `legal`, returns all operations with a known outcome in an order that the model allows. */
  linearization(): readonly Operation<Op, Value>[] {
    return this.#order.map((index) => this.#operations[index]!)
  }

  #isExhausted(): boolean {
    const allowance = this.#longest + Math.min(initialAllowance, this.#operations.length)
    return (
      this.#memo.size > entriesPerOperation * allowance ||
      this.#steps > stepsPerOperation * allowance
    )
  }

  /** Linearizes the open reads that the state allows. Returns `undefined` if that completes the order. */
  #linearizeReads(): Open | undefined {
    const { next, isReturn, operation, knownEnd, firstKnown } = this.#calls
    const writes: number[] = []
    const blocked: number[] = []
    for (let node = firstKnown; node !== knownEnd; node = next[node]!, this.#steps++) {
      const index = operation[node]!
      if (isReturn[node] === 1) return { writes, blocked, now: this.#returnOf(index) }
      if (!this.#isReady(index)) continue
      if (this.#stateAfter(index) !== undefined) {
        if (this.#effects[index] === undefined) this.#linearize(index)
        else writes.push(index)
      } else if (this.#needed[index] !== undefined) {
        blocked.push(index)
      }
    }
    return undefined
  }

  /** The writes to try, the most urgent one last. */
  #choicesAmong({ writes, blocked, now }: Open): number[] {
    const waiting = this.#dependentReads(this.#accessesOf(this.#state), -1)
    // A compare-and-set may itself be the one read that needs the present value.
    if (waiting.length > 0) return writes.filter((one) => waiting.every((read) => read === one))
    blocked.sort((a, b) => this.#returnOf(a) - this.#returnOf(b))
    const wanted = blocked.length > 0 ? this.#needed[blocked[0]!] : undefined
    const mostUrgent = new Map<string | number | undefined, { write: number; deadline: number }>()
    for (const write of writes) {
      const { op, outcome } = this.#operations[write]!
      const written = this.#writtenBy(write)
      let deadline = this.#returnOf(write)
      let isInterchangeable = written !== wanted && this.#model.overwrites?.isBlind(op, outcome)
      for (const read of this.#dependentReads(written, write)) {
        deadline = Math.min(deadline, this.#returnOf(read))
        isInterchangeable &&= this.#operations[read]!.calledAt <= now
      }
      const effect = isInterchangeable ? undefined : this.#effects[write]
      const kind = writes.length <= fewWrites ? write : effect
      if (deadline < (mostUrgent.get(kind)?.deadline ?? Infinity))
        mostUrgent.set(kind, { write, deadline })
    }
    for (const read of blocked) {
      const write = this.#unknownWriteFor(read, read === blocked[0], now)
      if (write !== undefined && !mostUrgent.has(write))
        mostUrgent.set(write, { write, deadline: this.#returnOf(read) })
    }
    return [...mostUrgent.values()]
      .sort((a, b) => b.deadline - a.deadline)
      .map(({ write }) => write)
  }

  /** A write with an unknown outcome that can explain this read now, if the read is urgent or no other write can. */
  #unknownWriteFor(read: number, isUrgent: boolean, now: number): number | undefined {
    const needed = this.#needed[read]!
    const write = needed.unknownWriters.find((one) => {
      this.#steps++
      if (this.#linearized.has(one) || this.#operations[one]!.calledAt > now) return false
      const after = this.#isReady(one) ? this.#stateAfter(one) : undefined
      return after !== undefined && !this.#model.equal(after, this.#state)
    })
    if (write === undefined || isUrgent) return write
    return this.#dependentReads(needed, write).includes(read) ? write : undefined
  }

  /** The remaining reads of a value that no remaining write can explain, apart from `write`. */
  #dependentReads({ readers, writers, unknownWriters }: Accesses, write: number): number[] {
    const lastDone = this.#calls.operation[this.#calls.firstKnown]! - 1
    const nextWriteAt = Math.min(
      this.#nextCallAmong(writers, firstAbove(writers, lastDone, Number), write),
      this.#nextCallAmong(unknownWriters, 0, write),
    )
    const dependent: number[] = []
    for (let at = firstAbove(readers, lastDone, Number); at < readers.length; at++, this.#steps++) {
      const index = readers[at]!
      const { calledAt, returnedAt } = this.#operations[index]!
      if (calledAt >= nextWriteAt) break
      if (returnedAt < nextWriteAt && !this.#linearized.has(index)) dependent.push(index)
    }
    return dependent
  }

  /** The time of the first call among the remaining writers from position `from` on, apart from `write`. */
  #nextCallAmong(writers: readonly number[], from: number, write: number): number {
    for (let at = from; at < writers.length; at++, this.#steps++) {
      const index = writers[at]!
      if (index !== write && !this.#linearized.has(index)) return this.#operations[index]!.calledAt
    }
    return Infinity
  }

  /** Goes back to the latest choice that has an untried write, and takes that. Returns false if none has. */
  #chooseNext(): boolean {
    while (this.#stack.at(-1)?.choices.length === 0) this.#stack.pop()
    const frame = this.#stack.at(-1)
    if (frame === undefined) return false
    while (this.#order.length > frame.length) {
      const index = this.#order.pop()!
      this.#calls.unlift(index)
      this.#linearized.delete(index)
    }
    const write = frame.choices.pop()!
    this.#state = frame.state
    this.#state = this.#stateAfter(write) as State
    this.#linearize(write)
    return true
  }

  /** Whether the previous operation of the same client is linearized. */
  #isReady(index: number): boolean {
    const previous = this.#previous[index]!
    return previous === -1 || this.#linearized.has(previous)
  }

  #returnOf(index: number): number {
    return this.#operations[index]!.returnedAt
  }

  #writtenBy(index: number): Accesses {
    return this.#accessesOf(this.#model.overwrites?.result(this.#operations[index]!.op))
  }

  #stateAfter(index: number): State | undefined {
    const { op, outcome } = this.#operations[index]!
    return this.#model.step(this.#state, op, outcome)
  }

  #linearize(index: number): void {
    this.#order.push(index)
    this.#calls.lift(index)
    this.#linearized.add(index)
  }

  #accessesOf(value: unknown): Accesses {
    let accesses = this.#accesses.get(value)
    if (accesses === undefined)
      this.#accesses.set(value, (accesses = { readers: [], writers: [], unknownWriters: [] }))
    return accesses
  }
}

/** For each operation, by the search's numbering, the previous one of its client with a known outcome, or -1. */
function previousOf(byCall: readonly Operation<unknown, unknown>[], known: number): Int32Array {
  const previous = new Int32Array(byCall.length)
  const lastOfClient = new Map<string, number>()
  let [nextKnown, nextUnknown] = [0, known]
  for (const { client, outcome } of byCall) {
    const index = outcome.known ? nextKnown++ : nextUnknown++
    previous[index] = lastOfClient.get(client) ?? -1
    if (outcome.known) lastOfClient.set(client, index)
  }
  return previous
}
