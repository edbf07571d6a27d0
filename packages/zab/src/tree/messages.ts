import type { Message, Milliseconds, Reply } from '@lockstep/process'
import type { RefusalCode } from '../core/messages.ts'
import type { Zxid } from '../core/zxid.ts'
import type { TreeEvent } from './event.ts'
import type { TreeAnswer, TreeQuery, Write } from './operation.ts'
import type { SessionId } from './znode.ts'

/**
 * Which events a watch gets. The first two end with their first event.
 *
 * | kind | events |
 * |---|---|
 * | `data` | the node was created, deleted, or got other data |
 * | `children` | a child was created or deleted, or the node itself was deleted |
 * | `persistent` | all of these |
 * | `recursive` | a node was created, deleted, or got other data: this one, or one below it |
 */
export type WatchKind = 'data' | 'children' | 'persistent' | 'recursive'

/** A watch of a client. */
export interface Watch {
  readonly kind: WatchKind
  readonly path: string
}

/** What a client asks over a connection. A server works on these in their order. */
export type Ask =
  | { readonly type: 'write'; readonly writes: readonly Write[] }
  /** The server answers from its own state. With `watch`, the client hears of the next change. */
  | { readonly type: 'read'; readonly query: TreeQuery; readonly watch: boolean }
  /** The answer sees every write that was answered before, to any client. */
  | { readonly type: 'read-latest'; readonly query: TreeQuery }
  /** The answer comes after all changes that the leader knows of. */
  | { readonly type: 'sync' }
  | { readonly type: 'watch'; readonly watch: Watch }
  /**
   * A part of the watches that the client had at another server. The last part has `since`. The client
   * then hears what happened after that transaction.
   */
  | { readonly type: 'rewatch'; readonly watches: readonly Watch[]; readonly since: Zxid | null }
  | { readonly type: 'unwatch'; readonly watch: Watch }
  /** Ends the session. */
  | { readonly type: 'close' }

/** Opens a session, or brings one to this server. */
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

/** Requests over a connection. The reply comes when the last one is done. */
export interface TreeAsk extends Message {
  readonly type: 'TreeAsk'
  readonly id: number
  readonly connection: string
  /** The place of the first request among all requests of the connection, from 1. A repeated one has the same. */
  readonly turn: number
  /** The client has all news up to this number. */
  readonly heard: number
  readonly asks: readonly Ask[]
}

/** Waits for events. This is also the sign of life of a session. */
export interface TreeListen extends Message {
  readonly type: 'TreeListen'
  readonly id: number
  readonly connection: string
  readonly heard: number
  readonly waitMs: Milliseconds
  /** Some news may be lost. The server answers at once, with everything that the client has not confirmed. */
  readonly again: boolean
}

/** What clients of the tree send to servers. */
export type TreeRequest = TreeConnect | TreeAsk | TreeListen

/** Why a server did not work on a request. */
export type ServerRefusal = RefusalCode | 'too-many-watches'

/** How a request ended. */
export type TreeResult =
  | { readonly type: 'ok'; readonly answer: TreeAnswer }
  /** The server did nothing. */
  | { readonly type: 'refused'; readonly code: ServerRefusal }
  /** The server lost its leader. The operation may have happened, or may still happen. */
  | { readonly type: 'unknown' }

/** The answer to a request of a connection. */
export interface TurnAnswer {
  readonly type: 'answer'
  readonly turn: number
  readonly result: TreeResult
  /** The last transaction in the state that gave the answer. */
  readonly zxid: Zxid
}

/**
 * What a server tells a client over a connection: events and answers, in one order and with numbers from 1.
 * So a client has the event before it sees the new state, whatever the network does.
 */
export type News = { readonly type: 'event'; readonly event: TreeEvent } | TurnAnswer

/** The reply to a message. */
export interface TreeReply extends Reply {
  readonly type: 'TreeReply'
  /** The new connection, or the reason why the server did nothing; `null` if the reply brings news. */
  readonly result: TreeResult | null
  /** The number of the first news in `news`. */
  readonly first: number
  readonly news: readonly News[]
  /** A client that has all of this has every event up to this transaction. */
  readonly zxid: Zxid
}
