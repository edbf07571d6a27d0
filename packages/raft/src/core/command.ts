import type { Milliseconds } from '@lockstep/process'
import type { Configuration } from './configuration.ts'
import type { ReplicaLimits } from './limits.ts'
import type { LogIndex, Term } from './term.ts'

/** The session ID and sequence number of an operation. A retry reuses both. */
export interface Session {
  /** The session ID: the index of the entry that opened it. */
  readonly client: LogIndex
  /** The sequence number, from 1. */
  readonly seq: number
  /** The client has the responses to all operations up to this one, and will not retry them. */
  readonly received: number
}

/**
 * The command in an entry of the log. Only `operate` is for the state machine, and the core does
 * not read its `op`.
 */
export type Command<Operation = unknown> =
  /** Changes nothing. A new leader appends it to commit the entries of earlier terms (§8). */
  | { readonly type: 'noop' }
  /**
   * The members of the cluster from this entry on (thesis §4.1). The first entry of a cluster names
   * its first members, and its first limits.
   */
  | {
      readonly type: 'configure'
      readonly configuration: Configuration
      readonly limits?: ReplicaLimits
      /** Set in the entry that recovers a cluster from one disk: the wall time then, or 0 if unknown. */
      readonly recoveredAt?: Milliseconds
    }
  /** The limits under which the later entries are applied. */
  | { readonly type: 'limits'; readonly limits: ReplicaLimits }
  /** Advances log time, so that deadlines expire. */
  | { readonly type: 'tick' }
  /** Opens a session whose ID is this entry's index. */
  | { readonly type: 'open' }
  | { readonly type: 'operate'; readonly session: Session; readonly op: Operation }

/** An entry of the replicated log; the same object in memory, on the wire and on disk. */
export interface Entry<Operation = unknown> {
  readonly type: 'entry'
  readonly index: LogIndex
  readonly term: Term
  /** The log's time when it was proposed; never below that of the entry before. */
  readonly time: Milliseconds
  readonly command: Command<Operation>
}
