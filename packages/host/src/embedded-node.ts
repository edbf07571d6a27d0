import type { Milliseconds, Signal } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { refusalsBy } from '@lockstep/process/replication'
import type { Embedding } from './embedding.ts'

/** How often `ready` polls the node. */
const pollIntervalMs: Milliseconds = 10

/** Why waiting for readiness failed. */
type NotReadyCode = 'timeout' | 'aborted' | 'closed' | 'refused'

/** The protocol-specific readiness check. */
interface Readiness {
  isReady(): boolean
  /** Why the node is not ready, with the remedy; `undefined` if the protocol knows no special reason. */
  obstacle?(): string | undefined
  errorOf(code: NotReadyCode, message: string): Error
}

/** Cancellation and timeout for `ready`. */
export interface ReadyOptions {
  readonly signal?: Signal | undefined
  /** Default: 60,000. */
  readonly timeoutMs?: Milliseconds | undefined
}

/**
 * The lifecycle of a node in this process, and of its client's port.
 *
 * @internal
 */
export class EmbeddedNode {
  /** Resolves when the node is down and the port is closed. */
  readonly ended: Promise<Error | undefined>
  readonly #embedding: Embedding
  readonly #readiness: Readiness

  constructor(embedding: Embedding, readiness: Readiness) {
    const { host, port } = embedding
    this.ended = host.ended.then(async (failure) => {
      await port.close()
      return failure
    })
    this.#embedding = embedding
    this.#readiness = readiness
  }

  /** Resolves once the node has joined its cluster. Rejects if half of the peers refuse it. */
  async ready(options: ReadyOptions = {}): Promise<void> {
    warnOfMisspelling(options, ['signal', 'timeoutMs'])
    const { signal, timeoutMs = 60_000 } = options
    const { host, port, peers } = this.#embedding
    const deadline = port.elapsed() + timeoutMs
    const notReady = (code: NotReadyCode, ...reasons: readonly string[]): Error =>
      this.#readiness.errorOf(code, `${host.id} is not ready: ${reasons.join('; ')}`)
    while (this.hasEnded || !this.#readiness.isReady()) {
      const refusals = refusalsBy(peers, port)
      if (this.hasEnded) {
        const failure = await this.ended
        throw notReady('closed', failure === undefined ? 'it has ended' : failure.message)
      }
      if (signal?.aborted === true) throw notReady('aborted', 'the wait was aborted')
      if (2 * refusals.length >= peers.length) throw notReady('refused', ...refusals)
      if (port.elapsed() >= deadline) {
        throw notReady('timeout', this.#readiness.obstacle?.() ?? timeoutMessage, ...refusals)
      }
      await port.sleep(pollIntervalMs)
    }
  }

  /** Shuts the node down gracefully, and closes its client. */
  async stop(): Promise<void> {
    await this.#embedding.host.stop()
    await this.ended
  }

  get hasEnded(): boolean {
    return this.#embedding.port.isClosed === true
  }
}

const timeoutMessage =
  'it did not join its cluster in time: see that the other nodes run, and that this node is a member'
