import { EmbeddedNode, type Embedding, type ReadyOptions } from '@lockstep/host'
import { emptyDisk } from '@lockstep/host/internal'
import type { NodeId } from '@lockstep/process'
import { RaftError, type RaftNode, type RaftView } from '../index.ts'

/**
 * A node of a cluster in this process. It is ready once it has caught up with its leader.
 */
export class RunningRaft {
  readonly id: NodeId
  /** The address on which the node listens. */
  readonly address: string
  /**
   * Resolves when the node is down: with `undefined` after `stop`, otherwise with the error that stopped it,
   * such as a full disk. Its client is closed then.
   */
  readonly ended: Promise<Error | undefined>
  readonly #node: RaftNode
  readonly #embedded: EmbeddedNode

  constructor(embedding: Embedding<RaftNode>) {
    const { host, process: node } = embedding
    this.id = host.id
    this.address = host.url
    this.#node = node
    this.#embedded = new EmbeddedNode(embedding, {
      isReady: () => node.raft.readiness.isReady,
      obstacle: () => whyNotReady(node),
      errorOf: (code, text) => new RaftError({ type: 'failed', code, text }),
    })
    this.ended = this.#embedded.ended
  }

  /** The leader, as far as this node knows. */
  get leader(): NodeId | undefined {
    return this.#embedded.hasEnded ? undefined : this.#node.raft.leader
  }

  /**
   * Whether this node believes that it leads. A node that was paused or cut off can be wrong. Work
   * that only one process may do needs a lock with a fencing token.
   */
  get isLeader(): boolean {
    return this.leader === this.id
  }

  /** The state of the node, for display. */
  view(): RaftView {
    return this.#node.view()
  }

  /**
   * Resolves once the cluster works and this node has joined it.
   *
   * @throws `RaftError` with code `timeout`, `aborted` or `closed`; with `refused` as soon as half of the
   * peers refuse this node.
   */
  ready(options?: ReadyOptions): Promise<void> {
    return this.#embedded.ready(options)
  }

  /** Stops the node and its client. A leader first transfers its leadership. */
  stop(): Promise<void> {
    return this.#embedded.stop()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }
}

const recover =
  "if a majority of the voters has lost its disks, stop all nodes and run 'lockstep kv recover' on the one with the newest log"

function whyNotReady({ raft }: RaftNode): string | undefined {
  if (raft.log.last === 0) return `${emptyDisk}; ${recover}`
  if (raft.leader !== undefined) return `it is still catching up with ${raft.leader}`
  return `it knows no leader: see that the other nodes run, and that this node is a member; ${recover}`
}
