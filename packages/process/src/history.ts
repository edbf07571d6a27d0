import type { NodeId } from './context.ts'

/**
 * One event that a client saw.
 *
 * | type | what the client knows |
 * |---|---|
 * | `invoke` | the operation began |
 * | `ok` | the operation succeeded with `value` |
 * | `fail` | the operation certainly had no effect |
 * | `info` | the result is unknown, and an effect may still come at any later time |
 *
 * `at` is in microseconds of one clock that all clients share. Operation ids are unique within a history. A
 * client has at most one open operation. If two events of one client have the same time, their position in
 * the history orders them.
 */
export type HistoryEvent<Op = unknown, Value = unknown> =
  | {
      readonly type: 'invoke'
      readonly at: number
      readonly client: NodeId
      readonly id: number
      readonly op: Op
    }
  | {
      readonly type: 'ok'
      readonly at: number
      readonly client: NodeId
      readonly id: number
      readonly value: Value
    }
  | {
      readonly type: 'fail'
      readonly at: number
      readonly client: NodeId
      readonly id: number
      readonly why: string
    }
  | {
      readonly type: 'info'
      readonly at: number
      readonly client: NodeId
      readonly id: number
      readonly why: string
    }

/** The events that clients saw, in order. They are the only evidence that a checker uses. */
export type History<Op = unknown, Value = unknown> = readonly HistoryEvent<Op, Value>[]

/** Records a client's operations in the history. */
export interface Recorder<Op = unknown, Value = unknown> {
  /** Records the start of an operation and returns its id. */
  invoke(op: Op): number
  ok(id: number, value: Value): void
  /** Records that the operation certainly had no effect. */
  fail(id: number, why: string): void
  /** Records that the result is unknown: the operation may have had an effect, or may still have one. */
  info(id: number, why: string): void
}
