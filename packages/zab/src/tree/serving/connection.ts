import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Load } from '../../core/admission.ts'
import type { Identity } from '../acl.ts'
import type { SessionId } from '../znode.ts'
import type { Outbox } from './outbox.ts'
import type { RequestSequencer } from './request-sequencer.ts'

/** One session at this server. */
export interface Connection {
  /** The zxid that created the connection, as a string. */
  readonly id: string
  /** The client's handle for it. Unlike a zxid, it does not recur in another ensemble. */
  readonly name: string
  readonly who: Identity
  readonly client: NodeId
  readonly session: SessionId
  /** The timeout of its session. */
  readonly timeoutMs: Milliseconds
  readonly sequencer: RequestSequencer
  readonly outbox: Outbox
  /** Its requests that wait for the leader. */
  readonly load: Load
  /** The pending long poll. */
  poll: { readonly id: number; readonly dueAt: Milliseconds } | undefined
}
