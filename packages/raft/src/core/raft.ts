// Over 450 lines: each handler is here with everything that it causes. Components have their own files.
/**
 * Raft: what a node does with each message, timer and sync, in one readable order. The components have files
 * of their own, such as `elections.ts`, `replication.ts` for a leader, and `follower.ts` for its followers.
 * They return what happened, and `Raft` acts on it. No component calls back.
 *
 * The problem: several nodes agree on one growing sequence of commands, although nodes crash and messages are
 * lost, duplicated, delayed and reordered. An agreed command is never lost as long as the disks keep what
 * they synced, and the cluster makes progress while a majority is up and connected.
 *
 * The source: Ongaro and Ousterhout, 'In Search of an Understandable Consensus Algorithm (Extended Version)'
 * (2014). It describes leader election (§5.2, §5.4.1), log replication (§5.3), commitment (§5.4.2), log
 * compaction (§7) and restart. Ongaro's thesis, of the same year, adds the pre-vote (§9.6), the quorum check
 * (§6.2), reads without the log (§6.4), leadership transfer (§3.10) and membership changes (§4). The
 * decisions that keep it safe are in `rules.ts`.
 */
import {
  assert,
  type Milliseconds,
  type NodeId,
  type RecoveredState,
  unreachable,
} from '@lockstep/process'
import { Admission } from './admission.ts'
import type { Command } from './command.ts'
import { type Applied, Commitment } from './replication/commitment.ts'
import type { RaftConfig, RaftOptions } from './config.ts'
import {
  type ChangeRefusal,
  type Configuration,
  configurationOf,
  type MembershipChange,
} from './configuration.ts'
import type { ContactTracker } from './contact.ts'
import { createParts } from './create-parts.ts'
import { earlyTimer, electionTimer, type ElectionResult, Elections } from './election/elections.ts'
import { Follower } from './replication/follower.ts'
import { ForwardedReads, readIndexTimer } from './requests/forwarded-reads.ts'
import type { ClusterIdentity } from './cluster-identity.ts'
import { LeadershipTransfer, transferTimer } from './election/leadership-transfer.ts'
import { Log } from './log.ts'
import { LogTime } from './log-time.ts'
import { Membership } from './membership/membership.ts'
import type * as m from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { NodeState, Role } from './node-state.ts'
import type { PersistentState, WalEntry } from './persistent-state.ts'
import type { Progress } from './replication/progress.ts'
import type { Ballot } from './election/ballot.ts'
import type { Readiness } from './readiness.ts'
import { confirmTimer, type Reader, Reads } from './requests/reads.ts'
import { Refusals } from './refusals.ts'
import type { Replica } from './replica.ts'
import { commitTimer, Replication } from './replication/replication.ts'
import type { Rules } from './rules.ts'
import type { SavedSnapshot, Snapshot } from './snapshot/snapshot.ts'
import { asIndex, asTerm, type LogIndex, noIndex, type Term } from './term.ts'

/** One Raft node: it turns messages, timeouts and syncs into a replicated log. */
export class Raft implements NodeState {
  readonly log: Log
  readonly refusals: Refusals
  readonly admission: Admission
  readonly readiness: Readiness
  readonly #persistent: PersistentState
  readonly #context: NodeContext
  readonly #config: RaftConfig
  readonly #rules: Rules
  readonly #replica: Replica
  readonly #commitment: Commitment
  readonly #contact: ContactTracker
  readonly #identity: ClusterIdentity
  readonly #elections: Elections
  readonly #reads: Reads
  readonly #forwarded: ForwardedReads
  readonly #transfer: LeadershipTransfer
  readonly #time: LogTime = new LogTime()
  readonly #membership: Membership
  readonly #replication: Replication
  readonly #follower: Follower

  #role: Role = 'follower'
  #leader: NodeId | undefined

  constructor(
    context: NodeContext,
    config: RaftConfig & RaftOptions,
    rules: Rules,
    replica: Replica,
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#replica = replica
    this.refusals = new Refusals(context)
    this.log = new Log(configurationOf(config.nodes), replica.format, rules)
    const parts = createParts({ context, config, rules, replica, state: this })
    this.readiness = parts.readiness
    this.#persistent = parts.persistent
    this.#contact = parts.contact
    this.#identity = parts.identity
    this.#replication = new Replication(parts)
    this.#transfer = new LeadershipTransfer(parts, this.#replication)
    this.#commitment = new Commitment(parts, this.#replication)
    this.#membership = new Membership(parts, this.#replication)
    this.admission = new Admission(parts, this.#replication)
    this.#elections = new Elections(parts)
    this.#forwarded = new ForwardedReads(parts)
    this.#reads = new Reads(parts, this.#replication, this.#transfer)
    this.#follower = new Follower(parts, this.#commitment, this.#membership)
  }

  get term(): Term {
    return this.#persistent.term
  }

  get votedFor(): NodeId | undefined {
    return this.#persistent.votedFor
  }

  get role(): Role {
    return this.#role
  }

  get leader(): NodeId | undefined {
    return this.#leader
  }

  get commit(): LogIndex {
    return this.#commitment.commit
  }

  get applied(): LogIndex {
    return this.#commitment.applied
  }

  get ballot(): Ballot | undefined {
    return this.#elections.ballot
  }

  get followers(): readonly Progress[] {
    return this.#replication.followers
  }

  get snapshot(): Snapshot | undefined {
    return this.#commitment.snapshot
  }

  /** The time of the log by this leader's clock. Only a leader has it. */
  get time(): Milliseconds {
    return this.#time.at(this.#context.elapsed())
  }

  /** The node to which this leader transfers leadership; `undefined` while there is no transfer. */
  get transferTarget(): NodeId | undefined {
    return this.#transfer.target
  }

  /** The configuration that this leader defers until its voters have caught up. */
  get planned(): Configuration | undefined {
    return this.#membership.planned
  }

  /** Whether the disk has a log, and every entry that this node may have acknowledged before a lost disk. */
  get hasCaughtUp(): boolean {
    return this.#persistent.hasCaughtUp
  }

  // Called by the runtime

  start(saved: RecoveredState<WalEntry, SavedSnapshot>): void {
    this.#commitment.start(saved)
    this.admission.splitBrainGuard.check()
    this.#elections.drawTimeout()
    this.#elections.resetTimer()
  }

  receive(from: NodeId, message: m.PeerMessage): void {
    const refusal = this.admission.refusalOf(from, message)
    if (refusal !== undefined) return this.refusals.refuse(refusal)
    switch (message.type) {
      case 'RequestPreVote':
        return this.#elections.onRequestPreVote(from, message)
      case 'PreVote':
        return this.#onPreVote(from, message)
      case 'RequestVote':
        return this.#onRequestVote(from, message)
      case 'TimeoutNow':
        return this.#elections.isTransferredBy(from, message) ? this.#campaign(true) : undefined
      case 'AppendEntries':
      case 'InstallSnapshot':
      case 'ConfirmLeader':
        return this.#onLeader(from, message)
      case 'ReadIndexResult':
        return this.#forwarded.onResponse(message)
      case 'Vote':
      case 'AppendResult':
      case 'SnapshotResult':
      case 'LeaderConfirmed':
      case 'ReadIndex':
        // These are for a candidate or leader of their term. After a later term this node is neither.
        if (message.term > this.term) return this.#follow(message.term, undefined)
        return message.term === this.term ? this.#onFollowerMessage(from, message) : undefined
      default:
        return unreachable(message)
    }
  }

  timeout(timer: string): void {
    if (timer === electionTimer) this.#onElectionTimeout()
    else if (timer === earlyTimer && this.#elections.wantsEarlyElection) this.#preCampaign(true)
    else if (timer === 'heartbeat') this.#beat()
    else if (timer === commitTimer) this.#replication.timedOut()
    else if (timer === confirmTimer) this.#reads.timedOut()
    else if (timer === readIndexTimer) this.#forwarded.timedOut()
    else if (timer === transferTimer && this.#transfer.timedOut())
      this.#become('follower', undefined)
  }

  /**
   * The connection to a peer closed. If the peer led, its process may be gone, so this node soon campaigns.
   * That needs a pre-vote: without one, this node would depose a healthy leader.
   */
  closed(peer: NodeId): void {
    if (peer !== this.#leader || !this.#elections.mayCampaignEarly) return
    if (this.forgetLeader()) this.#elections.scheduleEarly(peer)
  }

  synced(position: number): void {
    this.#persistent.synced(position)
    this.admission.splitBrainGuard.check()
    if (this.#role === 'leader') this.#advanceCommit()
    else this.#onElectionResult(this.#elections.synced(position))
    this.#replication.synced()
    this.#appendPlanned()
  }

  /** Sends the proposals and read requests batched since the last call. */
  flush(): void {
    this.#replication.flush()
    this.#reads.flush()
    this.#forwarded.flush()
  }

  /** Replaces the log by a snapshot, to free disk space. */
  defragment(): void {
    this.#commitment.defragment()
  }

  // Called for client requests

  /** Whether this many more bytes fit within the leader's limit on uncommitted entries. */
  hasRoomFor(bytes: number): boolean {
    return this.#replication.hasRoomFor(bytes)
  }

  /** As the leader, appends a command and returns its index; `undefined` if this node accepts no proposals. */
  propose(command: Command, bytes?: number): LogIndex | undefined {
    if (this.#role !== 'leader' || this.#transfer.target !== undefined) return undefined
    return this.#appendOwn(command, bytes)
  }

  /** The entries that this node applied as a leader since the last call, in their order. */
  takeApplied(): readonly Applied[] {
    return this.#commitment.takeApplied()
  }

  /** As the leader, begins to change the membership (thesis §4). Returns the reason if it refuses the change. */
  change(change: MembershipChange): ChangeRefusal | undefined {
    const refusal = this.#membership.plan(change)
    this.#appendPlanned()
    return refusal
  }

  /**
   * As the leader, transfers leadership to a voter (thesis §3.10); by default, to the one with the longest
   * log. Its own ID cancels a transfer. Returns `false` for an unknown voter.
   */
  transfer(to: NodeId | undefined = this.#transfer.bestSuccessor): boolean {
    return this.#role === 'leader' && to !== undefined && this.#transfer.begin(to)
  }

  /**
   * A follower forgets its leader until it hears from it, and votes for any candidate meanwhile. Returns
   * `false` on a leader, and if a lease forbids it.
   */
  forgetLeader(): boolean {
    if (this.#role === 'leader' || !this.#rules.mayForgetLeader(this.#config.reads)) return false
    if (this.#role === 'follower') this.#leader = undefined
    return true
  }

  /**
   * Calls `reader` once this node has applied all entries that are committed now (thesis §6.4). A follower
   * asks its leader. Returns `false` when this node knows of no leader.
   */
  read(reader: Reader): boolean {
    if (this.#role !== 'leader') return this.#forwarded.add(reader)
    this.#reads.add(reader)
    return true
  }

  // Elections (§5.2)

  #onElectionTimeout(): void {
    if (!this.#elections.mayCampaign) return this.#become('follower', undefined)
    if (this.#identity.isDelayed) return this.#elections.resetTimer()
    this.#elections.timedOut()
    if (this.#config.preVote) this.#preCampaign(false)
    else this.#campaign(false)
  }

  #preCampaign(isEarly: boolean): void {
    this.#become('pre-candidate', undefined)
    this.#onElectionResult(this.#elections.requestPreVotes(isEarly))
  }

  #campaign(isTransfer: boolean): void {
    const clusterId = this.log.last === noIndex ? this.#identity.campaignId : undefined
    const votePosition = this.#adopt(asTerm(this.term + 1), this.#context.id, clusterId)
    this.#become('candidate', undefined)
    this.#elections.requestVotes(votePosition, isTransfer)
  }

  #onElectionResult(result: ElectionResult): void {
    if (result === 'lost') this.#become('follower', undefined)
    else if (result === 'won' && this.#role === 'pre-candidate') this.#campaign(false)
    else if (result === 'won') this.#lead()
  }

  #onPreVote(from: NodeId, response: m.PreVote): void {
    if (!response.granted && response.term > this.term) this.#follow(response.term, undefined)
    else this.#onElectionResult(this.#elections.onPreVote(from, response))
  }

  #onRequestVote(from: NodeId, request: m.RequestVote): void {
    const isNewTerm = request.term > this.term
    const granted = request.term >= this.term && this.#elections.votesFor(from, request)
    if (granted === undefined) return
    const votedFor = granted ? from : undefined
    if (isNewTerm || (granted && this.votedFor !== from)) {
      const clusterId = granted ? this.#identity.bootstrapIdOf(request) : undefined
      this.#adopt(request.term, votedFor, clusterId)
    }
    const isOver = isNewTerm || (granted && this.#role === 'pre-candidate')
    if (isOver) this.#become('follower', undefined)
    if (granted) this.#elections.resetTimer()
    this.#context.sendOnceSynced(from, this.#elections.responseTo(request, granted))
  }

  #lead(): void {
    this.#become('leader', this.#context.id)
    this.#context.clearTimer(electionTimer)
    this.#context.setTimer('heartbeat', this.#config.heartbeatMs)
    const votes = [...(this.ballot?.granted.keys() ?? [])]
    this.#context.mark('became leader', { term: this.term, votes })
    this.#contact.lead()
    this.#reads.lead()
    this.#transfer.lead()
    this.#time.lead(this.log.at(this.log.last)?.time ?? this.#replica.time, this.#context.elapsed())
    this.#membership.lead()
    this.#appendOwn(
      this.log.configurationIndex === noIndex ? this.#identity.entry : { type: 'noop' },
    )
  }

  // A follower and its leader (§5.3, §7)

  #onLeader(from: NodeId, sent: m.FromLeader): void {
    if (sent.term >= this.term && !this.#acceptLeader(from, sent.term)) return
    const response = this.#follower.handle(from, sent)
    if (response === undefined) return this.refusals.refuse('contradicts a committed entry')
    // A confirmation relies on nothing that this step wrote (see `reads.ts`).
    if (response.type === 'LeaderConfirmed') this.#context.send(from, response)
    else this.#context.sendOnceSynced(from, response)
  }

  /** The leader of this or a later term sent a message. Returns `false` if this node is that leader. */
  #acceptLeader(from: NodeId, term: Term): boolean {
    if (term === this.term && this.#role === 'leader') {
      this.refusals.refuse('a second leader of the term')
      return false
    }
    this.#follow(term, from)
    // A node without a log may have forgotten its vote of this term. Now it cannot vote against its leader.
    if (this.log.last === noIndex && this.votedFor === undefined) this.#adopt(term, from)
    this.#contact.onLeaderMessage()
    this.#elections.resetTimer()
    return true
  }

  // A leader and its followers (§5.3, §5.4.2)

  /** A message of this node's own term that only a candidate or a leader handles. */
  #onFollowerMessage(from: NodeId, message: m.ToLeader): void {
    if (message.type === 'Vote') {
      if (this.#role !== 'candidate') return
      return this.#onElectionResult(this.#elections.onVote(from, message))
    }
    if (this.#role !== 'leader') return
    if (message.type === 'AppendResult') this.#onAppendResult(from, message)
    else if (message.type === 'SnapshotResult') this.#replication.onSnapshotResult(from, message)
    else if (message.type === 'ReadIndex') this.#reads.onReadIndex(from, message)
    else if (!this.#reads.confirmed(from, message))
      this.refusals.refuse('answers a message that was never sent')
  }

  #onAppendResult(from: NodeId, result: m.AppendResult): void {
    const outcome = this.#replication.onAppendResult(from, result)
    if (outcome === 'stale') return
    if (outcome === 'blank') return void this.#appendOwn({ type: 'tick' })
    if (outcome === 'impossible')
      return this.refusals.refuse('answers a message that was never sent')
    if (outcome === 'advanced') this.#advanceCommit()
    // The committed entry may remove this leader.
    if (this.#role !== 'leader') return
    this.#replication.replicateTo(from)
    this.#transfer.advance(from)
    this.#appendPlanned()
  }

  #beat(): void {
    const silence = this.#contact.silence(this.log.groups)
    // A leader without a majority steps down, so that its clients try other nodes (thesis §6.2).
    if (this.#config.checkQuorum && silence >= this.#elections.timeout) {
      this.#context.mark('heard no majority', { term: this.term })
      return this.#become('follower', undefined)
    }
    if (this.#transfer.isNeeded()) this.transfer()
    this.#context.setTimer('heartbeat', this.#config.heartbeatMs)
    this.#replication.beat()
    this.#reads.retry()
  }

  /** As the leader, commits the entries that a quorum has on disk (thesis §10.2.1). */
  #advanceCommit(): void {
    const index = this.#replication.quorumMatch
    if (index <= this.commit || !this.#rules.mayCommit(this.log.termOf(index), this.term)) return
    this.#commitment.commitUpTo(index)
    this.#replication.replicateAll()
    // After the commit of a configuration, the leader leaves a joint one, or steps down if it was removed.
    const settled = this.#membership.settle()
    if (settled?.type === 'leave') this.#appendOwn({ type: 'configure', configuration: settled.to })
    else if (settled?.type === 'removed') {
      this.#transfer.leave()
      this.#become('follower', undefined)
    }
  }

  #appendPlanned(): void {
    const to = this.#membership.takePlanned()
    if (to !== undefined) this.#appendOwn({ type: 'configure', configuration: to })
  }

  /** As the leader, appends a command of its term, and sends it at the next `flush`. */
  #appendOwn(command: Command, bytes?: number): LogIndex {
    const index = asIndex(this.log.last + 1)
    const entry = { type: 'entry', index, term: this.term, time: this.time, command } as const
    this.#persistent.append(entry, bytes)
    this.#replication.appended()
    if (command.type !== 'configure') return index
    this.#membership.appended(index)
    this.#transfer.reconfigured()
    return index
  }

  // State transitions

  /** Becomes a follower: in a new term, or as a candidate in its own term. */
  #follow(term: Term, leader: NodeId | undefined): void {
    const isNewTerm = term > this.term
    if (isNewTerm) this.#adopt(term, undefined)
    if (isNewTerm || this.#role !== 'follower') this.#become('follower', leader)
    else this.#leader = leader
  }

  /** Changes the role, after term and vote. */
  #become(role: Role, leader: NodeId | undefined): void {
    const was = this.#role
    this.#role = role
    this.#leader = leader
    if (role === 'leader') return
    this.#elections.close()
    if (was !== 'leader') return
    this.#replication.close()
    this.#transfer.close()
    this.#context.clearTimer('heartbeat')
    this.#context.mark('stepped down', { term: this.term })
    this.#elections.resetTimer()
  }

  /** Writes term and vote to the disk, and returns their position. Each new term gets a new election timeout. */
  #adopt(term: Term, votedFor: NodeId | undefined, clusterId?: number): number {
    const isNewTerm = term > this.term
    const isFirstVote = votedFor !== undefined && this.#rules.mayVoteFor(votedFor, this.votedFor)
    assert(term >= this.term && (isNewTerm || isFirstVote), 'neither term nor vote is taken back')
    if (isNewTerm) this.#elections.drawTimeout()
    return this.#persistent.adopt(term, votedFor, clusterId)
  }
}
