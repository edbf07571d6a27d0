import type { Message, Milliseconds, Reply } from '@lockstep/process'
import type { RefusalCode } from '../core/messages.ts'
import type { Zxid } from '../core/zxid.ts'
import type { TreeEvent } from './event.ts'
import type { TreeResponse, TreeQuery, Write } from './operation.ts'
import type { SessionId } from './znode.ts'

/**
 * Which events a watch gets. The first two are one-shot.
 *
 * | kind | events |
 * |---|---|
 * | `data` | the node was created, deleted, or got new data |
 * | `children` | a child was created or deleted, or the node itself was deleted |
 * | `persistent` | all of these |
 * | `recursive` | a node was created, deleted, or got new data: this one, or one below it |
 */
export type WatchKind = 'data' | 'children' | 'persistent' | 'recursive'

/** A watch of a client. */
export interface Watch {
  readonly kind: WatchKind
  readonly path: string
}

/** A request on a session's connection. A server processes them in order. */
export type SessionRequest =
  | { readonly type: 'write'; readonly writes: readonly Write[] }
  /** Served from local state. With `watch`, the client is notified of the next change. */
  | { readonly type: 'read'; readonly query: TreeQuery; readonly watch: boolean }
  /** A linearizable read. */
  | { readonly type: 'read-latest'; readonly query: TreeQuery }
  /** The response comes after all changes that the leader knows of. */
  | { readonly type: 'sync' }
  | { readonly type: 'watch'; readonly watch: Watch }
  /**
   * A part of the watches that the client had at another server. The last part has `since`. The client then
   * gets the events after that transaction.
   */
  | { readonly type: 'rewatch'; readonly watches: readonly Watch[]; readonly since: Zxid | null }
  | { readonly type: 'unwatch'; readonly watch: Watch }
  /** Ends the session. */
  | { readonly type: 'close' }

/** Opens a session, or moves one to this server. */
export interface TreeConnect extends Message {
  readonly type: 'TreeConnect'
  readonly id: number
  /** `null` for a new session. */
  readonly session: SessionId | null
  readonly secret: string
  readonly timeoutMs: Milliseconds
  /** Each is `user:password`. Only their digests go into the log. */
  readonly credentials: readonly string[]
}

/** A batch of requests on a connection. The reply comes when the last one is done. */
export interface TreeAsk extends Message {
  readonly type: 'TreeAsk'
  readonly id: number
  readonly connection: string
  /** The first request's sequence number on this connection, from 1. A retransmission keeps it. */
  readonly turn: number
  /** The cumulative acknowledgement: the client has all stream items up to this sequence number. */
  readonly heard: number
  /** The requests, in sequence order. */
  readonly asks: readonly SessionRequest[]
}

/** A long poll for events, which is also the session's heartbeat. */
export interface TreeListen extends Message {
  readonly type: 'TreeListen'
  readonly id: number
  readonly connection: string
  /** The cumulative acknowledgement, as in `TreeAsk`. */
  readonly heard: number
  readonly waitMs: Milliseconds
  /** Requests a retransmission: the server immediately resends all unacknowledged items. */
  readonly again: boolean
}

/** A message from a tree client to a server. */
export type TreeRequest = TreeConnect | TreeAsk | TreeListen

/** Why a server rejected a request. */
export type ServerRefusal = RefusalCode | 'too-many-watches'

export type TreeResult =
  | { readonly type: 'ok'; readonly answer: TreeResponse }
  /** The server did nothing. */
  | { readonly type: 'refused'; readonly code: ServerRefusal }
  /** The server lost its leader. The operation may have happened, or may still happen. */
  | { readonly type: 'unknown' }

/** The response to the request with the sequence number `turn`. */
export interface SequencedResponse {
  readonly type: 'answer'
  readonly turn: number
  readonly result: TreeResult
  /** The last transaction that the response reflects. */
  readonly zxid: Zxid
}

/**
 * An item in a connection's ordered stream of events and responses, numbered from 1. So a client gets an
 * event before it sees the new state, whatever the network does.
 */
export type StreamItem = { readonly type: 'event'; readonly event: TreeEvent } | SequencedResponse

export interface TreeReply extends Reply {
  readonly type: 'TreeReply'
  /** The new connection, or the reason why the server did nothing; `null` if the reply carries stream items. */
  readonly result: TreeResult | null
  /** The sequence number of the first item in `news`. */
  readonly first: number
  readonly news: readonly StreamItem[]
  /** A client that has all of this has every event up to this transaction. */
  readonly zxid: Zxid
}
