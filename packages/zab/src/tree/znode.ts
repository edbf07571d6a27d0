import type { Milliseconds } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import type { Zxid } from '../core/zxid.ts'
import type { Acl } from './acl.ts'
import { type Content, lengthOf } from './data.ts'

/** A session ID: the zxid that opened the session, as a string. */
export type SessionId = string

/** When a znode is deleted automatically. */
export type Lifetime =
  | { readonly type: 'persistent' }
  /** With the session that made it. */
  | { readonly type: 'ephemeral'; readonly session: SessionId }
  /** Some time after its last child has disappeared. */
  | { readonly type: 'container' }
  /** After this long without a change and without children. */
  | { readonly type: 'ttl'; readonly ms: Milliseconds }

/** The limits of a subtree. With `null` the usage is only counted. */
export interface QuotaLimits {
  readonly nodesMax: number | null
  readonly bytesMax: number | null
}

/** A number of nodes, and the bytes of their data. A string counts as UTF-8. */
export interface Usage {
  readonly nodes: number
  readonly bytes: number
}

/** A subtree's limits and current usage. */
export interface Quota extends QuotaLimits, Usage {}

/** An immutable znode record. */
export interface Znode extends Content {
  readonly lifetime: Lifetime
  /** The transaction that created the node. */
  readonly czxid: Zxid
  /** The last transaction that wrote the data. */
  readonly mzxid: Zxid
  /** The last transaction that created or deleted a child. */
  readonly pzxid: Zxid
  readonly ctime: Milliseconds
  readonly mtime: Milliseconds
  /** How often the data was written after the creation. */
  readonly version: number
  /** How many children were created so far. The number of the next sequential child follows from it. */
  readonly created: number
  /** How many children there are. */
  readonly children: number
  /** `null` for the open ACL. */
  readonly acl: Acl | null
  readonly aversion: number
  readonly quota: Quota | null
}

/** The initial fields of a znode. The others are derived from them. */
type InitialFields = Pick<Znode, 'data' | 'lifetime' | 'czxid' | 'ctime' | 'acl'>

/** Most nodes share this one record. */
export const persistent: Lifetime = { type: 'persistent' }

/** A node just after its creation. */
export function newNode({ data, lifetime, czxid, ctime, acl }: InitialFields): Znode {
  return {
    data,
    lifetime,
    czxid,
    mzxid: czxid,
    pzxid: czxid,
    ctime,
    mtime: ctime,
    version: 0,
    created: 0,
    children: 0,
    acl,
    aversion: 0,
    quota: null,
  }
}

/** A znode's metadata, with ZooKeeper's field names. */
export interface Stat {
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly pzxid: Zxid
  /** By the wall clock of the leader. */
  readonly ctime: Milliseconds
  readonly mtime: Milliseconds
  readonly version: number
  /** How many children were created and deleted. */
  readonly cversion: number
  /** How often the ACL was set after the creation. */
  readonly aversion: number
  /** The session that owns an ephemeral znode; `null` for all others. */
  readonly ephemeralOwner: SessionId | null
  /** In bytes. A string counts as UTF-8. */
  readonly dataLength: number
  readonly numChildren: number
}
export function statOf(node: Znode): Stat {
  const { czxid, mzxid, pzxid, ctime, mtime, version, created, children, lifetime } = node
  return {
    czxid,
    mzxid,
    pzxid,
    ctime,
    mtime,
    version,
    cversion: 2 * created - children,
    aversion: node.aversion,
    ephemeralOwner: lifetime.type === 'ephemeral' ? lifetime.session : null,
    dataLength: lengthOf(node),
    numChildren: children,
  }
}

/** The approximate size of a znode in a snapshot. */
export function sizeOfNode(path: string, { data, acl }: Znode): number {
  return 100 + textBytes(path) + textBytes(data) + 200 * (acl?.length ?? 0)
}
