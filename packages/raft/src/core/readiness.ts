import type { RaftOptions } from './config.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import { type LogIndex, noIndex } from './term.ts'

/** Whether operators may rely on a node, and so take the next one down. Probes, status and metrics all read this. */
export class Readiness {
  readonly #persistent: PersistentState
  readonly #state: NodeState
  readonly #mayBootstrap: boolean
  /** The commit index in the first append since the start: what this node missed while it was down. */
  #missed: LogIndex | undefined

  constructor(persistent: PersistentState, state: NodeState, { bootstrap }: RaftOptions) {
    this.#persistent = persistent
    this.#state = state
    this.#mayBootstrap = bootstrap !== false
  }

  /** The leader of this term sent its commit index. */
  onLeaderCommit(commit: LogIndex): void {
    this.#missed ??= commit
  }

  /** Whether the node belongs to an existing cluster, and its disk does not count yet. */
  get isCatchingUp(): boolean {
    return !this.#persistent.hasCaughtUp && (this.#persistent.joins || !this.#mayBootstrap)
  }

  /** Whether the node has caught up, knows its leader, and has applied what it missed while it was down. */
  get isReady(): boolean {
    const { role, leader, applied, log, term } = this.#state
    const missed = role === 'leader' ? noIndex : this.#missed
    if (leader === undefined || missed === undefined || applied < missed) return false
    return this.#persistent.hasCaughtUp && log.termAt(applied) === term
  }
}
