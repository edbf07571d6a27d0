import type { Milliseconds } from '@lockstep/process'
import type { Zxid } from './zxid.ts'

/** The clocks of a leader. */
export interface Now {
  /** For timestamps. This clock may jump. */
  readonly wall: Milliseconds
  /** For durations. This clock is monotonic, and its origin differs between leaders. */
  readonly elapsed: Milliseconds
  /** The part of `elapsed` during which this leader was paused and could not receive heartbeats. 0 by default. */
  readonly stalledMs?: Milliseconds
}

/**
 * The primary of primary-backup replication (§2 of the paper). It turns operations into changes.
 *
 * A change may build on all changes before it, although these are not committed yet. ZAB guarantees that
 * either all of them are applied in this order, or none after the first that is missing.
 */
export interface Primary<Operation = unknown, Change = unknown> {
  /**
   * Computes an operation's state change, which will have this `zxid`. Returns `undefined` if nothing
   * changes; the client's server then responds once it has applied all earlier transactions.
   */
  prepare(operation: Operation, zxid: Zxid, now: Now): Change | undefined
  /** The operations that time triggers, such as the expiry of a session. */
  due?(now: Now): readonly Operation[]
}

/** A snapshot that is being restored. */
export interface Restoring {
  add(part: unknown): void
  /** Replaces the state with the parts that were added. */
  finish(): void
}

/**
 * A state machine that ZAB replicates: a counter, a tree of nodes, a queue.
 *
 * Every server has a copy and applies the same changes in the same order. So `apply` may only depend on the
 * state and its arguments. It may not use a clock or a random number. Operations, changes, results and parts
 * of a snapshot are plain data, as in JSON.
 *
 * The changes are the operations themselves, unless the machine has a `lead`. A machine that needs no `lead`
 * can be a `ReplicatedMachine`, which also runs on Raft.
 */
export interface StateMachine<
  Operation = unknown,
  Answer = unknown,
  Query = unknown,
  Change = Operation,
> {
  /** Applies one committed change. Its client gets the result. */
  apply(change: Change, zxid: Zxid): Answer
  /**
   * Creates the leader's primary. The state now has everything that earlier leaders committed. Each new
   * leader calls this once, even if it goes on to lead further epochs.
   */
  lead?(now: Now): Primary<Operation, Change>
  /** Serves a read-only query from this server's state. */
  query(query: Query): Answer
  /**
   * The state as it is now, in parts. Each part is sent in its own message, so it should stay below 1 MB. If
   * one cannot, the leader writes all as JSON in one step, and sends slices of that. Later calls of `apply`
   * must not change what was returned.
   */
  snapshot(): readonly unknown[]
  /**
   * What `snapshot` would return now, made part by part while it is written or sent. For a state that is too
   * large for one step. Used only with `isStrict`.
   */
  snapshotLazily?(): Iterable<unknown>
  /** Begins a `restore` that takes the parts one by one. The state stays as it is until `finish`. */
  restoreLazily?(): Restoring
  /** Whether every part is certainly small plain data, so that the core need not check. `false` by default. */
  readonly isStrict?: boolean
  /** The approximate current size of a snapshot. A large state gets fewer snapshots, and a longer log. */
  readonly bytes?: number
  /** Restores the state from the parts of a snapshot that this server or another one took. */
  restore(parts: readonly unknown[]): void
  /** Whether a value is a valid operation. By default any plain data is. */
  isOperation?(value: unknown): boolean
  /**
   * Whether an operation must not wait while the leader is busy, such as the heartbeat of a session. It skips
   * the queue, so it should be small. None is urgent by default.
   */
  isUrgent?(operation: Operation): boolean
  /** Whether an operation may take 2 MiB, whatever `operationBytesMax` says. None may by default. */
  mayBeLarge?(operation: Operation): boolean
  /** Whether a value is a valid query. By default any plain data is. */
  isQuery?(value: unknown): boolean
}
