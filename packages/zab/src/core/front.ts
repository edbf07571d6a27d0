import type { Context, Message, NodeId } from '@lockstep/process'
import type { Admission } from './admission.ts'
import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { Delivered, Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { Settlement } from './settled.ts'
import type { Zab } from './zab.ts'

/** The side of a server that its clients see. */
export interface Front {
  /** How many requests wait for an answer. */
  readonly open: number
  /** Takes a message that is not from a server. Returns false if it has a wrong form. */
  receive?(from: NodeId, message: Message): boolean
  /** Transactions were applied, all of them before this call. */
  answer(delivered: readonly Delivered[]): void
  /** The leader answered a request without a transaction. */
  settle(one: Settlement): void
  /** The server lost its leader. Nobody knows what becomes of the open requests. */
  leave(): void
  /** The turn ends. */
  flush?(): void
  /** A timer fired. Timers of the protocol come here too. */
  timeout?(timer: string): void
}

/** What a front works with. */
export interface Backstage {
  readonly context: Omit<NodeContext, 'send'> & Pick<Context, 'send'>
  readonly config: ZabConfig
  readonly rules: Rules
  readonly zab: Zab
  readonly replica: Replica
  /** All fronts of a server share it, because the leader has one limit for the server. */
  readonly admission: Admission
}
