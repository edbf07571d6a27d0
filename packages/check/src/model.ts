import type { WordedFact } from '@lockstep/process'

/** An operation's outcome as its client knows it: a value, or unknown. */
export type Outcome<Value> =
  { readonly known: true; readonly value: Value } | { readonly known: false }

/**
 * A sequential specification: how one copy of the object behaves when one client uses it at a time.
 *
 * Models are deterministic, and states are immutable. `step` is a pure function that returns a new
 * state or the same one.
 */
export interface Model<Op, Value, State> {
  readonly init: State
  /** The state after `op`, or `undefined` if the outcome is impossible. An unknown outcome allows any response. */
  step(state: State, op: Op, outcome: Outcome<Value>): State | undefined
  equal(a: State, b: State): boolean
  /** Returns a 32-bit integer that is equal for equal states. */
  hash(state: State): number
  /**
   * Divides the operations into partitions that do not affect each other. Each is checked separately. A
   * history is linearizable if and only if all its partitions are (Herlihy and Wing 1990, theorem 1).
   */
  readonly partition?: Partition<Op>
  /**
   * Names the effect of an operation with this outcome. Two operations with the same name change
   * every state in the same way. `undefined` means that no state changes.
   *
   * This function makes the search much shorter. Without it, the search treats all effects as
   * different.
   */
  effect?(op: Op, outcome: Outcome<Value>): string | undefined
  /**
   * Only for models whose operations either leave the state unchanged or set it to a fixed value.
   */
  readonly overwrites?: Overwrites<Op, Value, State>
  /** For models whose state has several cells, if one operation can use more than one of them. */
  readonly cells?: Cells<Op, Value>
  /** Lets a long search see its dead ends early. It is ignored without `effect`. */
  readonly needs?: Needs<Op, Value>
  /**
   * Returns a model with fewer states that allows exactly the same orders of these operations, which belong to one
   * partition. It may merge the states that none of them can tell apart. The search then uses that model.
   */
  narrowedTo?(
    operations: readonly { readonly op: Op; readonly outcome: Outcome<Value> }[],
  ): Model<Op, Value, unknown>
  /** Describes an operation in English, such as 'get by c3 returned 1' or 'put 2 by c1'. */
  describe(op: Op, outcome: Outcome<Value>, client: string): string
  /** The description as a fact. A violation has a fact only if this `text` equals the description. */
  report?(op: Op, outcome: Outcome<Value>, client: string): WordedFact
}

/** The model with which to search these operations. */
export function narrowed<Op, Value, State>(
  model: Model<Op, Value, State>,
  operations: readonly { readonly op: Op; readonly outcome: Outcome<Value> }[],
): Model<Op, Value, unknown> {
  return model.narrowedTo?.(operations) ?? model
}

/** Says how a model divides operations. */
export interface Partition<Op> {
  /** The noun for one partition, such as 'key'. The plural must end with s. */
  readonly noun: string
  of(op: Op): string
}

/** The content of one cell, such as a key with its value. */
export interface Cell {
  readonly key: string
  readonly value: unknown
}

/**
 * Says which cells an operation writes and which it reads. The search leaves out operations with an unknown
 * outcome if nobody depends on what they write.
 */
export interface Cells<Op, Value> {
  /** Everything that the operation may write. */
  writes(op: Op): readonly Cell[]
  /**
   * Returns whether this content of a cell can be a reason for the outcome. For an unknown outcome:
   * whether it can be a reason for the operation to write.
   */
  dependsOn(op: Op, outcome: Outcome<Value>, cell: Cell): boolean
}

/** Declares the cell values that an operation requires and writes. Values are compared with `===`. */
export interface Needs<Op, Value> {
  /** The cell values that this response requires. */
  reads(op: Op, value: Value): readonly Cell[]
  /** What the operation writes if it has an effect. It writes all of these cells, or none. */
  writes(op: Op): readonly Cell[]
}

/** Describes operations that overwrite the whole state, like the writes of a register. */
export interface Overwrites<Op, Value, State> {
  /** Returns the state that the operation sets, or `undefined` if it sets none. */
  result(op: Op): State | undefined
  /** Whether this outcome is possible in every state, and so says nothing about the previous one. */
  isBlind(op: Op, outcome: Outcome<Value>): boolean
}
