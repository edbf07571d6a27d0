import type { LiveClient, RunningNode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import { refusalsBy } from '../core/client/obstacles.ts'
import { type CallOptions, RaftError, type RaftNode, type RaftView } from '../index.ts'

/** How often `ready` looks at the node. */
const lookEveryMs: Milliseconds = 10

/** A node of a cluster in this process. */
export class RunningRaft {
  readonly id: NodeId
  /** The address on which the node listens. */
  readonly address: string
  /**
   * Resolves when the node is down: with `undefined` after `stop`, otherwise with the error that
   * ended it, such as a full disk. Its client is closed then.
   */
  readonly ended: Promise<Error | undefined>
  readonly #host: RunningNode
  readonly #node: RaftNode
  readonly #port: LiveClient
  readonly #peers: readonly NodeId[]

  constructor(host: RunningNode, node: RaftNode, port: LiveClient, peers: readonly NodeId[]) {
    this.id = host.id
    this.address = host.url
    this.ended = host.ended.then(async (failure) => {
      await port.close()
      return failure
    })
    this.#host = host
    this.#node = node
    this.#port = port
    this.#peers = peers
  }

  /** The leader, as far as this node knows. */
  get leader(): NodeId | undefined {
    return this.#port.isClosed === true ? undefined : this.#node.raft.leader
  }

  /**
   * Whether this node believes that it leads. A node that was paused or cut off can be wrong. Work
   * that only one process may do needs a lock with a fencing token.
   */
  get isLeader(): boolean {
    return this.leader === this.id
  }

  /**
   * Resolves once this node has applied an entry of its leader's term, so the cluster works and this
   * node takes part. `timeoutMs` is 60,000 if not given.
   *
   * @throws `RaftError` with code `timeout`, `aborted` or `closed`; with `refused` as soon as half of
   * the peers refuse this node.
   */
  async ready({ signal, timeoutMs = 60_000 }: CallOptions = {}): Promise<void> {
    const { raft } = this.#node
    const deadline = this.#port.elapsed() + timeoutMs
    while (this.leader === undefined || raft.log.termAt(raft.applied) !== raft.term) {
      const refusals = refusalsBy(this.#peers, this.#port)
      if (this.#port.isClosed === true) throw this.#notReady('closed', ['it has ended'])
      if (signal?.aborted === true) throw this.#notReady('aborted', ['the wait was aborted'])
      if (2 * refusals.length >= this.#peers.length) throw this.#notReady('refused', refusals)
      if (this.#port.elapsed() >= deadline) throw this.#notReady('timeout', [noLeader, ...refusals])
      await this.#port.sleep(lookEveryMs)
    }
  }

  /** The state of the node, for people. */
  view(): RaftView {
    return this.#node.view()
  }

  /** Ends the node and its client. A leader first transfers its leadership. */
  async stop(): Promise<void> {
    await this.#host.stop()
    await this.ended
  }

  #notReady(code: string, reasons: readonly string[]): RaftError {
    const text = `${this.id} is not ready: ${reasons.join('; ')}`
    return new RaftError({ type: 'failed', code, text })
  }
}

const noLeader =
  'it heard no leader in time: see that the other nodes run, and that this node is a member'
