import { type FactValue, type History, worded, type WordedFact } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { Evidence } from './evidence.ts'
import type { Model } from './model.ts'
import { type Operation, operationsOf } from './operation.ts'
import { PartitionCheck } from './partition-check.ts'
import type { Answer, LinearizabilityResult, PartitionResult } from './result.ts'
import type { SweptPartition } from './shortcuts/sweep.ts'
import { defaultThresholds, type Thresholds } from './shortcuts/thresholds.ts'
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

/** The default of `stepsMax`. */
export const defaultStepsMax = 10_000_000

/** The steps in one partition's time slice. */
export const sliceSteps = 20_000

/** Lets the partitions of a history take turns, apart from those that a sweep has ordered. `LinearizabilitySearch` describes its methods. */
export class HistorySearch<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  readonly #limits: Required<SearchLimits>
  readonly #thresholds: Thresholds
  readonly #partitions: readonly PartitionState<Op, Value, State>[]
  /** The undecided partitions, in round-robin order. */
  readonly #queue: PartitionState<Op, Value, State>[]
  readonly #hasNoSuccess: boolean
  #evidence: Evidence<Op, Value> | undefined
  #steps: number
  /** The current number of memo entries of the queued partitions. */
  #entries = 0

  /** @throws `MalformedHistory` if no clients can have recorded this history. */
  constructor(
    model: Model<Op, Value, State>,
    history: History<Op, Value>,
    limits: SearchLimits,
    swept: readonly SweptPartition[],
    thresholds: Thresholds,
  ) {
    warnOfMisspelling(limits, ['stepsMax', 'memoEntriesMax', 'evidenceStepsMax'])
    this.#model = model
    this.#limits = {
      stepsMax: limits.stepsMax ?? defaultStepsMax,
      memoEntriesMax: limits.memoEntriesMax ?? 500_000,
      evidenceStepsMax: limits.evidenceStepsMax ?? 3_000_000,
    }
    this.#thresholds = thresholds
    this.#partitions = partitionsOf(model, history, swept)
    this.#queue = this.#partitions.filter(({ result }) => result === undefined)
    this.#steps = this.#partitions.reduce((sum, { result }) => sum + (result?.steps ?? 0), 0)
    this.#hasNoSuccess = history.length > 0 && !history.some(({ type }) => type === 'ok')
  }

  run(steps: number): 'running' | Answer {
    for (let left = steps; this.#queue.length > 0 && left > 0;) left -= this.#runSlice(left)
    if (this.#queue.length > 0) return 'running'
    if (this.#evidence !== undefined) return 'illegal'
    return this.#partitions.every(({ result }) => result?.answer === 'legal') ? 'legal' : 'unknown'
  }

  stop(reason: string | WordedFact): void {
    for (const partition of this.#queue) conclude(partition, 'unknown', reason)
    this.#queue.length = 0
  }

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
      operations: partitions.reduce((sum, { operations }) => sum + operations, 0),
      partitions,
      steps: this.#steps,
      memoEntries: partitions.reduce((sum, { memoEntries }) => sum + memoEntries, 0),
      ...(evidence === undefined ? {} : { evidence }),
    }
  }

  /** Gives the next partition its turn, and returns how many of `steps` that used. */
  #runSlice(steps: number): number {
    const partition = this.#queue.shift()!
    const { name, operations } = partition
    const search = (partition.search ??= new PartitionCheck(
      this.#model,
      operations,
      this.#thresholds,
    ))
    const stepsBefore = search.steps
    const entriesBefore = search.memoEntries
    const { stepsMax, memoEntriesMax, evidenceStepsMax } = this.#limits
    const stepsLeft = stepsMax - this.#steps
    const entriesLeft = memoEntriesMax - this.#entries
    const slice = Math.min(sliceSteps, steps, stepsLeft, entriesLeft)
    const progress = search.run(slice, stepsLeft, entriesLeft)
    this.#steps += search.steps - stepsBefore
    this.#entries += search.memoEntries - entriesBefore
    if (progress === 'running') {
      this.#queue.push(partition)
      this.#enforceLimits()
      return Math.max(0, slice)
    }
    this.#entries -= search.memoEntries
    if (progress === 'illegal') this.#evidence = search.evidence(name, evidenceStepsMax)
    conclude(partition, progress)
    if (progress === 'illegal') this.stop('the search ended at a violation elsewhere')
    return search.steps - stepsBefore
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

/**
 * Searches all partitions of a history.
 *
 * The partitions take turns. So a violation in one partition is found even if another one would need hours
 * and all the memory. The search ends at the first violation.
 *
 * The search can run in small pieces, for example in a worker that also handles messages.
 */
export class LinearizabilitySearch<Op, Value, State> {
  readonly #search: HistorySearch<Op, Value, State>

  /** @throws `MalformedHistory` if no clients can have recorded this history. */
  constructor(
    model: Model<Op, Value, State>,
    history: History<Op, Value>,
    limits: SearchLimits = {},
  ) {
    this.#search = new HistorySearch(model, history, limits, [], defaultThresholds)
  }

  /**
   * Takes up to `steps` steps. If there is a violation, the steps for its evidence are extra, and so are
   * those of an order that a shortcut finds.
   */
  run(steps: number): 'running' | Answer {
    return this.#search.run(steps)
  }

  /** Gives up on all undecided partitions. `reason` must be a clause that can follow the word 'and'. */
  stop(reason: string | WordedFact): void {
    this.#search.stop(reason)
  }

  /** Returns the result so far. An undecided partition is `unknown`. */
  result(): LinearizabilityResult<Op, Value> {
    return this.#search.result()
  }
}

interface PartitionState<Op, Value, State> {
  readonly name: string | undefined
  /** Empty if a sweep has decided the partition. */
  readonly operations: readonly Operation<Op, Value>[]
  /** Exists from the first time slice until the partition is decided. */
  search: PartitionCheck<Op, Value, State> | undefined
  result: PartitionResult | undefined
  /** Why the result is unknown. */
  reason?: FactValue | undefined
}

function partitionsOf<Op, Value, State>(
  model: Model<Op, Value, State>,
  history: History<Op, Value>,
  swept: readonly SweptPartition[],
): PartitionState<Op, Value, State>[] {
  const undecided = new Set(swept.filter((one) => !one.linearization).map(({ name }) => name))
  if (undecided.size === swept.length) {
    return Array.from(groupsOf(model, history), ([name, operations]) => ({
      name,
      operations,
      search: undefined,
      result: undefined,
    }))
  }
  const groups = groupsOf(model, undecided.size === 0 ? [] : eventsIn(undecided, model, history))
  return swept.map(({ name, operations, linearization }) => ({
    name,
    operations: groups.get(name) ?? [],
    search: undefined,
    result: linearization && {
      name,
      answer: 'legal',
      operations,
      linearization,
      steps: linearization.length,
      memoEntries: 0,
    },
  }))
}

/** The events of some partitions of a well-formed history. */
function eventsIn<Op, Value, State>(
  names: ReadonlySet<string | undefined>,
  { partition }: Model<Op, Value, State>,
  history: History<Op, Value>,
): History<Op, Value> {
  const open = new Set<number>()
  return history.filter((event) => {
    if (event.type !== 'invoke') return open.delete(event.id)
    if (names.has(partition?.of(event.op))) open.add(event.id)
    return open.has(event.id)
  })
}

function groupsOf<Op, Value, State>(
  { partition }: Model<Op, Value, State>,
  history: History<Op, Value>,
): ReadonlyMap<string | undefined, readonly Operation<Op, Value>[]> {
  const groups = new Map<string | undefined, Operation<Op, Value>[]>()
  if (partition === undefined) return groups.set(undefined, operationsOf(history))
  for (const operation of operationsOf(history)) {
    const name = partition.of(operation.op)
    const members = groups.get(name)
    if (members === undefined) groups.set(name, [operation])
    else members.push(operation)
  }
  return groups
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
