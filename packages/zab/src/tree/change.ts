import type { Milliseconds } from '@lockstep/process'
import type { Identity } from './acl.ts'
import type { TreeQuery, TreeRefusal } from './operation.ts'
import { type Birth, newNode, type SessionId, type Znode } from './znode.ts'

/** An open session. */
export interface Session {
  readonly timeoutMs: Milliseconds
  /** Whoever knows this text may continue the session. */
  readonly secret: string
  /** The transaction of the last connection, as text. Earlier connections are over. */
  readonly connection: string
  /** The client of this connection. */
  readonly who: Identity
}

/** New content for some fields of a node, or the `Birth` of a new one; `null` deletes the node. */
export interface NodeChange {
  readonly path: string
  readonly node: Partial<Znode> | null
}

/** What one write does to the tree. */
export interface WriteChange {
  /** The node that the client asked for. */
  readonly path: string
  readonly nodes: readonly NodeChange[]
}

/**
 * What the leader makes of an operation. Changes hold new contents, and never a difference to the old
 * ones. So a server may apply a change again, or to a state that already has later ones, and the end
 * result is the same. ZooKeeper calls such transactions idempotent.
 */
export type TreeChange =
  | { readonly type: 'write'; readonly writes: readonly WriteChange[] }
  /** `null` ends the session, and `nodes` deletes its ephemeral nodes. */
  | {
      readonly type: 'session'
      readonly id: SessionId
      readonly session: Session | null
      readonly nodes: readonly NodeChange[]
    }
  | { readonly type: 'read'; readonly query: TreeQuery; readonly who: Identity }
  | { readonly type: 'refused'; readonly code: TreeRefusal; readonly write: number }
  /** The leader deletes a node that nobody needs. */
  | { readonly type: 'reap'; readonly nodes: readonly NodeChange[] }

/** The record of a node after a change; `undefined` if there is no node. */
export function changed(before: Znode | undefined, change: NodeChange['node']): Znode | undefined {
  if (change === null) return undefined
  if (isBirth(change)) return newNode(change)
  // A change of some fields may meet a state in which a later change has deleted the node.
  if (before === undefined) return undefined
  // A spread of both records would take several times as long.
  return {
    data: change.data ?? before.data,
    lifetime: before.lifetime,
    czxid: before.czxid,
    mzxid: change.mzxid ?? before.mzxid,
    pzxid: change.pzxid ?? before.pzxid,
    ctime: before.ctime,
    mtime: change.mtime ?? before.mtime,
    version: change.version ?? before.version,
    created: change.created ?? before.created,
    children: change.children ?? before.children,
    acl: change.acl === undefined ? before.acl : change.acl,
    aversion: change.aversion ?? before.aversion,
    quota: change.quota === undefined ? before.quota : change.quota,
  }
}

function isBirth(node: Partial<Znode>): node is Birth {
  return node.czxid !== undefined
}
