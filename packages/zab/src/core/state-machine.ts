import type { Milliseconds } from '@lockstep/process'
import type { Zxid } from './zxid.ts'

/** The clocks of a leader. */
export interface Now {
  /** For timestamps. This clock may jump. */
  readonly wall: Milliseconds
  /** For durations. This clock never jumps, and each leader has a zero of its own. */
  readonly elapsed: Milliseconds
  /** The part of `elapsed` in which this leader did not run, and so could not hear its clients. 0 if not given. */
  readonly stalledMs?: Milliseconds
}

/**
 * The primary of primary-backup replication (§2 of the paper). It turns operations into changes.
 *
 * A change may build on all changes before it, although these are not committed yet. ZAB guarantees that
 * either all of them are applied in this order, or none behind the first that is missing.
 */
export interface Primary<Operation = unknown, Change = unknown> {
  /**
   * Makes the change that carries out an operation. `zxid` will be its name. `undefined` if nothing
   * changes. Then the server of the client answers once it has applied everything before.
   */
  prepare(operation: Operation, zxid: Zxid, now: Now): Change | undefined
  /** The operations that are due by themselves, such as the end of a silent session. */
  due?(now: Now): readonly Operation[]
}

/** A snapshot that is being restored. */
export interface Restoring {
  add(part: unknown): void
  /** Goes on from all parts that were added. */
  finish(): void
}

/**
 * A state machine that ZAB replicates: a counter, a tree of nodes, a queue.
 *
 * Every server has a copy and applies the same changes in the same order. So `apply` may only depend on
 * the state and its arguments. It may not use a clock or a random number. Operations, changes, answers
 * and parts of a snapshot are plain data, as in JSON.
 *
 * The changes are the operations themselves, unless the machine has a `lead`. A machine that needs no
 * `lead` can be a `ReplicatedMachine`, which also runs on Raft.
 */
export interface StateMachine<
  Operation = unknown,
  Answer = unknown,
  Query = unknown,
  Change = Operation,
> {
  /** Carries out one change that the servers agreed on. Its client gets the answer. */
  apply(change: Change, zxid: Zxid): Answer
  /**
   * Begins the work that only a leader does. The state now has everything that earlier leaders
   * committed. Each new leader calls this once, even if it goes on to lead further epochs.
   */
  lead?(now: Now): Primary<Operation, Change>
  /** Answers a question from the state of this server, and changes nothing. */
  query(query: Query): Answer
  /**
   * The state as it is now, in parts. Each part travels in a message of its own, so it should stay below
   * 1 MB. If one cannot, the leader writes all as JSON in one step, and sends slices of that. Later calls
   * of `apply` must not change what was returned.
   */
  snapshot(): readonly unknown[]
  /**
   * What `snapshot` would return now, made part by part while it is written or sent. For a state that is
   * too large for one step. Counts only with `isStrict`.
   */
  snapshotLazily?(): Iterable<unknown>
  /** Begins a `restore` that takes the parts one by one. The state stays as it is until `finish`. */
  restoreLazily?(): Restoring
  /** Whether every part is certainly small plain data, so that the core need not look. `false` if not given. */
  readonly isStrict?: boolean
  /** About how many bytes a snapshot takes now. A large state gets fewer snapshots, and a longer log. */
  readonly bytes?: number
  /** Goes on from the parts of a snapshot that this server or another one took. */
  restore(parts: readonly unknown[]): void
  /** Whether this is an operation of the machine. Any plain data is one if this is not given. */
  isOperation?(value: unknown): boolean
  /**
   * Whether an operation must not wait while the leader is busy, such as the heartbeat of a session. It
   * overtakes all that wait, so it should be small. None is urgent if this is not given.
   */
  isUrgent?(operation: Operation): boolean
  /** Whether an operation may take 2 MiB, whatever `operationBytesMax` says. None may if this is not given. */
  mayBeLarge?(operation: Operation): boolean
  /** Whether this is a question that the machine can answer. Any plain data is one if this is not given. */
  isQuery?(value: unknown): boolean
}
