import { EmbeddedNode, type Embedding, type ReadyOptions } from '@lockstep/host'
import { emptyDisk } from '@lockstep/host/internal'
import type { Milliseconds, NodeId } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import { type TreeClient, ZabError, type ZabNode, type ZabView } from '../index.ts'

/** How long `stop` waits for the end of the session. Without a majority, the session expires later. */
const closeWithinMs: Milliseconds = 1000

/**
 * A server of an ensemble in this process. It is ready once it has its leader's history and serves
 * clients. When it is stopped, it first finishes the requests in flight.
 */
export class RunningZab {
  readonly id: NodeId
  /** The address on which the node listens. */
  readonly address: string
  /**
   * Resolves when the node is down: with `undefined` after `stop`, otherwise with the error that stopped it,
   * such as a full disk. Its client is closed then.
   */
  readonly ended: Promise<Error | undefined>
  readonly #node: ZabNode
  readonly #embedded: EmbeddedNode
  readonly #tree: TreeClient | undefined

  constructor(embedding: Embedding<ZabNode>, tree?: TreeClient) {
    const { host, process: node } = embedding
    this.id = host.id
    this.address = host.url
    this.#node = node
    this.#tree = tree
    this.#embedded = new EmbeddedNode(embedding, {
      isReady: () => node.zab.isServing,
      obstacle: () => whyNotReady(node),
      errorOf: (code, text) => new ZabError(code, text),
    })
    this.ended = this.#embedded.ended
  }

  /** The established leader, as far as this server knows. */
  get leader(): NodeId | undefined {
    const { isServing, following = this.id } = this.#node.zab
    return isServing && !this.#embedded.hasEnded ? following : undefined
  }

  /**
   * Whether this server believes that it leads. A server that was paused or cut off can be wrong. Work
   * that only one process may do needs `lead` with its fencing token.
   */
  get isLeader(): boolean {
    return this.leader === this.id
  }

  /** The state of the server, for display. */
  view(): ZabView {
    return this.#node.view()
  }

  /**
   * Resolves once the cluster works and this node has joined it.
   *
   * @throws `ZabError` with code `timeout`, `aborted` or `closed`; with `refused` as soon as half of the
   * peers refuse this node.
   */
  ready(options?: ReadyOptions): Promise<void> {
    return this.#embedded.ready(options)
  }

  /** Closes the session of `tree`, which deletes its ephemeral znodes immediately, and then stops the server. */
  async stop(): Promise<void> {
    const closed = Promise.resolve(this.#tree?.close())
    await endsWithin(closed, { timeoutMs: closeWithinMs })
    await this.#embedded.stop()
    await closed
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }
}

function whyNotReady({ zab }: ZabNode): string | undefined {
  const { gaveUp: exitReason, storage } = zab
  if (exitReason !== undefined) return `it cannot lead, because ${exitReason}`
  const { founding: clusterId } = storage.memory
  return clusterId === null ? emptyDisk : undefined
}
