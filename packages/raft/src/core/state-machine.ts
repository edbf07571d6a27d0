import type { Milliseconds } from '@lockstep/process'
import type { Format } from './format.ts'
import type { Limits } from './limits.ts'
import type { LogIndex } from './term.ts'

/**
 * A state machine that Raft replicates: a `ReplicatedMachine`, which also runs on ZAB, with optional
 * hooks for machines that are large or fast, or have deadlines.
 *
 * `apply` may also depend on the command's index. A setting that changes what `apply` does must go
 * through `limits` and `useLimits`.
 */
export interface StateMachine<
  Command = unknown,
  Result = unknown,
  State = unknown,
  Query = unknown,
> {
  /** Applies one committed command. Its client gets the result. */
  apply(command: Command, index: LogIndex): Result
  /** Serves a read-only query. `now` is the log time. */
  query(query: Query, now: Milliseconds): Result
  /** Returns a snapshot of the state, which later calls of `apply` must not modify. */
  save(): State
  /** Restores a state that was saved, here or on another node. */
  restore(state: State): void

  /** Validates, measures and splits commands, results and states, which are opaque to Raft. */
  readonly format?: Partial<Format<Command, Result, State, Query>>
  /** The result for a command that is invalid in every state. Such a command does not reach the log. */
  refuse?(command: Command): Result | undefined
  /** These commands are applied or served next. The machine may load what they need, and changes nothing. */
  prefetch?(commands: readonly Command[]): void
  /** The time of the log, which never goes back. Called before each entry is applied. */
  advance?(now: Milliseconds): void
  /**
   * The time of the log at which the machine must act next. The leader then moves the time, even
   * without a command.
   */
  readonly deadline?: Milliseconds | undefined
  /** A new leader took over. While there was none, no client could renew a deadline. */
  newLeader?(): void
  /**
   * The cluster was recovered from one disk at this index, and later commands may be lost. A machine that
   * issues numbers must skip those that clients may have seen. `wallMs` is the time of the recovery, or 0.
   */
  leapAhead?(index: LogIndex, wallMs: Milliseconds): void
  /** How many entries should come between two saves, if a save makes later commands slower. 0 by default. */
  entriesBetweenSaves?(state: State): number
  /** The approximate size of the state. A large state is written less often. 0 by default. */
  readonly stateBytes?: number
  /**
   * The settings of this node that change what `apply` does, by name. While the node leads, it writes
   * them into the log. They must not change while the node runs.
   */
  readonly limits?: Limits
  /**
   * The limits in the log, which hold for all later calls instead of the node's own. A limit is
   * missing if the leader's version of the machine does not have it.
   */
  useLimits?(limits: Limits): void
  /** A live view of the state, for comparison and display. It may reflect later changes. */
  readonly state?: State
}
