import type { NodeId } from '@lockstep/process'
import type { Log } from './log.ts'
import type { LogIndex, Term } from './term.ts'

/**
 * The role of a node in its term (figure 4). A pre-candidate asks whether it could win the next
 * term.
 */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

/** A node's state, read-only for the algorithm's components. They return results, and `Raft` acts on them. */
export interface NodeState {
  readonly log: Log
  readonly term: Term
  /** The candidate for which this node voted in its term. */
  readonly votedFor: NodeId | undefined
  readonly role: Role
  /** The leader of this node's term, if the node knows it. */
  readonly leader: NodeId | undefined
  /** Everything up to here is committed, as far as this node knows. `0 <= applied <= commit <= last`. */
  readonly commit: LogIndex
  readonly applied: LogIndex
}
