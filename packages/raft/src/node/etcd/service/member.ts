import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { GatewayNode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import { TryRaftClient } from '../../../core/client/try-client.ts'
import { membersOf } from '../../../core/configuration.ts'
import { storeFormat } from '../../../store/format.ts'
import type { Revision } from '../../../store/key-value.ts'
import type { MemberUrls } from '../../../store/members.ts'
import type { StoreNode } from '../../../store/node.ts'
import type { AnswerTo, ReadOp, StoreOp, StoreValue } from '../../../store/operation.ts'
import { etcdError } from '../wire/status.ts'
import { answerIn, valueOf } from './outcomes.ts'
import { OwnPort } from './own-port.ts'
import { ReadBarrier } from './read-barrier.ts'
import { Reads } from './reads.ts'

/** The most writes of all clients that wait for their commit. */
const writesMax = 10_000
const publishAgainMs: Milliseconds = 2_000

/**
 * A node as a member of etcd. It reads from its own store, and sends writes to the leader in one
 * session, so that its retries after a failover are applied once.
 */
export class Member {
  readonly node: StoreNode
  readonly barrier: ReadBarrier
  readonly reads: Reads
  readonly id: number
  /** How long a request may take. etcd allows as much. */
  readonly timeoutMs: Milliseconds
  readonly #cluster: string
  readonly #warn: GatewayNode['warn']
  readonly #port: OwnPort
  readonly #client: TryRaftClient<StoreOp, StoreValue, ReadOp>
  #urls: MemberUrls | undefined
  #publishAt: Milliseconds = 0
  #writes = 0

  constructor(beside: Omit<GatewayNode, 'listen'>, node: StoreNode) {
    const { electionTimeoutMinMs, entryBytesMax, sessionWindow } = node.config
    this.node = node
    this.reads = new Reads(node.store)
    this.#cluster = beside.cluster
    this.#warn = beside.warn
    this.id = this.idOf(node.id)
    this.timeoutMs = 5_000 + 2 * electionTimeoutMinMs
    this.barrier = new ReadBarrier(beside.host, node, this.timeoutMs)
    this.#port = new OwnPort(beside)
    const options = {
      nodes: [...new Set([node.id, ...node.config.nodes, ...Object.keys(beside.host.peers())])],
      timeoutMs: this.timeoutMs,
      attemptTimeoutMs: Math.max(500, electionTimeoutMinMs),
      pipelineMax: sessionWindow,
      entryBytesMax,
    }
    this.#client = new TryRaftClient(this.#port.port, options, storeFormat)
  }

  get hasLeader(): boolean {
    return this.node.raft.leader !== undefined
  }

  /** Whether this member has no log. Its empty store is no earlier state of a cluster that may exist. */
  get isEmpty(): boolean {
    return this.node.raft.log.last === 0
  }

  /** Whether every node can apply `publish` and `alarm`. Limits enter the log only once all are upgraded. */
  get isUpgraded(): boolean {
    return this.node.node.replica.limits !== undefined
  }

  /** The id of a member follows from the names, so that all nodes agree on it. JavaScript can hold it. */
  idOf(node: NodeId): number {
    const digest = createHash('sha256')
      .update(JSON.stringify([this.#cluster, node]))
      .digest()
    return 2 ** 48 + digest.readUIntBE(0, 6)
  }

  /** The header of a response. */
  header(revision: Revision = this.node.store.revision): object {
    const { log, term } = this.node.raft
    return {
      cluster_id: log.configuration.founding ?? 1,
      member_id: this.id,
      revision,
      raft_term: term,
    }
  }

  /** The members, as far as this node knows them. */
  get members(): readonly object[] {
    const { configuration } = this.node.raft.log
    const known = [this.#urls, ...this.node.store.members]
    return membersOf(configuration).map((name) => {
      const urls = known.find((one) => one?.id === name)
      return {
        ID: this.idOf(name),
        name,
        peerURLs: urls?.peerUrls,
        clientURLs: urls?.clientUrls,
        isLearner: configuration.learners.includes(name),
      }
    })
  }

  /** Lets the leader carry out an operation. */
  async propose<Op extends StoreOp>(
    op: Op,
    timeoutMs: Milliseconds,
  ): Promise<AnswerTo[Op['type']]> {
    if (this.#writes >= writesMax && op.type !== 'keep-alive') throw etcdError('overloaded')
    this.#writes++
    const outcome = await this.#client.propose(op, { timeoutMs })
    this.#writes--
    return valueOf(answerIn(op, outcome))
  }

  /** Says where this member is reached. The others hear of it once there is a leader. */
  advertise(urls: MemberUrls): void {
    this.#urls = urls
  }

  /** Follows the peers, and publishes the URLs until the store has them. Called regularly. */
  tick(): void {
    this.#port.follow()
    const member = this.#urls
    if (member === undefined || !this.hasLeader || !this.isUpgraded) return
    if (performance.now() < this.#publishAt) return
    if (this.node.store.members.some((one) => isDeepStrictEqual(one, member))) return
    void this.#publish(member)
  }

  close(): Promise<void> {
    this.barrier.close()
    return this.#port.port.close()
  }

  async #publish(member: MemberUrls): Promise<void> {
    this.#publishAt = Number.POSITIVE_INFINITY
    const outcome = await this.#client.propose({ type: 'publish', member })
    this.#publishAt = performance.now() + publishAgainMs
    if (outcome.type === 'ok' || outcome.code === 'closed') return
    this.#warn('could not publish its client URLs', { why: outcome.text })
  }
}
