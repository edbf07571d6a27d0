import type { NodeId } from '@lockstep/process'
import type { Zxid } from './zxid.ts'

/** Which request became a transaction. The server that took the request answers the client. */
export interface Origin {
  readonly server: NodeId
  /** Unique among all requests that this server ever took. */
  readonly request: number
}

/** A transaction: a change with its place in the order of all changes. */
export interface Txn {
  /** A transaction is a record of the log too, so one encoding serves the followers and the disk. */
  readonly type: 'txn'
  readonly zxid: Zxid
  /** The operation itself, or what the leader made of it. */
  readonly op: unknown
  /** `null` for a transaction of the leader itself. It changes nothing, and no machine sees it. */
  readonly origin: Origin | null
}
