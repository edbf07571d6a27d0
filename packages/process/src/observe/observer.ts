import type { Milliseconds } from '../context.ts'

/** How much attention an event needs. */
export type EventLevel =
  /** A success, or the repetition of a failure that was reported already. */
  | 'debug'
  /** The library has repaired something, or an outage has ended. */
  | 'info'
  /** Something failed. The library goes on. */
  | 'warn'
  /** An outcome is unknown, or an operator must act. */
  | 'error'

/** The details of an event. Each event has those that apply to it. */
export interface EventFields {
  /** The id of a transaction or a saga. */
  readonly transaction?: string
  /** The `Service` that reports the event. */
  readonly service?: string
  /** A transaction's resource, a saga's step, a message's topic, or the name of a lock or a sequence. */
  readonly resource?: string
  /** How a branch ended, or why a caller of a generator waited or was refused. */
  readonly outcome?: string
  /** The id of a message in an outbox. */
  readonly messageId?: string
  /** The fencing token of a lock, which is also the term of a leader. */
  readonly token?: number
  readonly workerId?: number
  /** The number of ids or messages that the event stands for. Default: 1. */
  readonly count?: number
  /** The number of failures since the outage began. */
  readonly failures?: number
  /** How long the operation took, or how long the outage has lasted. */
  readonly durationMs?: Milliseconds
  readonly error?: unknown
}

/** Something that happened in a library. */
export interface ObservedEvent extends EventFields {
  /** `tx`, `saga`, `outbox`, `lock` or `idgen`. */
  readonly library: string
  /** Such as `rolled-back`. Later releases may add names. */
  readonly name: string
  readonly level: EventLevel
}

/** A failure that a library may report later, with the fields that are known in advance. */
export interface DeclaredEvent
  extends Pick<ObservedEvent, 'library' | 'name' | 'service' | 'resource' | 'outcome'> {
  /** Whether the event will have an `error`. */
  readonly hasError: boolean
}

/** Receives the events of any library that takes it as its option `observer`. */
export interface Observer {
  /** Is called synchronously, and must return quickly. Its errors cannot change an outcome. */
  onEvent(event: ObservedEvent): void
  /** Is called when a library starts, maybe more than once for an event, so that a counter can start at 0. */
  onDeclare?(event: DeclaredEvent): void
}
