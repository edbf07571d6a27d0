import type { Verdict } from '@lockstep/process'
import type { Evidence } from './evidence.ts'

/** The search's result: whether the history, or a partition of it, has an order that the model allows. */
export type Answer = 'legal' | 'illegal' | 'unknown'

/** The result of the search in one partition. */
export interface PartitionResult {
  /** The partition's name; `undefined` if the model has no partitions. */
  readonly name: string | undefined
  readonly answer: Answer
  /** Why the result is unknown. */
  readonly reason?: string
  /** The number of operations, without failed ones. */
  readonly operations: number
  /**
   * Operation ids in an order that the model allows. After `legal`, it has all operations with a
   * known outcome. Otherwise it is the longest order that was found.
   */
  readonly linearization: readonly number[]
  readonly steps: number
  /** The number of remembered configurations. */
  readonly memoEntries: number
}

/** The result of the search in a history. */
export interface LinearizabilityResult<Op = unknown, Value = unknown> {
  readonly verdict: Verdict
  /** The number of checked operations, without failed ones. */
  readonly operations: number
  readonly partitions: readonly PartitionResult[]
  readonly steps: number
  /** The number of remembered configurations in all partitions. */
  readonly memoEntries: number
  /** The reason why the history is not linearizable. */
  readonly evidence?: Evidence<Op, Value>
}
