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
  /** Carries out one committed command. Its client gets the result. */
  apply(command: Command, index: LogIndex): Result
  /** Answers a question and changes nothing. `now` is the time of the log. */
  query(query: Query, now: Milliseconds): Result
  /** The state as it is now. Later calls of `apply` must not change what was returned. */
  save(): State
  /** Goes on from a state that was saved, here or on another node. */
  restore(state: State): void

  /** How the core handles commands, results and states, which it does not understand. */
  readonly format?: Partial<Format<Command, Result, State, Query>>
  /**
   * The answer to a command that is wrong in every state. Such a command does not reach the log.
   */
  refuse?(command: Command): Result | undefined
  /** These commands are applied or answered next. The machine may load what they need, and changes nothing. */
  prefetch?(commands: readonly Command[]): void
  /** The time of the log, which never goes back. Called before each entry is applied. */
  advance?(now: Milliseconds): void
  /**
   * The time of the log at which the machine must act next. The leader then moves the time, even
   * without a command.
   */
  readonly deadline?: Milliseconds | undefined
  /** A new leader took over. While there was none, nobody could renew a deadline. */
  newLeader?(): void
  /**
   * How many entries should come between two saves, if a save makes later commands slower. 0 if not
   * given.
   */
  entriesBetweenSaves?(state: State): number
  /** About how many bytes the state takes. A large state is written less often. 0 if not given. */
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
  /** The state as it is now, to compare and to look at. Later changes may show in it. */
  readonly state?: State
}
