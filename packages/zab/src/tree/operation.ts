import type { Milliseconds } from '@lockstep/process'
import type { Zxid } from '../core/zxid.ts'
import type { Acl, Identity } from './acl.ts'
import type { Content, Encoding } from './data.ts'
import type { Quota, QuotaLimits, SessionId, Stat } from './znode.ts'

/** The create mode, which determines a znode's lifetime. */
export type Mode = 'persistent' | 'ephemeral' | 'container' | { readonly ttlMs: Milliseconds }

/** One write. A `version` of `null` matches every version. */
export type Write =
  | {
      readonly type: 'create'
      readonly path: string
      readonly data: string
      /** Omitted if `data` is a plain string. */
      readonly encoding?: Encoding
      readonly mode: Mode
      /** Whether to append a sequence number that is unique under this parent. */
      readonly sequential: boolean
      /** The open ACL by default. */
      readonly acl?: Acl
    }
  | { readonly type: 'delete'; readonly path: string; readonly version: number | null }
  | {
      readonly type: 'set'
      readonly path: string
      readonly data: string
      readonly encoding?: Encoding
      readonly version: number | null
    }
  /** Here `version` is compared with the `aversion` of the node. */
  | {
      readonly type: 'set-acl'
      readonly path: string
      readonly acl: Acl
      readonly version: number | null
    }
  /** `null` removes the quota. An operation has at most one such write, because it counts a whole subtree. */
  | { readonly type: 'set-quota'; readonly path: string; readonly limits: QuotaLimits | null }
  /** Writes nothing. The other writes of the same operation need this version. */
  | { readonly type: 'check'; readonly path: string; readonly version: number | null }

/** Some of the children of a node: at most `limit`, and no more than fit into one response. */
export interface Page {
  /** The page begins after this name. */
  readonly after: string
  readonly limit: number
}

/** A read-only query of one server's state. */
export interface TreeQuery {
  readonly type: 'get' | 'exists' | 'children' | 'acl' | 'quota'
  readonly path: string
  /** Only for `children`. */
  readonly page?: Page
}

export interface IdentifiedQuery {
  readonly query: TreeQuery
  readonly who: Identity
}

/** Why the leader rejected an operation. The codes are modelled on ZooKeeper's errors. */
export type TreeRefusal =
  | 'no-node'
  | 'node-exists'
  | 'bad-version'
  | 'not-empty'
  /** Ephemeral nodes have no children. */
  | 'no-children-for-ephemerals'
  /** The path is invalid, or this znode cannot be deleted. */
  | 'bad-arguments'
  /** The session has too many ephemeral nodes. One transaction must be able to delete all of them. */
  | 'too-many-ephemerals'
  | 'too-many-sessions'
  /** The names of the children do not fit into one response. */
  | 'too-large'
  /** The ACL does not allow this. */
  | 'no-auth'
  | 'invalid-acl'
  | 'quota-exceeded'
  /** A node above or below has a quota. */
  | 'nested-quota'
  /** The session has ended, or the secret is wrong. */
  | 'session-expired'
  /** The session uses another connection now. */
  | 'session-moved'

/** The result of one write. `stat` is `null` if the node is gone. */
export interface Written {
  readonly path: string
  readonly stat: Stat | null
}

/** The response to an operation or a query. */
export type TreeResponse =
  /** All writes happened, and this is the result of each. */
  | { readonly type: 'written'; readonly results: readonly Written[] }
  | (Content & { readonly type: 'node'; readonly stat: Stat })
  /** `null` if there is no such node. */
  | { readonly type: 'stat'; readonly stat: Stat | null }
  /** Only a page has `hasMore`. */
  | {
      readonly type: 'children'
      readonly names: readonly string[]
      readonly stat: Stat
      readonly hasMore?: boolean
    }
  | { readonly type: 'acl'; readonly acl: Acl; readonly stat: Stat }
  | { readonly type: 'quota'; readonly quota: Quota | null }
  /** The session uses this connection from now on. */
  | {
      readonly type: 'session'
      readonly session: SessionId
      readonly connection: string
      readonly timeoutMs: Milliseconds
      /** Whether the server knows a `Page`. Those of earlier releases drop such a request. */
      readonly hasPages?: boolean
      /** The transaction that brought the session here. Servers of earlier releases leave it out. */
      readonly zxid?: Zxid
    }
  | { readonly type: 'closed' }
  /** Nothing happened. `write` is the index of the write that failed, from 0. */
  | { readonly type: 'refused'; readonly code: TreeRefusal; readonly write: number }

/** An operation of a session, over one of its connections. */
interface OfSession {
  readonly session: SessionId
  readonly connection: string
}

/** An empty znode that the clients of a gateway expect in every tree. */
export interface Reserved {
  readonly path: string
  readonly acl?: Acl
}

/** An operation that a server forwards to its leader for its clients. */
export type TreeOperation =
  /** Opens a session. */
  | {
      readonly type: 'open'
      readonly secret: string
      readonly timeoutMs: Milliseconds
      readonly who: Identity
      /** Those that are missing are created, each after its parent. */
      readonly reserved?: readonly Reserved[]
    }
  /** A session reconnects, to any server. This invalidates its earlier connection. */
  | {
      readonly type: 'attach'
      readonly session: SessionId
      readonly secret: string
      readonly who: Identity
      /** The session keeps its timeout if this is left out. */
      readonly timeoutMs?: Milliseconds
    }
  | ({ readonly type: 'close' } & OfSession)
  /** All writes happen, or none of them. A gateway gives `who`, because its clients can authenticate at any time. */
  | ({
      readonly type: 'write'
      readonly writes: readonly Write[]
      readonly who?: Identity
    } & OfSession)
  /** A linearizable read. */
  | ({ readonly type: 'read'; readonly query: TreeQuery } & OfSession)
  /** Heartbeats of these sessions. */
  | { readonly type: 'touch'; readonly sessions: readonly SessionId[] }
  /** Changes nothing. Its response comes after all changes that the leader knows of. */
  | { readonly type: 'sync' }

/** An operation that the leader initiates itself. */
export type DueOperation =
  | { readonly type: 'expire'; readonly session: SessionId }
  /** Deletes an empty container or an expired TTL node. */
  | { readonly type: 'reap'; readonly path: string }
  /** Sets or removes a quota that a setting of the leader asks for. */
  | { readonly type: 'limit'; readonly path: string; readonly limits: QuotaLimits | null }
