import type { NodeId } from '@lockstep/process'
import type { Zxid } from './zxid.ts'

/** The request behind a transaction. The server that received it responds to the client. */
export interface Origin {
  readonly server: NodeId
  /** Unique among all requests that this server ever received. */
  readonly request: number
}

/** A transaction: a state change with its zxid. */
export interface Txn {
  /** A transaction is a record of the log too, so one encoding serves the followers and the disk. */
  readonly type: 'txn'
  readonly zxid: Zxid
  /** The operation itself, or what the leader made of it. */
  readonly op: unknown
  /** `null` for a transaction of the leader itself. It changes nothing, and no machine sees it. */
  readonly origin: Origin | null
}
