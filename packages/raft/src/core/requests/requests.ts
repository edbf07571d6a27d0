import { type Context, type Milliseconds, type NodeId, unreachable } from '@lockstep/process'
import type { Command, Session } from '../command.ts'
import type { Applied } from '../replication/commitment.ts'
import type { RaftConfig } from '../config.ts'
import { isJoint } from '../configuration.ts'
import { bytesOf } from '../entry-bytes.ts'
import { Batcher } from './batcher.ts'
import type {
  AdminRequest,
  ClientMessage,
  ClientRead,
  ClientReply,
  ClientRequest,
  ClientResult,
} from '../messages.ts'
import type { Raft } from '../raft.ts'
import type { Replica } from '../replica.ts'
import { StarvationTracker } from './starvation.ts'
import { type LogIndex, noIndex, noTerm, type Term } from '../term.ts'

/** A pending request. A retry replaces the original. */
interface PendingRequest {
  client: NodeId
  id: number
  /** A retry has the same key. */
  readonly key: string
  /** For a session that follows another one: how long that one had been idle. */
  idleMs?: Milliseconds | undefined
}

/** A command waiting to be batched. */
interface Proposal {
  readonly request: PendingRequest
  readonly command: Command
  readonly bytes: number
}

/** A read waiting to be batched. */
interface Read {
  readonly read: PendingRequest
  readonly query: unknown
  /** The command that contains the query, if any. */
  readonly op: unknown
}

/** The linger timers of proposals and reads. */
export const proposalTimer = 'linger'
export const readTimer = 'linger for reads'

/** A ReadIndex round is faster than an append, so reads linger for this fraction of `lingerMs`. */
const readShare = 0.25

const superseded: ClientResult = {
  type: 'change-refused',
  code: 'change-under-way',
  text: 'another change came while this one waited for its voters to catch up; ask again once that is done',
}

const needsUpgrade: ClientResult = {
  type: 'malformed',
  text: 'the command needs all members to be upgraded',
}

/** A proposed membership change. */
interface PendingChange {
  client: NodeId
  id: number
  readonly text: string
}

/**
 * Tracks client requests from arrival to response.
 *
 * A leader responds to a command after applying it. A response may report success only after the commit, and
 * a definite failure only if nothing was proposed. A deposed leader responds to its pending requests with
 * `deposed`.
 *
 * A query needs no log entry. The leader serves it from its state after confirming its leadership (thesis
 * §6.4). A follower serves it too, if the client allows that, and otherwise redirects to the leader.
 */
export class Requests {
  readonly #context: Context<ClientReply>
  readonly #raft: Raft
  readonly #replica: Replica
  readonly #max: number
  readonly #bytesMax: number
  readonly #reads: RaftConfig['reads']
  /** By the index of the command's entry. */
  readonly #pending = new Map<LogIndex, PendingRequest>()
  readonly #byKey = new Map<string, PendingRequest>()
  /** The pending membership change. A retry replaces it. */
  #pendingChange: PendingChange | undefined
  readonly #starvation = new StarvationTracker()
  readonly #proposalBatcher: Batcher<Proposal>
  readonly #readBatcher: Batcher<Read>
  /** The newest entry that was proposed here. */
  #proposed: LogIndex = noIndex
  /** The term in which the pending requests were accepted; `noTerm` without any. */
  #term: Term = noTerm

  constructor(context: Context<ClientReply>, config: RaftConfig, replica: Replica, raft: Raft) {
    this.#context = context
    this.#raft = raft
    this.#replica = replica
    this.#max = config.pendingMax
    this.#bytesMax = config.entryBytesMax
    this.#reads = config.reads
    this.#proposalBatcher = new Batcher(context, proposalTimer, config.lingerMs)
    this.#readBatcher = new Batcher(context, readTimer, readShare * config.lingerMs)
  }

  /** The reads that wait for the leader to be confirmed, by key. */
  readonly #pendingReads = new Map<string, PendingRequest>()

  /** The number of pending requests. */
  get open(): number {
    return this.#pending.size + this.#proposalBatcher.size + this.#pendingReads.size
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

  /** A lower bound on a session's idle time; 0 unless this node knows that it has expired. */
  #idleMsOf(session: LogIndex): Milliseconds {
    const { sessions } = this.#replica
    const hasEnded = session <= this.#raft.applied && sessions.get(session) === undefined
    return hasEnded ? Math.max(0, Math.floor(this.#raft.time - sessions.endedUse)) : 0
  }

  #operate(from: NodeId, { id, session, op, founding: clusterId }: ClientRequest): void {
    const { machine, format } = this.#replica
    // Another cluster may have a session with the same ID, and results of other commands.
    if (clusterId !== undefined && clusterId !== this.#clusterId)
      return this.#reply(from, id, { type: 'session-expired' })
    const refused = machine.refuse?.(op)
    if (refused !== undefined) return this.#reply(from, id, { type: 'applied', value: refused })
    const request = { client: from, id, key: keyOf(session) }
    const query = this.#reads === 'log' ? undefined : format.queryIn(op)
    if (query !== undefined) return this.#read(request, query, op)
    const cached = this.#replica.settled(session)
    if (cached?.type === 'applied') {
      this.#context.mark('answered a retry from the session', session)
      return this.#reply(from, id, cached)
    }
    if ((format.logVersionFor?.(op) ?? 0) > this.#replica.logVersion)
      return this.#reply(from, id, this.#hasAppliedOwnEntry ? needsUpgrade : { type: 'overloaded' })
    this.#propose(request, { type: 'operate', session, op })
  }

  /** Until then, a new leader may not have applied the entry that upgraded the log, and its clients must retry. */
  get #hasAppliedOwnEntry(): boolean {
    const { log, applied, term } = this.#raft
    return log.termAt(applied) === term
  }

  /** The leader's immediate response; `undefined` if the client must wait for a commit. */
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
        if (this.#pendingChange?.client === client && this.#pendingChange.text === text) {
          this.#pendingChange.id = request.id
          return undefined
        }
        const to = raft.transferTarget
        if (to !== undefined) return { type: 'transferring', to }
        // The change before this one may have been committed earlier in this turn.
        for (const one of raft.takeApplied()) this.#onApplied(one)
        const { planned } = raft
        const refusal = raft.change(request.change)
        if (planned !== undefined && planned !== raft.planned) this.#completeChange(superseded)
        if (refusal !== undefined) return { type: 'change-refused', ...refusal }
        this.#pendingChange = { client, id: request.id, text }
        return undefined
      }
      default:
        return unreachable(request)
    }
  }

  /** Responds to the pending membership change, if there is one. */
  #completeChange(result: ClientResult): void {
    if (this.#pendingChange === undefined) return
    const { client, id } = this.#pendingChange
    this.#pendingChange = undefined
    this.#reply(client, id, result)
  }

  /**
   * Responds to the applied commands, then submits the batches of proposals and reads that are due. Called at
   * the end of a turn.
   */
  flush(): void {
    const applied = this.#raft.takeApplied()
    if (this.#term === noTerm) return
    for (const one of applied) this.#onApplied(one)
    if (this.#raft.role !== 'leader' || this.#raft.term !== this.#term) this.#deposed()
    this.#proposeBatch()
    const reads = this.#readBatcher.take()
    if (reads.length === 0) return
    for (const [index, { read, query }] of reads.entries()) {
      this.#submitRead(read, query, () => {
        if (index === 0)
          this.#replica.machine.prefetch?.(
            reads.map(({ op }) => op).filter((op) => op !== undefined),
          )
        if (index === reads.length - 1) this.#readBatcher.done()
      })
    }
  }

  #proposeBatch(): void {
    for (const { request, command, bytes } of this.#proposalBatcher.take()) {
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

  /** A linger timer fired. */
  lingered(timer: typeof proposalTimer | typeof readTimer): void {
    if (timer === proposalTimer) this.#proposalBatcher.timedOut()
    else this.#readBatcher.timedOut()
  }

  /** Serves a query from this node's state: immediately, or once it has applied all committed entries. */
  #readHere(from: NodeId, { id, op: query, from: when }: ClientRead): void {
    const refused = this.#replica.machine.refuse?.(query)
    if (refused !== undefined) return this.#reply(from, id, { type: 'applied', value: refused })
    if (when === 'stale') return this.#serveRead(from, id, query)
    if (this.#raft.leader === undefined) return this.#reply(from, id, refusalOf(this.#raft))
    this.#read({ client: from, id, key: `read ${from}/${id}` }, query)
  }

  /** Responds to the client that waits for an applied entry, if any. */
  #onApplied({ entry: { index, term, command }, result }: Applied): void {
    if (command.type === 'configure' && !isJoint(command.configuration))
      this.#completeChange({ type: 'changed', configuration: command.configuration })
    if (index === this.#proposed) this.#proposalBatcher.done()
    if (result?.type === 'session-expired')
      this.#context.mark('refused an expired session', { index })
    // Another leader may have replaced the entry that was proposed here.
    const pending = term === this.#term ? this.#pending.get(index) : undefined
    if (pending === undefined || result === undefined) return
    this.#pending.delete(index)
    this.#byKey.delete(pending.key)
    const { client, id, idleMs } = pending
    if (result.type !== 'opened') return this.#reply(client, id, result)
    const opened = { ...result, founding: this.#clusterId }
    this.#reply(client, id, idleMs === undefined ? opened : { ...opened, idleMs })
  }

  get #clusterId(): number | undefined {
    return this.#raft.log.configuration.founding
  }

  /** Responds to all pending requests after losing leadership. Their commands may or may not be applied. */
  #deposed(): void {
    this.#term = noTerm
    this.#completeChange({ type: 'deposed' })
    for (const { request } of this.#proposalBatcher.clear()) {
      this.#reply(request.client, request.id, { type: 'not-leader', leader: null })
    }
    for (const { read } of this.#readBatcher.clear()) {
      this.#pendingReads.delete(read.key)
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
   * Queues a command, unless the same request is already pending. Clients retry under high load, so a retry
   * must not add load.
   */
  #propose(request: PendingRequest, command: Command): void {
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
    if (!this.#hasPriority(command) && this.#isFull(client, id, hasRoom)) return
    const calls = command.type === 'operate' ? this.#replica.format.callsIn?.(command.op) : 1
    this.#proposalBatcher.add({ request, command, bytes }, calls)
    this.#byKey.set(key, request)
  }

  /** Serves a read once this node has applied all committed entries. A retry replaces the original. */
  #read(read: PendingRequest, query: unknown, op?: unknown): void {
    const { client, id, key } = read
    const known = this.#pendingReads.get(key)
    if (known !== undefined) {
      known.client = client
      known.id = id
      return
    }
    if (this.#isFull(client, id)) return
    this.#pendingReads.set(key, read)
    // With a lease, or on a follower, there is no confirmation round to batch reads for.
    if (this.#raft.role === 'leader' && this.#reads === 'index') {
      this.#readBatcher.add({ read, query, op })
    } else this.#submitRead(read, query)
  }

  #submitRead(read: PendingRequest, query: unknown, onReady?: () => void): void {
    this.#raft.read((mayRead) => {
      this.#pendingReads.delete(read.key)
      onReady?.()
      if (mayRead) this.#serveRead(read.client, read.id, query)
      else this.#reply(read.client, read.id, { type: 'deposed' })
    })
  }

  #serveRead(client: NodeId, id: number, query: unknown): void {
    const now = this.#raft.role === 'leader' ? this.#raft.time : this.#replica.time
    this.#reply(client, id, { type: 'applied', value: this.#replica.machine.query(query, now) })
  }

  /** Keep-alives have reserved capacity, so that other clients' writes cannot make a lease expire. */
  #hasPriority(command: Command): boolean {
    if (command.type !== 'operate' || this.open >= 3 * this.#max) return false
    return this.#replica.format.isUrgent?.(command.op) === true
  }

  /** Beyond `pendingMax` there are as many slots again, for one request per starving client. */
  #hasSlotFor(client: NodeId): boolean {
    if (this.open < this.#max) return true
    return this.open < 2 * this.#max && this.#starvation.isStarving(client, this.#context.elapsed())
  }

  #isFull(client: NodeId, id: number, hasRoom = true): boolean {
    if (hasRoom && this.#hasSlotFor(client)) {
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

/** Why a node accepts no proposals: it is not the leader, or is transferring leadership. */
function refusalOf(raft: Raft): ClientResult {
  const to = raft.transferTarget
  if (to !== undefined) return { type: 'transferring', to }
  const refusal = { type: 'not-leader', leader: raft.leader ?? null } as const
  const leader = raft.log.configuration.addresses.find(({ id }) => id === raft.leader)
  return leader === undefined ? refusal : { ...refusal, address: leader.address }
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
