import type { Context, Message, NodeId } from '@lockstep/process'
import type { Admission } from './admission.ts'
import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { Delivered, Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { NonTxnOutcome } from './non-txn-outcomes.ts'
import type { Zab } from './zab.ts'

/** The client-facing side of a server. */
export interface RequestProcessor {
  /** The number of outstanding requests. */
  readonly open: number
  /** Handles a client message. Returns false if it is malformed. */
  receive?(from: NodeId, message: Message): boolean
  /** Responds to the clients of these transactions, all of which are applied. */
  onDelivered(delivered: readonly Delivered[]): void
  /** The leader completed a request without a transaction. */
  onOutcome(one: NonTxnOutcome): void
  /** The server lost its leader, so the outcome of outstanding requests is unknown. */
  onLeaderLost(): void
  /** Called at the end of a turn. */
  flush?(): void
  /** A timer fired. Timers of the protocol come here too. */
  timeout?(timer: string): void
}

/** The server components that a request processor uses. */
export interface ServerContext {
  readonly context: Omit<NodeContext, 'send'> & Pick<Context, 'send'>
  readonly config: ZabConfig
  readonly rules: Rules
  readonly zab: Zab
  readonly replica: Replica
  /** All request processors of a server share it, because the leader has one limit for the server. */
  readonly admission: Admission
}
