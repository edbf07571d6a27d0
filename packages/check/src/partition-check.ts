import { conflictEvidenceOf, type Evidence, evidenceOf } from './evidence.ts'
import { type Model, narrowed } from './model.ts'
import type { Operation } from './operation.ts'
import { PartitionSearch, type Progress } from './partition-search.ts'
import { DeadlineSearch } from './shortcuts/deadline-search.ts'
import type { Thresholds } from './shortcuts/thresholds.ts'
import { checkZones } from './shortcuts/zones.ts'

/**
 * Decides one partition, by the search or by a shortcut.
 *
 * 1. If the zones of a long partition give an order, it is legal.
 * 2. Otherwise the search runs. Most partitions end here.
 * 3. Once the search is slow or about to reach a limit, a conflict of zones makes the partition illegal. Without one, the search pauses for a
 *    `DeadlineSearch`, and goes on if that finds no order.
 *
 * A shortcut's order counts as one step for each operation, which the search would need at least. A shortcut that
 * fails counts nothing, so that it cannot use up the limit of the search. Its work is linear in the operations,
 * apart from sorting.
 */
export class PartitionCheck<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  readonly #operations: readonly Operation<Op, Value>[]
  readonly #thresholds: Thresholds
  #search: PartitionSearch<Op, Value, unknown> | undefined
  #deadlineSearch: DeadlineSearch<Op, Value, State> | undefined
  /** Whether step 3 is still to come. */
  #hasFallback: boolean
  /** What the shortcuts have found. */
  #order: readonly Operation<Op, Value>[] | undefined
  #conflict: readonly Operation<Op, Value>[] | undefined

  constructor(
    model: Model<Op, Value, State>,
    operations: readonly Operation<Op, Value>[],
    thresholds: Thresholds,
  ) {
    this.#model = model
    this.#operations = operations
    this.#thresholds = thresholds
    this.#hasFallback = operations.length >= thresholds.operationsMin
  }

  get steps(): number {
    return (this.#search?.steps ?? 0) + (this.#order?.length ?? 0)
  }

  get memoEntries(): number {
    return this.#search?.memoEntries ?? 0
  }

  /**
   * Works for about `steps` steps. A shortcut's order may count more, but never more than `stepsLeft`. That and
   * `entriesLeft` are what remains of the limits.
   */
  run(steps: number, stepsLeft: number, entriesLeft: number): Progress {
    if (this.#operations.length > stepsLeft) this.#deadlineSearch = undefined
    else if (this.#hasFallback && this.#search === undefined) this.#checkZones()
    if (this.#order !== undefined) return 'legal'
    if (this.#deadlineSearch !== undefined) return this.#runDeadlines(this.#deadlineSearch, steps)
    const operations = this.#operations
    const search = (this.#search ??= new PartitionSearch(
      narrowed(this.#model, operations),
      operations,
    ))
    const isLastTurn = Math.min(stepsLeft - operations.length, entriesLeft) <= steps
    if (this.#hasFallback && (isLastTurn || this.#isSlow(search))) {
      this.#hasFallback = false
      if (this.#conflict !== undefined) return 'illegal'
      if (DeadlineSearch.appliesTo(this.#model))
        this.#deadlineSearch = new DeadlineSearch(this.#model, operations)
      return 'running'
    }
    const progress = search.run(steps)
    if (progress === 'illegal') this.#conflict = undefined
    return progress
  }

  /** After `legal`, an order of all operations with a known outcome. Otherwise the longest order that was found. */
  linearization(): readonly Operation<Op, Value>[] {
    return this.#order ?? this.#search?.linearization() ?? []
  }

  /** After `illegal`, finds the evidence within `stepsMax` steps. */
  evidence(name: string | undefined, stepsMax: number): Evidence<Op, Value> {
    if (this.#conflict !== undefined)
      return conflictEvidenceOf(this.#model, name, this.#operations, this.#conflict, stepsMax)
    const deadEnd = { order: this.linearization(), blocked: this.#search!.blocked() }
    return evidenceOf(this.#model, name, this.#operations, deadEnd, stepsMax)
  }

  #checkZones(): void {
    const { order, conflict } = checkZones(this.#model, this.#operations)
    this.#order = order
    this.#conflict = conflict
  }

  #isSlow({ steps, ordered }: PartitionSearch<Op, Value, unknown>): boolean {
    return steps >= this.#thresholds.slowStepsPerOperation * (ordered + 1_000)
  }

  #runDeadlines(search: DeadlineSearch<Op, Value, State>, steps: number): Progress {
    const progress = search.run(steps)
    if (progress === 'legal') this.#order = search.linearization()
    if (progress !== 'running') this.#deadlineSearch = undefined
    return progress === 'legal' ? 'legal' : 'running'
  }
}
