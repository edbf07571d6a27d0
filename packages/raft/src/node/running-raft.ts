import { EmbeddedNode, type Embedding, type NotReadyCode } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import { RaftError, type RaftNode, type RaftView } from '../index.ts'

/**
 * A node of a cluster in this process. It is ready once it has applied an entry of its leader's term.
 * A leader that is stopped first transfers its leadership.
 */
export class RunningRaft extends EmbeddedNode {
  readonly #node: RaftNode

  constructor(embedding: Embedding<RaftNode>) {
    super(embedding)
    this.#node = embedding.process
  }

  /** The leader, as far as this node knows. */
  get leader(): NodeId | undefined {
    return this.hasEnded ? undefined : this.#node.raft.leader
  }

  /**
   * Whether this node believes that it leads. A node that was paused or cut off can be wrong. Work
   * that only one process may do needs a lock with a fencing token.
   */
  get isLeader(): boolean {
    return this.leader === this.id
  }

  /** The state of the node, for people. */
  view(): RaftView {
    return this.#node.view()
  }

  protected get isReady(): boolean {
    const { leader, log, applied, term } = this.#node.raft
    return leader !== undefined && log.termAt(applied) === term
  }

  protected errorOf(code: NotReadyCode, text: string): RaftError {
    return new RaftError({ type: 'failed', code, text })
  }
}
