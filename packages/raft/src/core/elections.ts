/**
 * Elections (§5.2, §5.4.1), with the pre-vote before them (thesis §9.6).
 *
 * Each node waits a random time for its leader. The node whose timer ends first asks the others
 * whether they would vote for it. If a majority would, it starts an election in the next term, and
 * leads once a majority's votes are on their disks.
 *
 * `Raft` keeps the term, the vote and the role. This file asks, answers and counts.
 */
import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import type { RaftConfig } from './config.ts'
import { isMember, isVoter, votersOf } from './configuration.ts'
import type { Contact } from './contact.ts'
import type { Founding } from './founding.ts'
import type { LastLeader } from './last-leader.ts'
import { markLostQuorum } from './lost-quorum.ts'
import type { Marking } from './marks.ts'
import type { PreVote, RequestPreVote, RequestVote, TimeoutNow, Vote } from './messages.ts'
import type { NodeState } from './node-state.ts'
import { Ballot } from './ballot.ts'
import type { Rules } from './rules.ts'
import { asTerm, noIndex, type Term } from './term.ts'
import { logVersion } from './versions.ts'

/** The timer after which a node that heard no leader asks for votes. */
export const electionTimer = 'election'
/** The timer after which a node asks for an early election, because the connection to its leader closed. */
export const earlyTimer = 'early election'
/**
 * The longest delay before an early election, as a share of the least election timeout. An election
 * is much shorter than this delay.
 */
const earlyShare = 0.1

/** The result of an election; `undefined` while votes are missing. */
export type ElectionResult = 'won' | 'lost' | undefined

type Out = Pick<
  Context<RequestPreVote | PreVote | RequestVote>,
  'id' | 'send' | 'sendOnceSynced' | 'setTimer' | 'random'
> &
  Marking

/** The elections of one node, as a candidate and as a voter. */
export class Elections {
  readonly #context: Out
  readonly #config: RaftConfig
  readonly #rules: Rules
  readonly #contact: Contact
  readonly #founding: Founding
  readonly #lastLeader: LastLeader
  readonly #state: NodeState
  /** How long this node waits for a leader in its term; drawn anew for each term (§5.2). */
  #timeout: Milliseconds = 0
  /** The position of the candidate's own vote on disk. */
  #votePosition = -1
  #ballot: Ballot | undefined
  /** Whether this node asks for pre-votes because the connection to its leader closed. */
  #isEarly = false
  /** The term in which the connection to a leader closed last. */
  #closedIn: Term | undefined

  constructor(
    context: Out,
    config: RaftConfig,
    rules: Rules,
    parts: {
      readonly contact: Contact
      readonly founding: Founding
      readonly lastLeader: LastLeader
      readonly state: NodeState
    },
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#contact = parts.contact
    this.#founding = parts.founding
    this.#lastLeader = parts.lastLeader
    this.#state = parts.state
  }

  get timeout(): Milliseconds {
    return this.#timeout
  }

  /** A term begins. */
  drawTimeout(): void {
    const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = this.#config
    this.#timeout = min + (max - min) * this.#context.random('election')
  }

  /** Restarts the timeout: the leader sent a message, or this node voted for a candidate. */
  awaitLeader(): void {
    this.#context.setTimer(electionTimer, this.#timeout)
  }

  /** The votes for this node: in a pre-vote, in an election, or in the election that it won. */
  get ballot(): Ballot | undefined {
    return this.#ballot
  }

  /**
   * Whether this node may ask for votes. A blank disk may not. Nor may a node without a vote, once that is
   * settled.
   *
   * Until then it may be the only node that can win: it has the entry that takes its vote away, and
   * nodes that vote by that entry may lack it (thesis §4.2.2).
   */
  get mayStand(): boolean {
    const { log, commit } = this.#state
    if (this.#founding.ownDisk === 'blank') return false
    if (isVoter(log.configuration, this.#context.id)) return true
    const before = log.configurationIndex > commit ? log.configurationBefore : undefined
    return before !== undefined && isVoter(before, this.#context.id)
  }

  /**
   * Whether the connection to the leader closed, and this follower has heard no other leader since.
   */
  get isEarlyWanted(): boolean {
    const { role, leader, term } = this.#state
    return role === 'follower' && leader === undefined && term === this.#closedIn && this.mayStand
  }

  /** The connection to the leader closed. The delay is random, so that one follower asks first. */
  awaitEarly(leader: NodeId): void {
    const { term } = this.#state
    this.#closedIn = term
    this.#context.mark('missed its leader', { leader, term })
    const most = earlyShare * this.#config.electionTimeoutMinMs
    this.#context.setTimer(earlyTimer, most * this.#context.random(earlyTimer))
  }

  /**
   * As a pre-candidate, asks the others whether they would vote for this node. The question
   * promises nothing, so it does not wait for the disk.
   */
  askForPreVotes(isEarly: boolean): ElectionResult {
    this.awaitLeader()
    this.#isEarly = isEarly
    this.#ballot = this.#newBallot()
    const term = asTerm(this.#state.term + 1)
    this.#context.mark('asked for pre-votes', { term })
    const request: RequestPreVote = { type: 'RequestPreVote', term, ...this.#standing }
    for (const id of this.#voters()) this.#context.send(id, request)
    return this.count(this.#context.id, { granted: true, disk: this.#founding.ownDisk })
  }

  /**
   * As a candidate, asks for votes. The node's own vote counts once the disk has written up to its
   * position.
   */
  askForVotes(votePosition: number, isTransfer: boolean): void {
    this.awaitLeader()
    this.#votePosition = votePosition
    this.#ballot = this.#newBallot()
    const { term } = this.#state
    this.#context.mark('started an election', { term })
    const asked: RequestVote = { type: 'RequestVote', term, ...this.#standing }
    const request = isTransfer || asked.lastIndex === noIndex ? { ...asked, isTransfer } : asked
    for (const id of this.#voters()) this.#context.sendOnceSynced(id, request)
  }

  #newBallot(): Ballot {
    return new Ballot(this.#state.log.groups, this.#rules, this.#lastLeader.isIrreplaceable)
  }

  /** The votes did not come in time, or were not enough although they were a majority. */
  timedOut(): void {
    const { role, term, log } = this.#state
    if (role === 'candidate') this.#context.mark('ran out of votes in time', { term })
    const ballot = this.#ballot
    if (ballot?.lacksDisks !== true) return
    const voters = votersOf(log.configuration)
    const lost = voters.filter((id) => ballot.granted.get(id) === 'blank')
    if (ballot.hasLostQuorum && log.last > noIndex) return markLostQuorum(this.#context, lost)
    // A bootstrap needs every voter, so a blank vote is missing there too.
    const isMissing = (id: NodeId): boolean =>
      !ballot.granted.has(id) || (log.last === noIndex && lost.includes(id))
    this.#context.mark('needs all votes', { missing: voters.filter(isMissing) })
  }

  /** As a pre-candidate, counts an answer to the question that it asked in its term. */
  onPreVote(from: NodeId, answer: PreVote): ElectionResult {
    const { role, term: own } = this.#state
    const isAnswer = !answer.granted || answer.term === own + 1
    return role === 'pre-candidate' && isAnswer ? this.count(from, answer) : undefined
  }

  /** A voter answered, or this node's own vote is on disk. */
  count(
    voter: NodeId,
    { granted, disk }: Pick<Vote | PreVote, 'granted' | 'disk'>,
  ): ElectionResult {
    const ballot = this.#ballot
    if (ballot === undefined) return undefined
    // The first version names no disk. Whoever votes for a candidate without a log has none either.
    if (granted)
      ballot.granted.set(voter, disk ?? (this.#state.log.last > noIndex ? 'log' : 'founder'))
    else ballot.refused.add(voter)
    if (ballot.isWon) return 'won'
    if (!ballot.isLost) return undefined
    const isPreVote = this.#state.role === 'pre-candidate'
    this.#context.mark(isPreVote ? 'lost a pre-vote' : 'lost an election', {
      term: this.#state.term,
    })
    return 'lost'
  }

  /** The disk is done up to `position`. */
  synced(position: number): ElectionResult {
    if (this.#state.role !== 'candidate' || position < this.#votePosition) return undefined
    return this.count(this.#context.id, { granted: true, disk: this.#founding.ownDisk })
  }

  /** This node is not a candidate and not a leader any more. */
  close(): void {
    this.#ballot = undefined
  }

  /**
   * Answers a pre-vote, and changes neither term nor vote nor timer. A grant names the term of the
   * question. A refusal names the term of this node, which may be later. A node that hears a leader
   * does not answer.
   *
   * When a leader dies, all followers ask at once and could split the vote. So a node that asks too
   * refuses rivals whose id sorts after its own. A pre-vote may be refused for any reason.
   */
  onRequestPreVote(from: NodeId, request: RequestPreVote): void {
    if (this.#founding.defers(request)) return
    if (this.#hearsLeader()) return this.#context.mark('ignored a candidate', { candidate: from })
    const own = this.#state.term
    const isUpToDate = this.#isUpToDate(request)
    const isRival = isUpToDate && this.#comesBefore(from, request)
    const granted = request.term > own && isUpToDate && !isRival
    if (!isUpToDate)
      this.#context.mark('refused a stale log', { candidate: from, term: request.term })
    else if (isRival) this.#context.mark('refused a rival', { candidate: from, term: request.term })
    const answer: PreVote = { type: 'PreVote', term: granted ? request.term : own, granted }
    this.#context.send(from, granted ? this.#withDisk(answer, request) : answer)
  }

  /** The answer to a candidate, in this node's term. */
  voteFor(request: RequestVote, granted: boolean): Vote {
    const vote: Vote = { type: 'Vote', term: this.#state.term, granted }
    if (!granted) return vote
    const asksVersion = request.lastIndex === noIndex && request.isTransfer === false
    return this.#withDisk(asksVersion ? { ...vote, version: logVersion } : vote, request)
  }

  /** Counts the answer to this candidate's `RequestVote`. */
  onVote(voter: NodeId, vote: Vote): ElectionResult {
    if (vote.granted) this.#founding.voted(vote)
    return this.count(voter, vote)
  }

  /** A vote says what the voter's disk holds, if that is not a log. */
  #withDisk<Answer extends Vote | PreVote>(
    answer: Answer,
    request: RequestVote | RequestPreVote,
  ): Answer {
    const disk = this.#founding.diskFor(request)
    return disk === 'log' ? answer : { ...answer, disk }
  }

  /** What a candidate says of itself. */
  get #standing(): Pick<RequestVote, 'lastIndex' | 'lastTerm' | 'founding' | 'founders'> {
    const { last: lastIndex, lastTerm, configuration } = this.#state.log
    const { asked: founding } = this.#founding
    return {
      lastIndex,
      lastTerm,
      ...(founding !== undefined && { founding }),
      ...(lastIndex === noIndex && { founders: configuration.voters }),
    }
  }

  /**
   * Whether this node votes for a candidate; `undefined` if the candidate gets no answer. The
   * candidate's term is not earlier than this node's.
   */
  votesFor(candidate: NodeId, request: RequestVote): boolean | undefined {
    const { term, votedFor } = this.#state
    const isNewTerm = request.term > term
    if (this.#founding.defers(request)) return undefined
    // A late response can raise the term of a node that has confirmed a lease.
    const isUnwanted =
      (isNewTerm || (this.#hasLeases && votedFor === undefined)) && request.isTransfer !== true
    if (isUnwanted && this.#keepsToLeader(candidate) && this.#hearsLeader()) {
      this.#context.mark('ignored a candidate', { candidate })
      return undefined
    }
    if (!this.#rules.mayVoteFor(candidate, isNewTerm ? undefined : votedFor)) {
      this.#context.mark('refused a second vote', { candidate, term: request.term })
      return false
    }
    const isUpToDate = this.#isUpToDate(request)
    if (!isUpToDate) this.#context.mark('refused a stale log', { candidate, term: request.term })
    return isUpToDate
  }

  /**
   * Whether this node is to start an election because its leader transfers leadership to it (thesis
   * §3.10).
   */
  isTransferredBy(from: NodeId, { term }: TimeoutNow): boolean {
    const { role, leader, term: own } = this.#state
    return term === own && role === 'follower' && leader === from && this.mayStand
  }

  /**
   * Whether this node asks early about the same term as a rival, with an equal log and an id that
   * sorts first.
   */
  #comesBefore(rival: NodeId, { term, lastIndex, lastTerm }: RequestPreVote): boolean {
    const { role, term: own, log } = this.#state
    const isRival = this.#isEarly && role === 'pre-candidate' && term === own + 1
    if (!isRival || this.#context.id > rival) return false
    return log.last === lastIndex && log.lastTerm === lastTerm
  }

  /** The other voters. */
  #voters(): readonly NodeId[] {
    return votersOf(this.#state.log.configuration).filter((id) => id !== this.#context.id)
  }

  /**
   * Whether this node ignores a candidate, because it hears a leader. A removed node may not know
   * of its removal. It never hears a leader again, and would depose one leader after another. So a
   * node ignores such a candidate even if it would listen to others (thesis §4.2.3). Without a
   * leader, this node listens to every candidate: the candidate may know a newer configuration.
   */
  #keepsToLeader(candidate: NodeId): boolean {
    return this.#config.checkQuorum || !isMember(this.#state.log.configuration, candidate)
  }

  /**
   * Whether this node must assume that its leader is well. A lease holds even if the node has forgotten who
   * leads, by a restart or a new term. A node without a log has confirmed none that its vote could break.
   */
  #hearsLeader(): boolean {
    const { role, leader, log } = this.#state
    const hasLeader = leader !== undefined || (this.#hasLeases && log.last > noIndex)
    return role === 'leader' || (hasLeader && this.#contact.hearsLeader)
  }

  get #hasLeases(): boolean {
    return !this.#rules.mayForgetLeader(this.#config.reads)
  }

  #isUpToDate({ lastTerm, lastIndex }: RequestVote | RequestPreVote): boolean {
    const { lastTerm: ownTerm, last } = this.#state.log
    return this.#rules.isUpToDate(lastTerm, lastIndex, ownTerm, last)
  }
}
