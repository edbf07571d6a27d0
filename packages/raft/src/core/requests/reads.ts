/**
 * Linearizable reads without the log (ReadIndex, thesis §6.4).
 *
 * A leader may be deposed without knowing it, so it confirms its leadership before it serves a read from its
 * own state. One confirmation round serves every read that is pending when the round begins. A later read
 * waits for the next round, because a response that predates a read proves nothing for it. Responses carry
 * the term and the round number, so that a late one cannot confirm a later read. A rejection carries round 0,
 * because the requester may already lead that newer term when it arrives.
 *
 * A majority is enough, so the leader first contacts the most recent responders, and all voters only if these
 * do not respond. Among three voters, a follower that asks for the commit index is itself the confirmation that its
 * reads need (`isConfirmedByRequest` in `rules.ts`).
 *
 * A lease (thesis §6.4.1) saves the round trip. A follower that confirmed a round votes for no other node for
 * an election timeout, so no other leader can appear until then. The lease counts from the start of the round
 * on this node's clock, less the drift of all clocks. A leadership transfer bypasses the lease, so a leader
 * that ever began one has no lease for the rest of its term.
 *
 * ```
 * n1 leads   sends --------------- lease ends           (leaseMs after it sent)
 * n2              confirms ----------------- may vote   (a timeout after it confirmed)
 * ```
 *
 * A new leader knows which entries earlier terms committed once it has committed an entry of its own, so
 * reads wait for that too. Confirmations wait for no disk: each later leader was elected by nodes that have
 * its term on disk, and one of them would have to respond.
 */
import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { hasQuorum, quorumIndex } from '@lockstep/process/replication'
import type { RaftConfig } from '../config.ts'
import { votersOf } from '../configuration.ts'
import type { ContactTracker } from '../contact.ts'
import type { LeadershipTransfer } from '../election/leadership-transfer.ts'
import type { Mark } from '../marks.ts'
import type { ConfirmLeader, LeaderConfirmed, ReadIndex, ReadIndexResult } from '../messages.ts'
import type { NodeParts } from '../node-parts.ts'
import type { NodeState } from '../node-state.ts'
import type { Replication } from '../replication/replication.ts'
import type { Rules } from '../rules.ts'
import { noTerm, type Term } from '../term.ts'

/** The timer that extends a round to all voters. */
export const confirmTimer = 'confirm'

/**
 * Called at the end of a turn, once the state may be read. Called with `false` if the node no
 * longer leads, or lost its leader.
 */
export type Reader = (mayRead: boolean) => void

type Runtime = Pick<
  Context<ConfirmLeader | ReadIndexResult>,
  'id' | 'send' | 'setTimer' | 'clearTimer' | 'mark' | 'elapsed'
>

interface PendingRead {
  /** The first round whose confirmations count. */
  readonly round: number
  readonly reader: Reader
}

/** A leader's pending reads. `flush` serves them at the end of a turn. */
export class Reads {
  readonly #context: Runtime
  readonly #config: RaftConfig
  readonly #rules: Rules
  readonly #contact: ContactTracker
  readonly #replication: Replication
  readonly #transfer: LeadershipTransfer
  readonly #state: NodeState
  /** The term that this node leads, or led last. */
  #term: Term = noTerm
  #round = 0
  /** The newest round that each follower confirmed. */
  readonly #confirmedRounds = new Map<NodeId, number>()
  #waiting: PendingRead[] = []
  /** With `confirmsPerNode`: the round of this node's own reads, and those that came after it began. */
  #ownRound = 0
  #deferred: Reader[] = []
  #isTimerSet = false
  /** When each round that is not confirmed yet began. */
  readonly #startedAt = new Map<number, Milliseconds>()
  /** No other leader can be elected before this, unless this one transferred leadership. */
  #leaseEnd: Milliseconds = 0

  constructor(parts: NodeParts, replication: Replication, transfer: LeadershipTransfer) {
    this.#context = parts.context
    this.#config = parts.config
    this.#rules = parts.rules
    this.#contact = parts.contact
    this.#replication = replication
    this.#transfer = transfer
    this.#state = parts.state
  }

  /** Called on becoming leader. */
  lead(): void {
    this.#failAll()
    this.#term = this.#state.term
    this.#round = 0
    this.#ownRound = 0
    this.#confirmedRounds.clear()
    this.#startedAt.clear()
    this.#leaseEnd = 0
  }

  /** Adds a read of this node's own clients. */
  add(reader: Reader): void {
    // The waiting reads decide this. The confirmations could not, because a new voter lacks the old ones.
    const oldest = this.#waiting[0]?.round ?? Number.POSITIVE_INFINITY
    const isOwnInFlight = oldest <= this.#ownRound && this.#ownRound <= this.#round
    if (isOwnInFlight && !this.#holdsLease()) return void this.#deferred.push(reader)
    if (this.#config.confirmsPerNode === true) this.#ownRound = this.#round + 1
    this.#enqueue(reader)
  }

  #enqueue(reader: Reader): void {
    this.#waiting.push({ round: this.#round + 1, reader })
    if (!this.#mayServe()) this.#mark('let a read wait')
  }

  /** A follower wants to read. It gets the commit index as soon as this leader itself may read. */
  onReadIndex(follower: NodeId, { term, incarnation, batch, confirms }: ReadIndex): void {
    const reader: Reader = (mayRead) => {
      if (!mayRead) return
      this.#replication.sendCommit(follower)
      const { commit: index } = this.#state
      this.#context.send(follower, { type: 'ReadIndexResult', term, incarnation, batch, index })
    }
    if (confirms === true && this.#needsNoRound(follower)) reader(true)
    else this.#enqueue(reader)
  }

  #needsNoRound(follower: NodeId): boolean {
    if (this.#config.confirmsPerNode === true || !this.#mayServe()) return false
    const { groups } = this.#state.log
    return this.#rules.isConfirmedByRequest?.(groups, this.#context.id, follower) === true
  }

  /** A follower confirmed this leader, or rejected an earlier one. Returns `false` for a round that never began. */
  confirmed(from: NodeId, { round }: LeaderConfirmed): boolean {
    if (round === 0 || round > this.#round) return round === 0
    this.#contact.onResponse(from)
    this.#confirmedRounds.set(from, Math.max(round, this.#confirmedRounds.get(from) ?? 0))
    return true
  }

  /** Serves all confirmed reads, and starts a round if more are pending and none is in flight. */
  flush(): void {
    if (this.#waiting.length === 0 && this.#deferred.length === 0) return
    const { role, term } = this.#state
    if (role !== 'leader' || term !== this.#term) return this.#failAll()
    if (!this.#mayServe()) return
    this.#settle()
    for (const reader of this.#deferred.splice(0)) this.add(reader)
    const last = this.#waiting.at(-1)
    if (last === undefined) return
    const isDue = this.#config.confirmsPerNode === true && last.round > this.#round
    if (!isDue && this.#newestConfirmed() < this.#round) return
    this.#begin(this.#minimalQuorum())
    // A leader without other voters is confirmed at once.
    this.#settle()
  }

  /** Starts a round with all voters if reads are still pending, since messages may be lost. */
  retry(): void {
    if (this.#waiting.length > 0 && this.#mayServe()) this.#begin(this.#others())
  }

  /** The nodes contacted first did not respond in time. */
  timedOut(): void {
    this.#isTimerSet = false
    if (this.#waiting.length > 0 && this.#newestConfirmed() < this.#round) {
      this.#sendRound(this.#others())
    }
  }

  /** This node no longer leads, so its reads fail. */
  #failAll(): void {
    if (this.#isTimerSet) this.#context.clearTimer(confirmTimer)
    this.#isTimerSet = false
    const readers = [...this.#waiting.map(({ reader }) => reader), ...this.#deferred.splice(0)]
    this.#waiting = []
    for (const reader of readers) reader(false)
  }

  #begin(targets: readonly NodeId[]): void {
    this.#round++
    this.#startedAt.set(this.#round, this.#context.elapsed())
    this.#sendRound(targets)
  }

  #sendRound(targets: readonly NodeId[]): void {
    const { term, log } = this.#state
    const { founding: clusterId } = log.configuration
    const round = this.#round
    for (const id of targets) {
      this.#context.send(id, { type: 'ConfirmLeader', term, round, founding: clusterId })
    }
  }

  #others(): readonly NodeId[] {
    const { id: own } = this.#context
    return votersOf(this.#state.log.configuration).filter((id) => id !== own)
  }

  /** Just enough other voters for a majority, most recent responders first. Sets the timer for contacting the rest. */
  #minimalQuorum(): readonly NodeId[] {
    const { confirmDelayMs } = this.#config
    const others = this.#others()
    if (confirmDelayMs === 0) return others
    const { groups } = this.#state.log
    const targets = new Set([this.#context.id])
    const lastFirst = (a: NodeId, b: NodeId): number =>
      this.#contact.respondedAt(b) - this.#contact.respondedAt(a)
    for (const id of others.toSorted(lastFirst)) {
      if (hasQuorum(groups, (voter) => targets.has(voter))) break
      targets.add(id)
    }
    if (!this.#isTimerSet) this.#context.setTimer(confirmTimer, confirmDelayMs)
    this.#isTimerSet = true
    return others.filter((id) => targets.has(id))
  }

  /** Serves the reads that the lease covers, or whose round a majority confirmed. */
  #settle(): void {
    const confirmed = this.#newestConfirmed()
    this.#renewLease(confirmed)
    let done = 0
    while (this.#isConfirmed(this.#waiting[done], confirmed)) done++
    if (done > 1) this.#mark('answered reads together')
    if (done < this.#waiting.length && this.#holdsLease()) {
      this.#mark('read under its lease')
      done = this.#waiting.length
    }
    for (const { reader } of this.#waiting.splice(0, done)) reader(true)
  }

  #isConfirmed(read: PendingRead | undefined, confirmed: number): boolean {
    return read !== undefined && this.#rules.isConfirmed(read.round, confirmed)
  }

  #renewLease(confirmed: number): void {
    const began = this.#startedAt.get(confirmed)
    if (began === undefined) return
    for (const round of this.#startedAt.keys())
      if (round <= confirmed) this.#startedAt.delete(round)
    const { electionTimeoutMinMs, clockDriftMax } = this.#config
    this.#leaseEnd = began + this.#rules.leaseMs(electionTimeoutMinMs, clockDriftMax)
  }

  #holdsLease(): boolean {
    if (this.#config.reads !== 'lease' || this.#transfer.hasSentTimeoutNow) return false
    return this.#context.elapsed() < this.#leaseEnd
  }

  /** The newest round that a majority confirmed, counting this leader. */
  #newestConfirmed(): number {
    const roundOf = (id: NodeId): number =>
      id === this.#context.id ? this.#round : (this.#confirmedRounds.get(id) ?? 0)
    return quorumIndex(this.#state.log.groups, roundOf, 0)
  }

  /** Whether an entry of the leader's own term is committed. */
  #mayServe(): boolean {
    const { log, commit, term } = this.#state
    return this.#rules.mayServeReads(log.termAt(commit) ?? noTerm, term)
  }

  #mark(name: Mark): void {
    this.#context.mark(name, { term: this.#state.term, waiting: this.#waiting.length })
  }
}
