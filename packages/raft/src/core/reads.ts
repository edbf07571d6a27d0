/**
 * Reads without the log (ReadIndex, thesis §6.4).
 *
 * A leader may be deposed without knowing it. So it asks the others whether it still leads before
 * it answers a read from its own state. One round of questions serves every read that waits when
 * the round begins. A read that comes later waits for the next round, because an answer that was
 * sent before the read proves nothing for this read. Rounds are numbered within the term and
 * answers carry both, so that no late answer confirms a later read. A refusal carries round 0,
 * because the asker may already lead that newer term when it arrives.
 *
 * A majority is enough. So the leader first asks those that answered last, and all of them only
 * when these do not answer.
 *
 * A lease (thesis §6.4.1) spares the questions. A follower that answered a round votes for no other
 * node for an election timeout, so no other leader can appear until then. The lease counts from
 * when the round began, by this node's clock, less the drift of all clocks. A leadership transfer
 * ignores the lease, so a leader that ever began one has no lease for the rest of its term.
 *
 * ```
 * n1 leads   asks ---------------- lease ends           (leaseMs after it asked)
 * n2              answers ------------------ may vote   (a timeout after it answered)
 * ```
 *
 * A new leader knows which entries earlier terms committed once it has committed an entry of its
 * own. Reads wait for that too. The answers wait for no disk: each later leader was elected by
 * nodes that have its term on disk, and one of them would have to answer.
 */
import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { hasQuorum, quorumIndex } from '@lockstep/process/replication'
import type { RaftConfig } from './config.ts'
import { votersOf } from './configuration.ts'
import type { Contact } from './contact.ts'
import type { LeadershipTransfer } from './leadership-transfer.ts'
import type { Mark } from './marks.ts'
import type { ConfirmLeader, LeaderConfirmed, ReadIndex, ReadIndexResult } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { Replication } from './replication.ts'
import type { Rules } from './rules.ts'
import { noTerm, type Term } from './term.ts'

/** The timer after which all voters are asked. */
export const confirmTimer = 'confirm'

/**
 * Called at the end of a turn, once the state may be read. Called with `false` if the node no
 * longer leads, or lost its leader.
 */
export type Reader = (mayRead: boolean) => void

type Out = Pick<
  Context<ConfirmLeader | ReadIndexResult>,
  'id' | 'send' | 'setTimer' | 'clearTimer' | 'mark' | 'elapsed'
>

interface Waiting {
  /** The first round whose answers count. */
  readonly round: number
  readonly reader: Reader
}

/** The reads that wait on one leader. They are answered by `flush`, at the end of a turn. */
export class Reads {
  readonly #context: Out
  readonly #config: RaftConfig
  readonly #rules: Rules
  readonly #contact: Contact
  readonly #replication: Replication
  readonly #transfer: LeadershipTransfer
  readonly #state: NodeState
  /** The term that this node leads, or led last. */
  #term: Term = noTerm
  #begun = 0
  /** The newest round that each follower answered. */
  readonly #answered = new Map<NodeId, number>()
  #waiting: Waiting[] = []
  /** Whether the timer is set. */
  #isTimed = false
  /** When each round that is not confirmed yet began. */
  readonly #began = new Map<number, Milliseconds>()
  /** No other leader can be elected before this, unless this one transferred leadership. */
  #leaseEnd: Milliseconds = 0

  constructor(
    context: Out,
    config: RaftConfig,
    rules: Rules,
    parts: {
      readonly contact: Contact
      readonly replication: Replication
      readonly transfer: LeadershipTransfer
      readonly state: NodeState
    },
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#contact = parts.contact
    this.#replication = parts.replication
    this.#transfer = parts.transfer
    this.#state = parts.state
  }

  /** This node leads a term from now on. */
  lead(): void {
    this.#lose()
    this.#term = this.#state.term
    this.#begun = 0
    this.#answered.clear()
    this.#began.clear()
    this.#leaseEnd = 0
  }

  /** Adds a read. */
  ask(reader: Reader): void {
    this.#waiting.push({ round: this.#begun + 1, reader })
    if (!this.#mayServe()) this.#mark('let a read wait')
  }

  /** A follower wants to read. It gets the commit index as soon as this leader itself may read. */
  askFor(follower: NodeId, { term, incarnation, batch }: ReadIndex): void {
    this.ask((mayRead) => {
      if (!mayRead) return
      this.#replication.tellCommit(follower)
      const { commit: index } = this.#state
      this.#context.send(follower, { type: 'ReadIndexResult', term, incarnation, batch, index })
    })
  }

  /**
   * A follower confirmed this leader, or refused an earlier one. Returns `false` for a round that
   * never began.
   */
  confirmed(from: NodeId, { round }: LeaderConfirmed): boolean {
    if (round === 0 || round > this.#begun) return round === 0
    this.#contact.answered(from)
    this.#answered.set(from, Math.max(round, this.#answered.get(from) ?? 0))
    return true
  }

  /**
   * Answers all reads that are confirmed. Asks the others if more reads wait and no question is
   * open.
   */
  flush(): void {
    if (this.#waiting.length === 0) return
    const { role, term } = this.#state
    if (role !== 'leader' || term !== this.#term) return this.#lose()
    if (!this.#mayServe()) return
    this.#settle()
    if (this.#waiting.length === 0 || this.#newestConfirmed() < this.#begun) return
    this.#begin(this.#enough())
    // A leader without other voters is confirmed at once.
    this.#settle()
  }

  /** Asks all others once more if reads still wait: questions and answers get lost. */
  again(): void {
    if (this.#waiting.length > 0 && this.#mayServe()) this.#begin(this.#others())
  }

  /** The nodes that were asked first did not answer in time. */
  timedOut(): void {
    this.#isTimed = false
    if (this.#waiting.length > 0 && this.#newestConfirmed() < this.#begun) {
      this.#question(this.#others())
    }
  }

  /** This node no longer leads, so its reads fail. */
  #lose(): void {
    if (this.#isTimed) this.#context.clearTimer(confirmTimer)
    this.#isTimed = false
    const waiting = this.#waiting
    this.#waiting = []
    for (const { reader } of waiting) reader(false)
  }

  #begin(asked: readonly NodeId[]): void {
    this.#begun++
    this.#began.set(this.#begun, this.#context.elapsed())
    this.#question(asked)
  }

  #question(asked: readonly NodeId[]): void {
    const { term, log } = this.#state
    const { founding } = log.configuration
    for (const id of asked) {
      this.#context.send(id, { type: 'ConfirmLeader', term, round: this.#begun, founding })
    }
  }

  #others(): readonly NodeId[] {
    const { id: own } = this.#context
    return votersOf(this.#state.log.configuration).filter((id) => id !== own)
  }

  /**
   * Just enough other nodes for a majority, beginning with those that answered last. All are asked
   * later if these do not answer.
   */
  #enough(): readonly NodeId[] {
    const { confirmDelayMs } = this.#config
    const others = this.#others()
    if (confirmDelayMs === 0) return others
    const { groups } = this.#state.log
    const asked = new Set([this.#context.id])
    const lastFirst = (a: NodeId, b: NodeId): number =>
      this.#contact.answeredAt(b) - this.#contact.answeredAt(a)
    for (const id of others.toSorted(lastFirst)) {
      if (hasQuorum(groups, (voter) => asked.has(voter))) break
      asked.add(id)
    }
    if (!this.#isTimed) this.#context.setTimer(confirmTimer, confirmDelayMs)
    this.#isTimed = true
    return others.filter((id) => asked.has(id))
  }

  /** Answers the reads that the lease serves, or whose round a majority answered. */
  #settle(): void {
    const confirmed = this.#newestConfirmed()
    this.#renewLease(confirmed)
    let done = 0
    while (this.#isDone(this.#waiting[done], confirmed)) done++
    if (done > 1) this.#mark('answered reads together')
    if (done < this.#waiting.length && this.#holdsLease()) {
      this.#mark('read under its lease')
      done = this.#waiting.length
    }
    for (const { reader } of this.#waiting.splice(0, done)) reader(true)
  }

  #isDone(read: Waiting | undefined, confirmed: number): boolean {
    return read !== undefined && this.#rules.isConfirmed(read.round, confirmed)
  }

  #renewLease(confirmed: number): void {
    const began = this.#began.get(confirmed)
    if (began === undefined) return
    for (const round of this.#began.keys()) if (round <= confirmed) this.#began.delete(round)
    const { electionTimeoutMinMs, clockDriftMax } = this.#config
    this.#leaseEnd = began + this.#rules.leaseMs(electionTimeoutMinMs, clockDriftMax)
  }

  #holdsLease(): boolean {
    if (this.#config.reads !== 'lease' || this.#transfer.hasElected) return false
    return this.#context.elapsed() < this.#leaseEnd
  }

  /** The newest round that a majority answered; this leader answers itself. */
  #newestConfirmed(): number {
    const answered = (id: NodeId): number =>
      id === this.#context.id ? this.#begun : (this.#answered.get(id) ?? 0)
    return quorumIndex(this.#state.log.groups, answered, 0)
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
