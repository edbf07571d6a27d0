import type { Reply, Statement } from '../statement.ts'
import type { QueueRead } from './redis/queue-read.ts'

/** A complete command of the client. */
export interface Request {
  readonly type: 'request'
  readonly bytes: Buffer
  readonly statement: Statement
  readonly isBlocking: boolean
  readonly queueRead?: QueueRead | undefined
  /** A request that can be sent in its place, and whose reply has no rows and no changes. */
  readonly emptyBytes?: Buffer | undefined
  /** Called as it goes to the server. Returns whether the server will reply. */
  begin(): boolean
}

/** Bytes that are never held or lost, such as a handshake or a Pub/Sub message. */
export interface Passthrough {
  readonly type: 'passthrough'
  readonly bytes: Buffer
  readonly event?: 'login' | 'message'
}

/** A part of the reply to the request in flight. Only the last part has `reply`. */
export interface ReplyPart {
  readonly type: 'reply'
  readonly bytes: Buffer
  readonly reply: Reply | undefined
}

/** Bytes for the server, whose reply replaces the one that it has just given. */
export interface Retry {
  readonly type: 'retry'
  readonly bytes: Buffer
}

/**
 * Follows both directions of one connection, without I/O. At most one request is in flight.
 * The readers return undefined until a frame is complete, and throw on traffic that they cannot follow.
 */
export interface Protocol {
  readonly threadId: number | undefined
  readonly isOpening: boolean
  readonly isInTransaction: boolean
  readonly hasSessionLock: boolean
  readClient(): Request | Passthrough | undefined
  readServer(): ReplyPart | Passthrough | Retry | undefined
}
