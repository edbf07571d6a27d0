import { type FactValue, type History, worded, type WordedFact } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { type Evidence, evidenceOf } from './evidence.ts'
import type { Model } from './model.ts'
import { type Operation, operationsOf } from './operation.ts'
import { PartitionSearch } from './partition-search.ts'
import type { Answer, LinearizabilityResult, PartitionResult } from './result.ts'
import { countOf, noSuccess, verdictOf } from './verdict.ts'

/** Limits a search. At a limit, the result is `unknown`. */
export interface SearchLimits {
  /** The most steps in all partitions together. Default: 10 million, some seconds. */
  readonly stepsMax?: number
  /**
   * The most configurations in memory at one time, in all partitions together. Default: 500,000.
   */
  readonly memoEntriesMax?: number
  /**
   * The most steps to make the evidence of a violation small. Default: 3 million, about a second.
   */
  readonly evidenceStepsMax?: number
}

/** The steps in one partition's time slice. */
export const sliceSteps = 20_000

/**
 * Searches all partitions of a history.
 *
 * The partitions take turns. So a violation in one partition is found even if another one would need hours
 * and all the memory. The search ends at the first violation.
 *
 * The search can run in small pieces, for example in a worker that also handles messages.
 */
export class LinearizabilitySearch<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  readonly #limits: Required<SearchLimits>
  readonly #partitions: readonly PartitionState<Op, Value, State>[]
  /** The undecided partitions, in round-robin order. */
  readonly #queue: PartitionState<Op, Value, State>[]
  readonly #hasNoSuccess: boolean
  #evidence: Evidence<Op, Value> | undefined
  #steps = 0
  /** The current number of memo entries of the queued partitions. */
  #entries = 0

  /** @throws `MalformedHistory` if no clients can have recorded this history. */
  constructor(
    model: Model<Op, Value, State>,
    history: History<Op, Value>,
    limits: SearchLimits = {},
  ) {
    warnOfMisspelling(limits, ['stepsMax', 'memoEntriesMax', 'evidenceStepsMax'])
    this.#model = model
    this.#limits = {
      stepsMax: limits.stepsMax ?? 10_000_000,
      memoEntriesMax: limits.memoEntriesMax ?? 500_000,
      evidenceStepsMax: limits.evidenceStepsMax ?? 3_000_000,
    }
    this.#partitions = partitionsOf(model, operationsOf(history))
    this.#queue = [...this.#partitions]
    this.#hasNoSuccess = history.length > 0 && !history.some(({ type }) => type === 'ok')
  }

  /** Takes up to `steps` steps. If there is a violation, the steps for its evidence are extra. */
  run(steps: number): 'running' | Answer {
    const end = this.#steps + steps
    while (this.#queue.length > 0 && this.#steps < end) this.#runSlice(end - this.#steps)
    if (this.#queue.length > 0) return 'running'
    if (this.#evidence !== undefined) return 'illegal'
    return this.#partitions.every(({ result }) => result?.answer === 'legal') ? 'legal' : 'unknown'
  }

  /** Gives up on all undecided partitions. `reason` must be a clause that can follow the word 'and'. */
  stop(reason: string | WordedFact): void {
    for (const partition of this.#queue) conclude(partition, 'unknown', reason)
    this.#queue.length = 0
  }

  /** Returns the result so far. An undecided partition is `unknown`. */
  result(): LinearizabilityResult<Op, Value> {
    const running = worded('check.running', 'the search has not ended')
    const partitions = this.#partitions.map(
      (partition) => partition.result ?? resultOf(partition, 'unknown', running),
    )
    const evidence = this.#evidence
    const reason =
      this.#partitions.find((_, i) => partitions[i]?.answer === 'unknown')?.reason ?? running
    return {
      verdict: this.#hasNoSuccess
        ? noSuccess
        : verdictOf(this.#model, partitions, evidence, reason),
      operations: this.#partitions.reduce((sum, { operations }) => sum + operations.length, 0),
      partitions,
      steps: this.#steps,
      memoEntries: partitions.reduce((sum, { memoEntries }) => sum + memoEntries, 0),
      ...(evidence === undefined ? {} : { evidence }),
    }
  }

  #runSlice(steps: number): void {
    const [partition] = this.#queue.splice(0, 1)
    if (partition === undefined) return
    const search = (partition.search ??= new PartitionSearch(this.#model, partition.operations))
    const stepsBefore = search.steps
    const entriesBefore = search.memoEntries
    const { stepsMax, memoEntriesMax } = this.#limits
    const left = Math.min(stepsMax - this.#steps, memoEntriesMax - this.#entries)
    const progress = search.run(Math.min(sliceSteps, steps, left))
    this.#steps += search.steps - stepsBefore
    this.#entries += search.memoEntries - entriesBefore
    if (progress === 'running') {
      this.#queue.push(partition)
      this.#enforceLimits()
      return
    }
    this.#entries -= search.memoEntries
    if (progress === 'illegal') this.#endWithViolation(partition, search)
    else conclude(partition, 'legal')
  }

  #endWithViolation(
    partition: PartitionState<Op, Value, State>,
    search: PartitionSearch<Op, Value, State>,
  ): void {
    const stepsMax = this.#limits.evidenceStepsMax
    const { name, operations } = partition
    const deadEnd = { order: search.linearization(), blocked: search.blocked() }
    this.#evidence = evidenceOf(this.#model, name, operations, deadEnd, stepsMax)
    conclude(partition, 'illegal')
    this.stop('the search ended at a violation elsewhere')
  }

  #enforceLimits(): void {
    const { stepsMax, memoEntriesMax } = this.#limits
    if (this.#steps >= stepsMax) {
      this.stop(limitOf(stepsMax, 'step'))
    } else if (this.#entries >= memoEntriesMax) {
      this.#giveUpLargest(limitOf(memoEntriesMax, 'remembered configuration'))
    }
  }

  #giveUpLargest(reason: string | WordedFact): void {
    const largest = this.#queue.reduce((a, b) => (entriesOf(b) > entriesOf(a) ? b : a))
    this.#queue.splice(this.#queue.indexOf(largest), 1)
    this.#entries -= entriesOf(largest)
    conclude(largest, 'unknown', reason)
  }
}

interface PartitionState<Op, Value, State> {
  readonly name: string | undefined
  readonly operations: readonly Operation<Op, Value>[]
  /** Exists from the first time slice until the partition is decided. */
  search: PartitionSearch<Op, Value, State> | undefined
  result: PartitionResult | undefined
  /** Why the result is unknown. */
  reason?: FactValue | undefined
}

function partitionsOf<Op, Value, State>(
  { partition }: Model<Op, Value, State>,
  operations: readonly Operation<Op, Value>[],
): PartitionState<Op, Value, State>[] {
  const groups = new Map<string | undefined, Operation<Op, Value>[]>()
  for (const operation of operations) {
    const name = partition?.of(operation.op)
    const members = groups.get(name)
    if (members === undefined) groups.set(name, [operation])
    else members.push(operation)
  }
  if (partition === undefined && operations.length === 0) groups.set(undefined, [])
  return Array.from(groups, ([name, members]) => ({
    name,
    operations: members,
    search: undefined,
    result: undefined,
  }))
}

/** Sets the result and frees the memory of the search. */
function conclude<Op, Value, State>(
  partition: PartitionState<Op, Value, State>,
  answer: Answer,
  reason?: string | WordedFact,
): void {
  partition.result = resultOf(partition, answer, reason)
  partition.reason = reason
  partition.search = undefined
}

function resultOf<Op, Value, State>(
  { name, operations, search }: PartitionState<Op, Value, State>,
  answer: Answer,
  reason?: string | WordedFact,
): PartitionResult {
  return {
    name,
    answer,
    ...(reason === undefined ? {} : { reason: typeof reason === 'string' ? reason : reason.text }),
    operations: operations.length,
    linearization: search?.linearization().map(({ id }) => id) ?? [],
    steps: search?.steps ?? 0,
    memoEntries: search?.memoEntries ?? 0,
  }
}

function entriesOf({ search }: PartitionState<unknown, unknown, unknown>): number {
  return search?.memoEntries ?? 0
}

function limitOf(limit: number, noun: string): WordedFact {
  return worded('check.limit', 'the limit of {limit} was reached', { limit: countOf(limit, noun) })
}
