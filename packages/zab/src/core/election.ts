/**
 * Fast leader election, as in ZooKeeper (`FastLeaderElection`).
 *
 * Each server votes for itself first, and notifies all others. A server that receives a better vote adopts it
 * and notifies them again. So all soon vote for the server with the latest history. When a majority has the
 * same vote, the servers wait a moment for a better one, and then the election is over.
 *
 * The election may go wrong: votes get lost, and two servers may believe that they won. Safety does not
 * depend on it, because the leader must still get a majority for its epoch.
 */
import type { Milliseconds, NodeId } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import { areSameVoters, type ZabConfig, type ZabOptions } from './config.ts'
import { clusterIdOf, type EpochState } from './epoch-state.ts'
import type { Notification, Vote } from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { Rules } from './rules.ts'
import { isSameZxid } from './zxid.ts'

/**
 * The last round. A malicious peer can make all servers reach it. Then every election has this round, and a
 * late vote of an earlier election may count, which costs nothing but time.
 */
const roundMax = 2 ** 52 - 1

/** The timer that resends the vote. */
export const voteTimer = 'vote'
/** The timer that ends an election in which a majority agrees. */
export const decideTimer = 'decide'

/** The election of one server. */
export class Election {
  readonly #context: NodeContext
  readonly #config: ZabConfig & ZabOptions
  readonly #rules: Rules
  #round = 0
  /** This server's vote for itself; `null` for a server that cannot vote. */
  #own: Vote | null = null
  #vote: Vote | null = null
  /** The votes of this round, this server's too. */
  readonly #votes = new Map<NodeId, Vote>()
  /** Notifications from servers that already follow or lead. */
  readonly #outOfElection = new Map<NodeId, Notification>()
  #resendMs: Milliseconds = 0
  /** The voters known to belong to another ensemble. */
  readonly #foreignVoters = new Set<NodeId>()

  constructor(context: NodeContext, config: ZabConfig & ZabOptions, rules: Rules) {
    this.#context = context
    this.#config = config
    this.#rules = rules
  }

  get round(): number {
    return this.#round
  }

  get vote(): Vote | null {
    return this.#vote
  }

  /** The voters that agree with this server's vote in this round. */
  get supporters(): readonly NodeId[] {
    return [...this.#votes].flatMap(([id, vote]) => (isSame(vote, this.#vote) ? [id] : []))
  }

  /** The servers that may vote, and be elected. */
  get voters(): readonly NodeId[] {
    return this.#config.voters
  }

  /** How many votes an election needs. */
  get needed(): number {
    return majority(this.#config.voters.length)
  }

  /** Begins an election with the vote for this server itself. */
  begin(own: Vote | null): void {
    this.#own = own
    this.#outOfElection.clear()
    this.#enter(Math.min(this.#round + 1, roundMax), own)
    this.#context.mark('started an election', { round: this.#round })
    this.#announce()
  }

  /** The election is over for this server. */
  end(): void {
    this.#context.clearTimer(voteTimer)
    this.#context.clearTimer(decideTimer)
  }

  /** The leader begins an epoch. LOOKING servers must get the same epoch from all. */
  enterEpoch(epochState: EpochState): void {
    const { currentEpoch: epoch } = epochState
    if (this.#vote === null || this.#vote.epoch === epoch) return
    this.#vote = { ...this.#vote, epoch, founding: clusterIdOf(epochState) }
  }

  /** This server follows a leader that others chose. */
  join(vote: Vote, round: number): void {
    this.#vote = vote
    this.#round = round
  }

  /** Handles a notification. Returns the leader once it is known. */
  receive(from: NodeId, received: Notification): NodeId | undefined {
    const { voters } = this.#config
    if (!voters.includes(from) || received.vote === null) return undefined
    const { leader, founding: clusterId } = received.vote
    const isSameCluster = this.#rules.isSameEnsemble(this.#own?.founding ?? null, clusterId)
    if (!isSameCluster || !areSameVoters(voters, received.voters)) {
      if (!this.#foreignVoters.has(from)) this.#context.mark('met another ensemble', { from })
      this.#foreignVoters.add(from)
      return undefined
    }
    if (!voters.includes(leader) || !this.#maySupport(received.vote)) return undefined
    if (received.standing !== 'looking') return this.#onOutOfElection(from, received)
    this.#onVote(from, received)
    return undefined
  }

  /** Handles an election timer. Returns the leader once it is known. */
  timedOut(timer: string): NodeId | undefined {
    if (timer === voteTimer) this.#announce()
    return timer === decideTimer && this.#isAgreed ? this.#vote?.leader : undefined
  }

  /** Sends this server's state and vote to another server. */
  answer(to: NodeId, serverState: Notification['standing']): void {
    this.#context.send(to, this.#notification(serverState))
  }

  get #isAgreed(): boolean {
    return this.supporters.length >= this.needed && this.#maySupport(this.#vote)
  }

  /** A candidate without a cluster ID would bootstrap an ensemble. */
  #maySupport(vote: Vote | null): boolean {
    return this.#config.bootstrap !== false || vote?.founding !== null
  }

  #onVote(from: NodeId, { round, vote }: Notification): void {
    // A server without a vote only waits for servers that have a leader.
    if (vote === null || this.#own === null) return
    if (round < this.#round) return this.answer(from, 'looking')
    if (round > this.#round) {
      this.#enter(round, this.#isBetter(vote, this.#own) ? vote : this.#own)
      this.#context.mark('joined a later round', { round })
      this.#announce()
    } else if (this.#isBetter(vote, this.#vote)) {
      this.#adopt(vote)
      this.#context.mark('changed its vote', { leader: vote.leader })
      this.#announce()
    } else if (!isSame(vote, this.#vote)) this.answer(from, 'looking')
    this.#record(from, vote)
  }

  /**
   * Handles the vote of a server that already follows or leads. If a majority follows a leader, and the
   * leader itself says that it leads, this server joins.
   */
  #onOutOfElection(from: NodeId, received: Notification): NodeId | undefined {
    const { vote, round } = received
    this.#outOfElection.set(from, received)
    if (vote === null) return undefined
    // The server has decided already, and this one may have missed its vote.
    if (round === this.#round) this.#record(from, vote)
    const agrees = ({ vote: other }: Notification): boolean =>
      other?.leader === vote.leader && other.epoch === vote.epoch
    const agreeing = [...this.#outOfElection.values()].filter(agrees)
    if (agreeing.length < this.needed) return undefined
    if (this.#outOfElection.get(vote.leader)?.standing !== 'leading') return undefined
    this.join(vote, round)
    return vote.leader
  }

  #record(from: NodeId, vote: Vote): void {
    if (this.#own === null) return
    this.#votes.set(from, vote)
    if (this.#isAgreed) this.#context.setTimer(decideTimer, this.#config.finalizeWaitMs)
  }

  #enter(round: number, vote: Vote | null): void {
    this.#round = round
    this.#votes.clear()
    this.#adopt(vote)
  }

  #adopt(vote: Vote | null): void {
    this.#vote = vote
    if (this.#own !== null && vote !== null) this.#votes.set(this.#context.id, vote)
    this.#resendMs = this.#config.voteMs
    this.#context.clearTimer(decideTimer)
  }

  #isBetter(vote: Vote, than: Vote | null): boolean {
    return than !== null && this.#rules.isBetterVote(vote, than)
  }

  #announce(): void {
    const { voters, voteMaxMs, finalizeWaitMs } = this.#config
    for (const id of voters) if (id !== this.#context.id) this.answer(id, 'looking')
    this.#context.setTimer(voteTimer, this.#resendMs)
    // A server without a vote only asks whether the others have a leader by now.
    if (this.#own !== null) this.#resendMs = Math.min(voteMaxMs, this.#resendMs * 2)
    if (this.#isAgreed) this.#context.setTimer(decideTimer, finalizeWaitMs)
  }

  #notification(serverState: Notification['standing']): Notification {
    return {
      type: 'Notification',
      standing: serverState,
      round: this.#round,
      vote: this.#vote,
      voters: this.voters,
    }
  }
}

function isSame(a: Vote, b: Vote | null): boolean {
  return a.leader === b?.leader && a.epoch === b.epoch && isSameZxid(a.zxid, b.zxid)
}
