import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { GatewayNode } from '@lockstep/host'
import type { Milliseconds, NodeId } from '@lockstep/process'
import { isMember, membersOf } from '../../../core/configuration.ts'
import type { Revision } from '../../../store/key-value.ts'
import type { MemberUrls } from '../../../store/members.ts'
import type { StoreNode } from '../../../store/node.ts'
import type { AnswerTo, StoreOp } from '../../../store/operation.ts'
import { opBytes } from '../../../store/size.ts'
import { etcdError } from '../wire/status.ts'
import { etcdBytesOfText } from '../wire/text.ts'
import type { Caller } from './channel.ts'
import { FairQueue } from './fair-queue.ts'
import { LongRanges } from './long-range.ts'
import { storeOutcomeOf, valueOf } from './outcomes.ts'
import { LeaderPort } from './leader-port.ts'
import { ReadBarrier } from './read-barrier.ts'
import { ReadScheduler } from './read-scheduler.ts'
import { WriteForwarder } from './write-forwarder.ts'

const publishRetryMs: Milliseconds = 2_000

/** A node as an etcd member. It reads from its own store, and sends writes to the leader. */
export class Member {
  readonly host: GatewayNode['host']
  readonly node: StoreNode
  readonly barrier: ReadBarrier
  readonly reads: ReadScheduler
  readonly longRanges: LongRanges
  /** A hash in progress pins a state of the store, so they go one at a time. */
  readonly hashTurns: FairQueue = new FairQueue(1)
  readonly id: number
  /** The request timeout, as in etcd. */
  readonly timeoutMs: Milliseconds
  readonly #cluster: string
  readonly #hasTls: boolean
  readonly #warn: GatewayNode['warn']
  readonly #port: LeaderPort
  readonly #writes: WriteForwarder
  #urls: MemberUrls | undefined
  #publishAt: Milliseconds = 0
  #hadLeader = false
  #hasBeenReady = false

  constructor(gatewayNode: Omit<GatewayNode, 'listen'>, node: StoreNode) {
    const { electionTimeoutMinMs, entryBytesMax, sessionWindow } = node.config
    this.host = gatewayNode.host
    this.node = node
    this.reads = new ReadScheduler(node.store)
    this.longRanges = new LongRanges(node.store, this.reads, (revision) => this.header(revision))
    this.#cluster = gatewayNode.cluster
    this.#hasTls = gatewayNode.tls !== undefined
    this.#warn = gatewayNode.warn
    this.id = this.idOf(node.id)
    this.timeoutMs = 5_000 + 2 * electionTimeoutMinMs
    this.barrier = new ReadBarrier(gatewayNode.host, node, this.timeoutMs)
    this.#port = new LeaderPort(gatewayNode)
    const { replica } = node.node
    const options = {
      nodes: [
        ...new Set([node.id, ...node.config.nodes, ...Object.keys(gatewayNode.host.peers())]),
      ],
      timeoutMs: this.timeoutMs,
      attemptTimeoutMs: Math.max(500, electionTimeoutMinMs),
      pipelineMax: sessionWindow,
      entryBytesMax,
    }
    this.#writes = new WriteForwarder(
      this.#port.port,
      node.store,
      options,
      () => replica.logVersion,
    )
  }

  get hasLeader(): boolean {
    return this.node.raft.leader !== undefined
  }

  /** Whether this member has had no leader since its start. */
  get isStarting(): boolean {
    return !this.#hadLeader
  }

  /** Whether the log of this node does not count it among the members: it was removed, or is still joining. */
  get isNonMember(): boolean {
    const { log } = this.node.raft
    return log.last > 0 && !isMember(log.configuration, this.node.id)
  }

  /**
   * Whether this member has been ready since its start. Until then its store is empty or as old as its snapshot, and
   * lacks writes that it has served before. From then on it serves its own state, also without a leader.
   */
  get hasCaughtUp(): boolean {
    this.#noteReadiness()
    return this.#hasBeenReady
  }

  /** Resolves when a read may use this member's store. Rejects with etcd's error. */
  awaitReadable(isSerializable: boolean): Promise<void> {
    return isSerializable && this.hasCaughtUp ? Promise.resolve() : this.barrier.wait()
  }

  /** Whether every node can apply `publish` and `alarm`. Limits enter the log only once all are upgraded. */
  get isUpgraded(): boolean {
    return this.node.node.replica.limits !== undefined
  }

  /** A member ID is derived from the cluster and node names, so that all nodes agree on it. It is a safe integer. */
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
      const address = configuration.addresses.find(({ id }) => id === name)?.address
      // etcd's clients treat a member without a name as unstarted.
      const isUnstarted = urls === undefined && address !== undefined
      return {
        ID: this.idOf(name),
        name: isUnstarted ? '' : name,
        peerURLs: isUnstarted ? [this.#peerUrlOf(address)] : urls?.peerUrls,
        clientURLs: urls?.clientUrls,
        isLearner: configuration.learners.includes(name),
      }
    })
  }

  /** Proposes an operation through the leader. */
  async propose<Op extends StoreOp>(op: Op, caller: Caller): Promise<AnswerTo[Op['type']]> {
    const { entryBytesMax } = this.node.config
    // The store counts `é` as one byte, and etcd as two.
    if (opBytes(op, etcdLengthMax) > entryBytesMax && opBytes(op, etcdLength) > entryBytesMax)
      throw etcdError('too-large')
    return valueOf(storeOutcomeOf(op, await this.#writes.propose(op, caller)))
  }

  /** Sets this member's URLs. They are published once there is a leader. */
  advertise(clientUrls: readonly string[], address: string): void {
    this.#urls = { id: this.node.id, peerUrls: [this.#peerUrlOf(address)], clientUrls }
  }

  /** Refreshes the peer addresses, and publishes the URLs until the store has them. Called regularly. */
  tick(): void {
    this.#hadLeader ||= this.hasLeader
    this.#noteReadiness()
    this.#port.refresh()
    this.longRanges.tick()
    const member = this.#urls
    if (member === undefined || !this.hasLeader || !this.isUpgraded) return
    if (performance.now() < this.#publishAt || this.host.isStepped === true) return
    if (this.node.store.members.some((one) => isDeepStrictEqual(one, member))) return
    void this.#publish(member)
  }

  close(): Promise<void> {
    this.barrier.close()
    return this.#port.port.close()
  }

  #noteReadiness(): void {
    // Readiness may begin and end between two ticks, and a confirmed read proves it too.
    this.#hasBeenReady ||= this.barrier.hasConfirmed || this.node.raft.readiness.isReady
  }

  /** The address of a node as etcd writes it. */
  #peerUrlOf(address: string): string {
    const isSecure = this.#hasTls || address.startsWith('wss:')
    return `${isSecure ? 'https' : 'http'}://${address.replace(/^wss?:\/\/|\/link$/g, '')}`
  }

  async #publish(member: MemberUrls): Promise<void> {
    this.#publishAt = Number.POSITIVE_INFINITY
    const outcome = await this.#writes.propose(
      { type: 'publish', member },
      { client: this, timeoutMs: this.timeoutMs },
    )
    this.#publishAt = performance.now() + publishRetryMs
    if (outcome.type === 'ok' || outcome.code === 'closed') return
    this.#warn('could not publish its client URLs', { why: outcome.text })
  }
}

function etcdLengthMax(text: string): number {
  return 3 * text.length
}

function etcdLength(text: string): number {
  return etcdBytesOfText(text).length
}
