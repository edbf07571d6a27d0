import { type Milliseconds, unreachable } from '@lockstep/process'
import type { Zxid } from '../core/zxid.ts'
import type { Acl, Identity } from './acl.ts'
import { type Content, withEncoding } from './data.ts'
import type { TreeQuery, TreeRefusal } from './operation.ts'
import {
  type Lifetime,
  newNode,
  persistent,
  type Quota,
  type SessionId,
  type Znode,
} from './znode.ts'

/** An open session. */
export interface Session {
  readonly timeoutMs: Milliseconds
  /** The password that a client needs to resume the session. */
  readonly secret: string
  /** The zxid of the latest connection, as a string. Earlier connections are invalid. */
  readonly connection: string
  /** The client of this connection. */
  readonly who: Identity
}

/**
 * New content for one node. The transaction has the zxid and the time, so no change repeats them.
 *
 * Each write of a client has one change of its own node. `children` and `usage` follow from it.
 */
export type NodeChange = { readonly path: string } & (
  | (Content & {
      readonly type: 'create'
      /** Left out for a persistent node. */
      readonly lifetime?: Lifetime
      /** Omitted for the open ACL. */
      readonly acl?: Acl
    })
  | (Content & { readonly type: 'set'; readonly version: number })
  | { readonly type: 'set-acl'; readonly acl: Acl | null; readonly aversion: number }
  | { readonly type: 'set-quota' | 'usage'; readonly quota: Quota | null }
  | { readonly type: 'children'; readonly created: number; readonly children: number }
  | { readonly type: 'delete' | 'check' }
)

/** The transaction of a change, and the time of its leader. */
export interface Stamp {
  readonly zxid: Zxid
  readonly wall: Milliseconds
}

/** A stamp without a time, for deletions and reserved znodes, which store none. */
export function zxidStamp(zxid: Zxid): Stamp {
  return { zxid, wall: 0 }
}

/** Whether a client requested this change, rather than it being a side effect. */
export function isRequested({ type }: NodeChange): boolean {
  return type !== 'children' && type !== 'usage'
}

/**
 * The state change that the leader computes from an operation. Changes hold new contents, and never a delta.
 * So a server may apply a change again, or to a state that already has later ones, and the end result is the
 * same. ZooKeeper calls such transactions idempotent.
 */
export type TreeChange =
  | { readonly type: 'write'; readonly wall: Milliseconds; readonly nodes: readonly NodeChange[] }
  /** `null` ends the session, and `nodes` deletes its ephemeral nodes. A new session may create reserved ones. */
  | {
      readonly type: 'session'
      readonly id: SessionId
      readonly session: Session | null
      readonly nodes: readonly NodeChange[]
    }
  | { readonly type: 'read'; readonly query: TreeQuery; readonly who: Identity }
  | { readonly type: 'refused'; readonly code: TreeRefusal; readonly write: number }
  /** The leader deletes an empty container or an expired TTL node. */
  | { readonly type: 'reap'; readonly nodes: readonly NodeChange[] }

/** The record of a node after a change; `undefined` if there is no node. */
export function applyChange(
  before: Znode | undefined,
  change: NodeChange,
  { zxid, wall }: Stamp,
): Znode | undefined {
  if (change.type === 'create') {
    const { data, lifetime = persistent, acl = null } = change
    return withEncoding(newNode({ data, lifetime, czxid: zxid, ctime: wall, acl }), change.encoding)
  }
  // A change of some fields may meet a state in which a later change has deleted the node.
  if (before === undefined) return undefined
  switch (change.type) {
    case 'set':
      return copyOf(before, { version: change.version, mzxid: zxid, mtime: wall }, change)
    case 'children':
      return copyOf(before, { created: change.created, children: change.children, pzxid: zxid })
    case 'set-acl':
      return copyOf(before, { acl: change.acl, aversion: change.aversion })
    case 'set-quota':
    case 'usage':
      return copyOf(before, { quota: change.quota })
    case 'delete':
      return undefined
    case 'check':
      return before
    default:
      return unreachable(change)
  }
}

/** Copies a znode with some fields replaced. A spread of both records would take several times as long. */
function copyOf(node: Znode, other: Partial<Znode>, content: Content = node): Znode {
  const copy = {
    data: content.data,
    lifetime: node.lifetime,
    czxid: node.czxid,
    mzxid: other.mzxid ?? node.mzxid,
    pzxid: other.pzxid ?? node.pzxid,
    ctime: node.ctime,
    mtime: other.mtime ?? node.mtime,
    version: other.version ?? node.version,
    created: other.created ?? node.created,
    children: other.children ?? node.children,
    acl: other.acl === undefined ? node.acl : other.acl,
    aversion: other.aversion ?? node.aversion,
    quota: other.quota === undefined ? node.quota : other.quota,
  }
  return withEncoding(copy, content.encoding)
}
