import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Summary } from '@lockstep/sim'

/**
 * The node state visible to conditions. All fields exist from the start of the run. `epoch` is also available
 * under the lab's name for it, such as `term` or `worker`.
 */
export interface NodeVariables {
  readonly id: NodeId
  readonly state: 'up' | 'down' | 'paused'
  /** The role in a word, or `down` for a node that does not run. */
  readonly role: string
  /** A node that is down keeps its last epoch. */
  readonly epoch: number
  /** The number of votes that a candidate has. */
  readonly votes: number
  readonly log: {
    readonly end: number
    readonly synced: number
    readonly commit: number
    readonly applied: number
  }
}

/**
 * The state after an event, against which conditions and watches are evaluated. The page and
 * `lockstep run --until` share it, so both stop at the same step.
 */
export interface Variables {
  readonly at: Milliseconds
  readonly step: number
  readonly nodes: Readonly<Record<NodeId, NodeVariables>>
}

const emptyLog = { end: 0, synced: 0, commit: 0, applied: 0 }

/** The variables of a node. Without a summary it has not started yet. */
export function nodeVariables(
  id: NodeId,
  state: NodeVariables['state'],
  summary: Summary | undefined,
  epochName: string,
): NodeVariables {
  const { role = 'not started', epoch = 0, votes, log = emptyLog } = summary ?? {}
  return {
    id,
    state,
    role: state === 'down' ? 'down' : role,
    epoch,
    [epochName]: epoch,
    votes: votes?.granted.length ?? 0,
    log,
  }
}
