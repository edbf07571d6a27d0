import { EmbeddedNode, type Embedding, type NotReadyCode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import { type TreeClient, ZabError, type ZabNode, type ZabView } from '../index.ts'

/** How long `stop` waits for the end of the session. Without a majority, the session expires later. */
const closeWithinMs: Milliseconds = 1000

/**
 * A server of an ensemble in this process. It is ready once it has its leader's history and serves
 * clients. When it is stopped, it first finishes the requests in flight.
 */
export class RunningZab extends EmbeddedNode {
  readonly #node: ZabNode

  constructor(embedding: Embedding<ZabNode>) {
    super(embedding)
    this.#node = embedding.process
  }

  /** The established leader, as far as this server knows. */
  get leader(): NodeId | undefined {
    return this.hasEnded || !this.isReady ? undefined : (this.#node.zab.following ?? this.id)
  }

  /**
   * Whether this server believes that it leads. A server that was paused or cut off can be wrong. Work
   * that only one process may do needs `lead` with its fencing token.
   */
  get isLeader(): boolean {
    return this.leader === this.id
  }

  /** The state of the server, for people. */
  view(): ZabView {
    return this.#node.view()
  }

  protected get isReady(): boolean {
    return this.#node.zab.isServing
  }

  protected errorOf(code: NotReadyCode, message: string): ZabError {
    return new ZabError(code, message)
  }
}

/** A server of the tree. It ends the session of its client first, so that the ephemeral znodes go at once. */
export class RunningTree extends RunningZab {
  readonly tree: TreeClient

  constructor(embedding: Embedding<ZabNode>, tree: TreeClient) {
    super(embedding)
    this.tree = tree
  }

  override async stop(): Promise<void> {
    const closed = this.tree.close()
    await endsWithin(closed, { timeoutMs: closeWithinMs })
    await super.stop()
    await closed
  }
}
