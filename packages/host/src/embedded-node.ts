import type { Milliseconds, NodeId, Signal } from '@lockstep/process'
import { refusalsBy } from '@lockstep/process/replication'
import type { Embedding } from './embedding.ts'

/** How often `ready` looks at the node. */
const lookEveryMs: Milliseconds = 10

/** Why the wait for a node ended. */
export type NotReadyCode = 'timeout' | 'aborted' | 'closed' | 'refused'

/** The limits of the wait for a node. */
export interface ReadyOptions {
  readonly signal?: Signal | undefined
  /** Default: 60,000. */
  readonly timeoutMs?: Milliseconds | undefined
}

/** A node of a cluster in this process, with a client of that cluster. */
export abstract class EmbeddedNode {
  readonly id: NodeId
  /** The address on which the node listens. */
  readonly address: string
  /**
   * Resolves when the node is down: with `undefined` after `stop`, otherwise with the error that
   * ended it, such as a full disk. Its client is closed then.
   */
  readonly ended: Promise<Error | undefined>
  readonly #embedding: Embedding

  constructor(embedding: Embedding) {
    const { host, port } = embedding
    this.id = host.id
    this.address = host.url
    this.ended = host.ended.then(async (failure) => {
      await port.close()
      return failure
    })
    this.#embedding = embedding
  }

  /**
   * Resolves once the cluster works and this node takes part.
   *
   * @throws the protocol's error, with code `timeout`, `aborted` or `closed`; with `refused` as soon as
   * half of the peers refuse this node.
   */
  async ready({ signal, timeoutMs = 60_000 }: ReadyOptions = {}): Promise<void> {
    const { port, peers } = this.#embedding
    const deadline = port.elapsed() + timeoutMs
    const notReady = (code: NotReadyCode, ...reasons: readonly string[]): Error =>
      this.errorOf(code, `${this.id} is not ready: ${reasons.join('; ')}`)
    while (this.hasEnded || !this.isReady) {
      const refusals = refusalsBy(peers, port)
      if (this.hasEnded) throw notReady('closed', 'it has ended')
      if (signal?.aborted === true) throw notReady('aborted', 'the wait was aborted')
      if (2 * refusals.length >= peers.length) throw notReady('refused', ...refusals)
      if (port.elapsed() >= deadline) throw notReady('timeout', late, ...refusals)
      await port.sleep(lookEveryMs)
    }
  }

  /** Shuts the node down gracefully, and closes its client. */
  async stop(): Promise<void> {
    await this.#embedding.host.stop()
    await this.ended
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  protected get hasEnded(): boolean {
    return this.#embedding.port.isClosed === true
  }

  protected abstract get isReady(): boolean

  protected abstract errorOf(code: NotReadyCode, message: string): Error
}

const late =
  'it did not join its cluster in time: see that the other nodes run, and that this node is a member'
