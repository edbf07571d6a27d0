import type { Zxid } from '../core/zxid.ts'
import type { Acl } from './acl.ts'
import type { Znode } from './znode.ts'

/** What happened to a node. ZooKeeper's names are NodeCreated and so on. */
export interface TreeEvent {
  readonly type:
    | 'created'
    | 'deleted'
    | 'data-changed'
    | 'children-changed'
    /** The client was away for too long, and nobody knows what happened. It should read again. */
    | 'missed'
  readonly path: string
  /** The transaction that did it. */
  readonly zxid: Zxid
}

/** An event with the ACL of its node. Only clients that may read the node hear of it. */
export interface GuardedEvent {
  readonly event: TreeEvent
  readonly acl: Acl | null
}

/** What a watcher of a node hears when one record takes the place of another. */
export function changeOf(
  before: Znode | undefined,
  after: Znode | undefined,
): TreeEvent['type'] | undefined {
  if (before === undefined) return after === undefined ? undefined : 'created'
  if (after === undefined) return 'deleted'
  if (after.version !== before.version) return 'data-changed'
  const hasSame = after.created === before.created && after.children === before.children
  return hasSame ? undefined : 'children-changed'
}
