import type { Context, NodeId } from './context.ts'
import type { Message } from './message.ts'

/**
 * The state that a process finds on its disk when it starts.
 *
 * This is a prefix of everything that the process wrote. The prefix reaches at least as far as the
 * last `synced` said.
 */
export interface RecoveredState<Entry, Snapshot> {
  /** The newest snapshot that reached the disk, or `undefined` if there is none. */
  readonly snapshot: Snapshot | undefined
  /** The position of `entries[0]`. If `entries` is empty, the next append gets this position. */
  readonly first: number
  /** The entries from the snapshot's `keepFrom` on; `entries[i]` has position `first + i`. */
  readonly entries: readonly Entry[]
  /**
   * The same entries, which a live runtime reads from the disk piece by piece. Reading `entries` loads all of
   * them into memory. A process that calls this must have read what it needs when `start` returns.
   */
  readonly stream?: () => Iterable<Entry>
}

/**
 * One participant of a protocol: a synchronous state machine that does no I/O itself.
 *
 * The runtime calls one method at a time and never re-enters. Input from peers must never make a method
 * throw: the process refuses bad input and counts it. A method that throws has a bug, and the runtime treats
 * the error as a crash of this process.
 *
 * The exception is a `Refusal`. Any method may throw one to say that the process must not continue, for
 * example because it belongs to the wrong cluster. The runtime ends the process, and reports the reason.
 */
export interface Process<In extends Message = Message, Entry = unknown, Snapshot = unknown> {
  /**
   * Starts the process with the state that its disk kept. Called once per incarnation, before any other
   * method.
   *
   * @throws {Refusal} when the process must not use this disk, for example because the disk belongs to
   * another node. The runtime ends the process. That is not a bug: an operator must supply the right disk.
   */
  start(saved: RecoveredState<Entry, Snapshot>): void
  /** Handles a message. The sender `from` may be a node that this process does not know. */
  receive(from: NodeId, message: In): void
  /** Handles a timer that fired. The timer is no longer set. */
  timeout(timer: string): void
  /**
   * The connection from `peer` closed. The peer may have crashed or stopped, or the network between the two
   * may have failed.
   *
   * This is only a hint. The call may come although the peer is healthy and keeps sending. The call may also
   * be missing although the peer is gone, for example after a power failure.
   */
  hungUp?(peer: NodeId): void
  /**
   * Everything appended up to `position` is durable. Positions never go back, and some may be
   * skipped.
   */
  synced?(position: number): void
  /**
   * Does work that is cheaper when batched over many steps.
   *
   * A live runtime calls `flush` after it has delivered everything that arrived at the same time. A simulated
   * runtime calls `flush` after every step. No time passes between a step and its flush, but a crash may fall
   * between them.
   */
  flush?(): void
  /**
   * Asks the process to finish, because the runtime wants to shut it down gracefully, for example for an
   * upgrade.
   *
   * The process hands over its duties and calls `finished`, in this step or in a later one. Until then it
   * runs as before. The runtime then waits until all writes are durable and all messages held back for them
   * are sent. A process without this method finishes immediately.
   *
   * Safety must not depend on this call. The runtime stops waiting after a while, and a crash comes without a
   * call.
   */
  stop?(finished: () => void): void
  /**
   * True if the steps of this process leave pending promises, for example because it runs library code. A
   * simulated runtime then settles these promises as a part of the step, before anything else happens.
   */
  readonly leavesPromises?: boolean
  /**
   * The peer addresses that the process has learnt, for example from its log. A live runtime reads this after
   * each `flush`, and dials them. The map is a new object after each change.
   */
  readonly addresses?: ReadonlyMap<NodeId, string>
  /**
   * A snapshot of the state, in chunks of plain data that later steps leave unchanged. A live runtime hands
   * them to an operator who saves a backup.
   *
   * @throws {Refusal} when the state may be out of date.
   */
  backup?(): Iterable<unknown>
  /** The state as plain data, for people to read. No code may depend on its form. */
  view(): unknown
}

/** Creates a new process object for each incarnation, so no volatile state survives a crash. */
export type Build<In extends Message = Message, Entry = unknown, Snapshot = unknown> = (
  context: Context<In, Entry, Snapshot>,
) => Process<In, Entry, Snapshot>
