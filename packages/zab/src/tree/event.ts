import type { Zxid } from '../core/zxid.ts'
import type { Acl } from './acl.ts'
import type { Znode } from './znode.ts'

/** A watch event. ZooKeeper's names are NodeCreated and so on. */
export interface TreeEvent {
  readonly type:
    | 'created'
    | 'deleted'
    | 'data-changed'
    | 'children-changed'
    /** The client was disconnected for too long, and events may be lost. It should read again. */
    | 'missed'
  readonly path: string
  /** The transaction that caused the event. */
  readonly zxid: Zxid
}

/** An event with the ACL of its node. Only clients that may read the node receive it. */
export interface GuardedEvent {
  readonly event: TreeEvent
  readonly acl: Acl | null
}

/** The event type for a change from one znode record to another. */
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
