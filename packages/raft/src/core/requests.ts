import { type Context, type Milliseconds, type NodeId, unreachable } from '@lockstep/process'
import type { Command, Session } from './command.ts'
import type { Applied } from './commitment.ts'
import type { RaftConfig } from './config.ts'
import { type Configuration, isJoint } from './configuration.ts'
import { bytesOf } from './entry-bytes.ts'
import { Gathering } from './gathering.ts'
import type {
  AdminRequest,
  ClientMessage,
  ClientRead,
  ClientReply,
  ClientRequest,
  ClientResult,
} from './messages.ts'
import type { Raft } from './raft.ts'
import type { Replica } from './replica.ts'
import { Starvation } from './starvation.ts'
import { type LogIndex, noIndex, noTerm, type Term } from './term.ts'

/** An open request. A retry replaces the request that it repeats. */
interface Pending {
  client: NodeId
  id: number
  /** A retry has the same key. */
  readonly key: string
  /** For a session that follows another one: how long that one had been idle. */
  idleMs?: Milliseconds | undefined
}

/** A command that is held back for others. */
interface Proposal {
  readonly request: Pending
  readonly command: Command
  readonly bytes: number
}

/** A read that is held back for others. */
interface Read {
  readonly read: Pending
  readonly query: unknown
  /** The command that holds the question, if it came in one. */
  readonly op: unknown
}

/** The timers that end the wait of proposals and of reads. */
export const proposalTimer = 'linger'
export const readTimer = 'linger for reads'

/**
 * A round of questions takes less time than an append, so reads wait for this share of the time.
 */
const readShare = 0.25

const superseded: ClientResult = {
  type: 'change-refused',
  code: 'change-under-way',
  text: 'another change came while this one waited for its voters to catch up; ask again once that is done',
}

/** A change of the membership that was proposed. */
interface Changing {
  client: NodeId
  id: number
  readonly text: string
}

/**
 * The requests of clients, from their arrival to their answer.
 *
 * A leader answers a command after it has applied the command. An answer may say that something
 * happened only if it is committed. It may say that nothing happened only if nothing was proposed.
 * When a leader is deposed, its open requests are answered with `deposed`.
 *
 * A question needs no entry in the log. The leader answers it from its state once the leader is
 * confirmed (thesis §6.4). A follower answers it too, if the client allows that. Otherwise a node
 * that does not lead names the leader.
 */
export class Requests {
  readonly #context: Context<ClientReply>
  readonly #raft: Raft
  readonly #replica: Replica
  readonly #max: number
  readonly #bytesMax: number
  readonly #reads: RaftConfig['reads']
  /** By the index of the command's entry. */
  readonly #pending = new Map<LogIndex, Pending>()
  readonly #byKey = new Map<string, Pending>()
  /** The open change of the membership. A retry replaces it. */
  #changing: Changing | undefined
  readonly #starvation = new Starvation()
  readonly #gathering: Gathering<Proposal>
  readonly #gatheringReads: Gathering<Read>
  /** The newest entry that was proposed here. */
  #proposed: LogIndex = noIndex
  /** The term of the leader that has the open requests; `noTerm` without open requests. */
  #term: Term = noTerm

  constructor(context: Context<ClientReply>, config: RaftConfig, replica: Replica, raft: Raft) {
    this.#context = context
    this.#raft = raft
    this.#replica = replica
    this.#max = config.pendingMax
    this.#bytesMax = config.entryBytesMax
    this.#reads = config.reads
    this.#gathering = new Gathering(context, proposalTimer, config.lingerMs)
    this.#gatheringReads = new Gathering(context, readTimer, readShare * config.lingerMs)
  }

  /** The reads that wait for the leader to be confirmed, by key. */
  readonly #reading = new Map<string, Pending>()

  /** How many requests are open. */
  get open(): number {
    return this.#pending.size + this.#gathering.size + this.#reading.size
  }

  receive(from: NodeId, request: ClientMessage): void {
    const { id } = request
    if (this.#raft.role === 'leader') this.#term = this.#raft.term
    if (request.type === 'ClientRead') return this.#readHere(from, request)
    if (request.type === 'ForgetLeader') return this.#reply(from, id, forgetLeader(this.#raft))
    if (this.#raft.role !== 'leader') return this.#reply(from, id, refusalOf(this.#raft))
    if (request.type === 'ClientRequest') return this.#operate(from, request)
    if (request.type === 'OpenSession') {
      const idleMs = request.after === undefined ? undefined : this.#idleMsOf(request.after)
      return this.#propose({ client: from, id, key: `open ${from}`, idleMs }, { type: 'open' })
    }
    const result = this.#administer(from, request)
    if (result !== undefined) this.#reply(from, id, result)
  }

  /** How long a session has applied no command, at least. 0 unless this node knows that it has ended. */
  #idleMsOf(session: LogIndex): Milliseconds {
    const { sessions } = this.#replica
    const hasEnded = session <= this.#raft.applied && sessions.get(session) === undefined
    return hasEnded ? Math.max(0, Math.floor(this.#raft.time - sessions.endedUse)) : 0
  }

  #operate(from: NodeId, { id, session, op, founding }: ClientRequest): void {
    const { machine, format } = this.#replica
    // Another cluster may have a session of the same name, with answers to other commands.
    if (founding !== undefined && founding !== this.#founding)
      return this.#reply(from, id, { type: 'session-expired' })
    const refused = machine.refuse?.(op)
    if (refused !== undefined) return this.#reply(from, id, { type: 'applied', value: refused })
    const request = { client: from, id, key: keyOf(session) }
    const query = this.#reads === 'log' ? undefined : format.queryIn(op)
    if (query !== undefined) return this.#read(request, query, op)
    const settled = this.#replica.settled(session)
    if (settled?.type === 'applied') {
      this.#context.mark('answered a retry from the session', session)
      return this.#reply(from, id, settled)
    }
    this.#propose(request, { type: 'operate', session, op })
  }

  /** The answer that the leader gives at once; `undefined` if the client must wait for a commit. */
  #administer(client: NodeId, request: AdminRequest): ClientResult | undefined {
    const raft = this.#raft
    const { configuration, configurationIndex } = raft.log
    switch (request.type) {
      case 'Members':
        return { type: 'members', configuration, committed: configurationIndex <= raft.commit }
      case 'TransferLeadership': {
        const { to } = request
        return raft.transfer(to) ? { type: 'transferring', to } : { type: 'unknown-member' }
      }
      case 'ChangeMembership': {
        const text = JSON.stringify(request.change)
        if (this.#changing?.client === client && this.#changing.text === text) {
          this.#changing.id = request.id
          return undefined
        }
        const to = raft.transferTarget
        if (to !== undefined) return { type: 'transferring', to }
        // The change before this one may have been committed earlier in this turn.
        for (const one of raft.takeApplied()) this.#answer(one)
        const { planned } = raft
        const refusal = raft.change(request.change)
        if (planned !== undefined && planned !== raft.planned) this.#supersede()
        if (refusal !== undefined) return { type: 'change-refused', ...refusal }
        this.#changing = { client, id: request.id, text }
        return undefined
      }
      default:
        return unreachable(request)
    }
  }

  /** The change that was held back will not take place. */
  #supersede(): void {
    if (this.#changing !== undefined)
      this.#reply(this.#changing.client, this.#changing.id, superseded)
    this.#changing = undefined
  }

  /** Answers the client of the open change. */
  #configured(configuration: Configuration): void {
    if (this.#changing === undefined || isJoint(configuration)) return
    const { client, id } = this.#changing
    this.#changing = undefined
    this.#reply(client, id, { type: 'changed', configuration })
  }

  /**
   * Answers the clients whose commands were applied. Then proposes the gathered commands and asks
   * the gathered questions, if it is time for it. Called at the end of a turn.
   */
  flush(): void {
    const applied = this.#raft.takeApplied()
    if (this.#term === noTerm) return
    for (const one of applied) this.#answer(one)
    if (this.#raft.role !== 'leader' || this.#raft.term !== this.#term) this.#deposed()
    this.#proposeGathered()
    const reads = this.#gatheringReads.take()
    if (reads.length === 0) return
    for (const [index, { read, query }] of reads.entries()) {
      this.#ask(read, query, () => {
        if (index === 0)
          this.#replica.machine.prefetch?.(
            reads.map(({ op }) => op).filter((op) => op !== undefined),
          )
        if (index === reads.length - 1) this.#gatheringReads.done()
      })
    }
  }

  #proposeGathered(): void {
    for (const { request, command, bytes } of this.#gathering.take()) {
      const index = this.#raft.propose(command, bytes)
      if (index === undefined) {
        this.#byKey.delete(request.key)
        this.#reply(request.client, request.id, refusalOf(this.#raft))
        continue
      }
      this.#pending.set(index, request)
      this.#proposed = index
    }
  }

  /** The gathered requests have waited long enough. */
  lingered(timer: typeof proposalTimer | typeof readTimer): void {
    if (timer === proposalTimer) this.#gathering.timedOut()
    else this.#gatheringReads.timedOut()
  }

  /**
   * Answers a question from this node's own state: at once, or once it has applied all committed
   * entries.
   */
  #readHere(from: NodeId, { id, op: query, from: when }: ClientRead): void {
    const refused = this.#replica.machine.refuse?.(query)
    if (refused !== undefined) return this.#reply(from, id, { type: 'applied', value: refused })
    if (when === 'stale') return this.#answerRead(from, id, query)
    if (this.#raft.leader === undefined) return this.#reply(from, id, refusalOf(this.#raft))
    this.#read({ client: from, id, key: `read ${from}/${id}` }, query)
  }

  /** Answers the client that waits here for an entry which was applied. */
  #answer({ entry: { index, term, command }, result }: Applied): void {
    if (command.type === 'configure') this.#configured(command.configuration)
    if (index === this.#proposed) this.#gathering.done()
    if (result?.type === 'session-expired')
      this.#context.mark('refused an expired session', { index })
    // Another leader may have replaced the entry that was proposed here.
    const pending = term === this.#term ? this.#pending.get(index) : undefined
    if (pending === undefined || result === undefined) return
    this.#pending.delete(index)
    this.#byKey.delete(pending.key)
    const { client, id, idleMs } = pending
    if (result.type !== 'opened') return this.#reply(client, id, result)
    const opened = { ...result, founding: this.#founding }
    this.#reply(client, id, idleMs === undefined ? opened : { ...opened, idleMs })
  }

  get #founding(): number | undefined {
    return this.#raft.log.configuration.founding
  }

  /**
   * This node stopped leading. All open requests are answered: their commands may still be applied,
   * or not.
   */
  #deposed(): void {
    this.#term = noTerm
    if (this.#changing !== undefined) {
      const { client, id } = this.#changing
      this.#changing = undefined
      this.#reply(client, id, { type: 'deposed' })
    }
    for (const { request } of this.#gathering.clear()) {
      this.#reply(request.client, request.id, { type: 'not-leader', leader: null })
    }
    for (const { read } of this.#gatheringReads.clear()) {
      this.#reading.delete(read.key)
      this.#reply(read.client, read.id, { type: 'not-leader', leader: null })
    }
    this.#byKey.clear()
    if (this.#pending.size === 0) return
    this.#context.mark('left requests open', { open: this.#pending.size })
    for (const { client, id } of this.#pending.values()) {
      this.#reply(client, id, { type: 'deposed' })
    }
    this.#pending.clear()
  }

  /**
   * Gathers a command, unless the same request is open already. Clients repeat requests when the
   * load is high, so a retry must not add load.
   */
  #propose(request: Pending, command: Command): void {
    const { client, id, key } = request
    const known = this.#byKey.get(key)
    if (known !== undefined) {
      known.client = client
      known.id = id
      known.idleMs = request.idleMs
      return
    }
    const to = this.#raft.transferTarget
    if (to !== undefined) return this.#reply(client, id, { type: 'transferring', to })
    const bytes = bytesOf(command, this.#replica.format)
    if (bytes > this.#bytesMax) {
      this.#context.mark('refused a large entry', { bytes })
      return this.#reply(client, id, { type: 'too-large', bytes, bytesMax: this.#bytesMax })
    }
    const hasRoom = command.type !== 'operate' || this.#raft.hasRoomFor(bytes)
    if (!this.#mayOvertake(command) && this.#isFull(client, id, hasRoom)) return
    this.#gathering.add({ request, command, bytes })
    this.#byKey.set(key, request)
  }

  /**
   * Answers a read once this node has applied all committed entries. A retry replaces the read that
   * it repeats.
   */
  #read(read: Pending, query: unknown, op?: unknown): void {
    const { client, id, key } = read
    const known = this.#reading.get(key)
    if (known !== undefined) {
      known.client = client
      known.id = id
      return
    }
    if (this.#isFull(client, id)) return
    this.#reading.set(key, read)
    // With a lease, or on a follower, this node asks no questions that several reads could share.
    if (this.#raft.role === 'leader' && this.#reads === 'index') {
      this.#gatheringReads.add({ read, query, op })
    } else this.#ask(read, query)
  }

  #ask(read: Pending, query: unknown, onAnswered?: () => void): void {
    this.#raft.read((mayRead) => {
      this.#reading.delete(read.key)
      onAnswered?.()
      if (mayRead) this.#answerRead(read.client, read.id, query)
      else this.#reply(read.client, read.id, { type: 'deposed' })
    })
  }

  #answerRead(client: NodeId, id: number, query: unknown): void {
    const now = this.#raft.role === 'leader' ? this.#raft.time : this.#replica.time
    this.#reply(client, id, { type: 'applied', value: this.#replica.machine.query(query, now) })
  }

  /** A sign of life has places beyond all others. A lease must not end because other clients write much. */
  #mayOvertake(command: Command): boolean {
    if (command.type !== 'operate' || this.open >= 3 * this.#max) return false
    return this.#replica.format.isUrgent?.(command.op) === true
  }

  /** Beyond the usual places there are as many again, for one request of each starving client. */
  #hasPlaceFor(client: NodeId): boolean {
    if (this.open < this.#max) return true
    return this.open < 2 * this.#max && this.#starvation.isStarving(client, this.#context.elapsed())
  }

  #isFull(client: NodeId, id: number, hasRoom = true): boolean {
    if (hasRoom && this.#hasPlaceFor(client)) {
      this.#starvation.accepted(client)
      return false
    }
    this.#starvation.refused(client, this.#context.elapsed())
    this.#context.mark('refused an overload', { open: this.open })
    this.#reply(client, id, { type: 'overloaded' })
    return true
  }

  #reply(to: NodeId, re: number, result: ClientResult): void {
    this.#context.send(to, { type: 'ClientReply', re, result })
  }
}

/** Why a node takes no proposals: it does not lead, or transfers leadership. */
function refusalOf(raft: Raft): ClientResult {
  const to = raft.transferTarget
  if (to !== undefined) return { type: 'transferring', to }
  const refusal = { type: 'not-leader', leader: raft.leader ?? null } as const
  const placed = raft.log.configuration.addresses.find(({ id }) => id === raft.leader)
  return placed === undefined ? refusal : { ...refusal, address: placed.address }
}

function keyOf({ client, seq }: Session): string {
  return `${client}/${seq}`
}

/** Lets a follower forget its leader, or says why it may not. */
function forgetLeader(raft: Raft): ClientResult {
  if (raft.forgetLeader()) return { type: 'leader-forgotten' }
  if (raft.role === 'leader') {
    const text = 'this node leads: ask it to transfer leadership, or ask its followers'
    return { type: 'forget-refused', code: 'leads', text }
  }
  const text = "reads 'lease' rely on followers that keep to their leader: wait an election timeout"
  return { type: 'forget-refused', code: 'reads-by-lease', text }
}
