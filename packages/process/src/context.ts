import type { Message } from './message.ts'

/** The name of a process, a client or a script. Names are unique in their runtime. */
export type NodeId = string

/**
 * A duration or an instant in milliseconds. Clocks return whole numbers; a timer may ask for
 * fractions.
 */
export type Milliseconds = number

/**
 * A process's only interface to its runtime.
 *
 * Effects apply immediately, in the order of the calls. A crash may fall between any two of them. The later
 * effects of that step are then lost.
 */
export interface Context<Out extends Message = Message, Entry = unknown, Snapshot = unknown> {
  readonly id: NodeId
  /**
   * Counts the starts of this node: 1 on an empty disk, one more at every restart. The number is
   * durable before `start` is called.
   */
  readonly incarnation: number
  /** Reads the local wall clock. It jumps and drifts, so use it for timestamps only. */
  wall(): Milliseconds
  /**
   * Time since `start` by the local oscillator. It drifts but never jumps, so use it for leases and
   * durations.
   */
  elapsed(): Milliseconds
  /**
   * Draws a number in [0, 1). In the simulator, the k-th draw of a label is a pure function of
   * seed, node, label and k.
   */
  random(label: string): number
  /** Sends immediately. The network may lose, duplicate and reorder messages, and drops those to an unknown id. */
  send(to: NodeId, message: Out): void
  /**
   * Sends a message once every earlier append and saved snapshot is durable: persist, then respond.
   *
   * Later messages may overtake this one. If the node crashes before the sync, the message is lost too.
   */
  sendOnceSynced(to: NodeId, message: Out): void
  /** A client's current IP address, or `undefined` if it is not connected. Absent in runtimes without addresses. */
  addressOf?(client: NodeId): string | undefined
  /**
   * Sets the timer `name`. A timer of the same name is replaced. Timers end with the incarnation.
   */
  setTimer(name: string, after: Milliseconds): void
  /** Clears the timer `name`. Does nothing if the timer is not set. */
  clearTimer(name: string): void
  /**
   * Appends an entry to the write-ahead log and returns its position.
   *
   * The entry is durable once `synced` reached that position. The disk keeps the order of all
   * appends and saved snapshots: a crash leaves a prefix of them.
   */
  append(entry: Entry): number
  /**
   * Saves a snapshot and drops the log before position `keepFrom`.
   *
   * The snapshot is ordered with the appends. If an entry before `keepFrom` is still needed, append it again
   * before this call.
   */
  saveSnapshot(snapshot: Snapshot, keepFrom: number): void
  /**
   * Replaces the log before position `keepFrom` by an equivalent snapshot.
   *
   * The runtime writes this snapshot in the background, and nothing waits for it. Later appends may be
   * durable earlier. After a crash the disk holds one of two states:
   *
   * - the snapshot, and with it everything that was appended before this call;
   * - the old log that the snapshot would have replaced.
   *
   * A later snapshot of either kind may replace this one before it is written.
   */
  compact(snapshot: Snapshot, keepFrom: number): void
  /**
   * Whether a snapshot may have an iterator in place of a long array. The runtime then takes the elements
   * while it writes, once, and recovers them as an array. They must not depend on when they are taken.
   */
  readonly savesIterators?: boolean
  /** Records a named coverage point in the trace. */
  mark(name: string, data?: unknown): void
}
