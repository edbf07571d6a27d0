import type { NodeId } from './context.ts'

/**
 * The kinds of events that can happen in a run, in either runtime.
 *
 * The table says what the fields of a `TraceEvent` hold for each kind. Times are in microseconds.
 *
 * | kind | node, peer | name | value |
 * |---|---|---|---|
 * | start | node | | incarnation |
 * | send, duplicate | sender, receiver | message type | live: the sender's message number |
 * | deliver | receiver, sender | message type | live: the sender's message number |
 * | drop | sender, receiver | message type | index into `dropReasons` |
 * | arm | node | timer | when it is due |
 * | disarm, fire | node | timer | |
 * | append | node | | position |
 * | save | node | | keepFrom |
 * | sync | node | | position that is durable |
 * | stop | node | | |
 * | hang-up | node, the peer whose connection closed | | |
 * | crash | node | `stopped` if it shut down gracefully | entries that the disk lost |
 * | pause, resume | node | | |
 * | cut, mend, hold, release | from, to | | |
 * | slow, lose | from, to | | delay in microseconds; share |
 * | stall | node | | delay in microseconds |
 * | clock | node | | the wall clock's offset from true time |
 * | throttle | node | | microseconds for each unit of work |
 * | disk | node, the node whose disk it has now | `empty`, `copied`, `foreign` or `own` | |
 * | intrude | the receiver, the node whose name is used | name of the stranger | |
 * | mark | node | name of the mark | |
 * | invoke, ok, fail, info | client | | operation id |
 * | phase | | faults, heal, quiet, final, end | |
 * | violation | node | invariant or checker | |
 */
export const traceKinds = [
  'start',
  'send',
  'duplicate',
  'deliver',
  'drop',
  'arm',
  'disarm',
  'fire',
  'append',
  'save',
  'sync',
  'crash',
  'pause',
  'resume',
  'cut',
  'mend',
  'slow',
  'lose',
  'stall',
  'clock',
  'mark',
  'invoke',
  'ok',
  'fail',
  'info',
  'phase',
  'violation',
  'stop',
  'hang-up',
  'throttle',
  'disk',
  'intrude',
  'hold',
  'release',
] as const

/** The kind of a trace row. */
export type TraceKind = (typeof traceKinds)[number]

/**
 * Why a message never arrived. `receiver-down` also covers a message that was lost when its
 * receiver crashed.
 */
export const dropReasons = ['loss', 'cut', 'receiver-down', 'unknown-peer', 'refused'] as const

/** One of `dropReasons`. */
export type DropReason = (typeof dropReasons)[number]

/** One row of a trace as an object. The simulator stores the same fields in columns. */
export interface TraceEvent {
  /** The row's index in the trace, from 0. */
  readonly row: number
  /** Microseconds since the run began. */
  readonly at: number
  /** The number of the step in which the event happened. A live trace counts its rows instead. */
  readonly step: number
  readonly kind: TraceKind
  readonly node: NodeId | undefined
  readonly peer: NodeId | undefined
  /** The row that caused this one, or -1: the send of a delivery, or the arming of a timer that fires. */
  readonly cause: number
  readonly name: string
  readonly value: number
  /**
   * The message, the mark's data, the operation or its result. Missing if the trace did not keep
   * it.
   */
  readonly data?: unknown
}
