import {
  type Message,
  type Milliseconds,
  type NodeId,
  type Port,
  type Reply,
  type Signal,
  unlessAborted,
} from '@lockstep/process'
import { checkOptions, type OptionRule, type OptionRules, option } from '@lockstep/process/async'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { wrongIn } from '@lockstep/process/validation'
import { raftDefaults } from '../config.ts'
import type { Configuration, MembershipChange } from '../configuration.ts'
import { operationBytes } from '../entry-bytes.ts'
import { completeFormat, type Format } from '../format.ts'
import type { ClientResult } from '../messages.ts'
import type { LogIndex } from '../term.ts'
import { resultIn, validateCommand, validateQuery, validateRequest } from '../validate.ts'
import { AnyNodeReader } from './any-node-reader.ts'
import {
  type CallOptions,
  type ChangeOptions,
  countdown,
  type ReadOptions,
  withinLimits,
} from './call-options.ts'
import { KnownNodes } from './known-nodes.ts'
import { type RetryOptions, LeaderSearch } from './leader-search.ts'
import { type MembershipOutcome, membershipOutcome, retryWindowOf } from './membership-outcome.ts'
import { SilentNodes } from './silent-nodes.ts'
import { StopConditions, transientCodes } from './stop-conditions.ts'
import { serializeOpen } from './serialize-open.ts'
import {
  type CallResult,
  type Failure,
  type FailureCode,
  failed,
  failureOf,
  malformed,
  type Outcome,
  unknownAfter,
} from './outcome.ts'
import { Window } from './window.ts'

/** The delay before retrying a membership change. */
const changeRetryMs: Milliseconds = 100

/** The leader's clock may run this many times as fast as the client's. */
const clockRateMax = 4

/** The outcome of a command that timed out before it was sent. */
const timedOut: Failure = failureOf({ result: undefined, maybeProposed: true })

/** A client's seed nodes, timeouts and limits. */
export interface RaftClientOptions {
  /** The seed nodes: some or all members of the cluster. The client discovers the rest. */
  readonly nodes: readonly NodeId[]
  /** The timeout of one command, including retries; 5000 by default. */
  readonly timeoutMs?: Milliseconds
  /**
   * The timeout of one attempt, after which the next node is tried; 500 by default. A silent node is skipped for a
   * while. From its second silence on, a command waits twice as long for it each time, so that a slow cluster is
   * not flooded.
   */
  readonly attemptTimeoutMs?: Milliseconds
  /** The mean delay between attempts while no leader is known; 20 by default. */
  readonly backoffMs?: Milliseconds
  /**
   * The maximum number of in-flight commands; 64 by default. Further commands are queued. Must not exceed the
   * nodes' `sessionWindow`.
   */
  readonly pipelineMax?: number
  /**
   * The `entryBytesMax` of the nodes, if it is not the default. A larger command is refused before
   * it is sent, because a message that is too large never arrives.
   */
  readonly entryBytesMax?: number
  /** @deprecated A setting of the store's client: use `StoreClientOptions.watchWaitMs`. */
  readonly watchWaitMs?: Milliseconds
  /**
   * Once this signal is aborted, the client sends no more requests. In-flight commands end with their current
   * attempt; close the client's port to end that immediately.
   */
  readonly signal?: Pick<Signal, 'aborted'>
}

const time: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

/** Validation rules for the options of every client. */
export const clientRules: OptionRules<RaftClientOptions> = {
  nodes: option.required(option.list),
  timeoutMs: time,
  attemptTimeoutMs: time,
  backoffMs: time,
  pipelineMax: option.number({ min: 0 }),
  entryBytesMax: option.number({ min: 0 }),
  watchWaitMs: time,
  signal: option.any,
}

/** The data that all commands of one session share. */
interface Session {
  readonly name: LogIndex
  /** The ID of the cluster that opened it. */
  readonly founding: number | undefined
  readonly window: Window
  /**
   * For an expired session: an upper bound on when it last applied a command, on the client's clock.
   * `undefined` until the leader has reported it.
   */
  lastUseMax?: Milliseconds
}

/** A command's slot in its session's window. */
interface Slot {
  readonly session: Session
  readonly seq: number
}

/** Called with a free slot, or with `undefined` if the session has expired. */
type Waiter = (slot: Slot | undefined) => void

/** The calls of `RaftClient`, returning outcomes instead of rejecting. */
export class TryRaftClient<Command = unknown, Result = unknown, Query = unknown> {
  readonly #port: Port
  readonly #format: Format
  /** The known nodes, shared with clients that are built on this one. */
  readonly nodes: KnownNodes
  readonly #leader: LeaderSearch
  readonly #any: AnyNodeReader
  readonly #timeoutMs: Milliseconds
  readonly #pipelineMax: number
  readonly #entryBytesMax: number
  readonly #stopConditions: StopConditions
  #session: Session | undefined
  /** The session that expired last, until another one is open. */
  #expired: Session | undefined
  /**
   * The pending session request. It resolves with `undefined` on success, and otherwise with the failure for
   * the commands that wait for it.
   */
  #opening: Promise<Failure | undefined> | undefined
  /** The commands that wait for a slot, in FIFO order. */
  readonly #waiting: Waiter[] = []
  /** Queued keep-alives, which take priority. */
  readonly #urgent: Waiter[] = []

  /** `format` is the state machine's serialization format, if it has one. */
  constructor(
    port: Port,
    options: RaftClientOptions,
    format?: Partial<Format<Command, Result, unknown, Query>>,
  ) {
    checkOptions(options, clientRules)
    const { nodes, attemptTimeoutMs = 500, backoffMs = 20, signal } = options
    const complete = completeFormat(format)
    this.#timeoutMs = options.timeoutMs ?? 5000
    // A read must be able to find new members before its timeout, even right after the last refresh.
    const refreshIntervalMs = Math.min(this.#timeoutMs, 5000) / 2
    this.nodes = new KnownNodes(nodes, port, refreshIntervalMs, () => this.members())
    this.#stopConditions = new StopConditions(port, this.nodes, signal)
    const retry: RetryOptions = {
      attemptTimeoutMs,
      backoffMs,
      stopConditions: this.#stopConditions,
      silentNodes: new SilentNodes(port, attemptTimeoutMs),
      resultIn: (reply: Reply): ClientResult | undefined => resultIn(reply, complete),
    }
    this.#port = port
    this.#format = complete
    this.#leader = new LeaderSearch(port, this.nodes, retry)
    this.#any = new AnyNodeReader(port, this.nodes, retry)
    this.#pipelineMax = options.pipelineMax ?? 64
    this.#entryBytesMax = options.entryBytesMax ?? raftDefaults.entryBytesMax
  }

  /** The conditions that stop this client's retries early. */
  get obstacles(): StopConditions {
    return this.#stopConditions
  }

  /** Proposes a command, waiting for a free in-flight slot if necessary. The value is the state machine's result. */
  async propose(command: Command, options?: CallOptions): Promise<Outcome<Result>> {
    warnOfMisspelling(options, ['signal', 'timeoutMs'])
    const refusal = this.refusalOf(command)
    if (refusal !== undefined) return refusal
    const signal = options?.signal
    let deadline = this.#deadlineOf(options)
    for (;;) {
      const session = this.#session
      if (session === undefined) {
        const failure = await this.#open(deadline, options)
        if (failure !== undefined) return this.#stopConditions.explained(failure, signal)
        continue
      }
      let slot = this.#trySlot(session)
      if (slot === undefined) {
        const queue = this.#format.isUrgent?.(command) === true ? this.#urgent : this.#waiting
        const granted = await this.#waitForSlot(queue, deadline, options)
        if (granted === 'cancelled') return this.#stopConditions.explained(timedOut, signal)
        if (options?.timeoutMs === undefined) deadline = this.#deadlineOf(options)
        if (granted === undefined) continue
        slot = granted
      }
      const sentAt = this.#port.elapsed()
      const response = await this.#leader.send(requestOf(slot, command), deadline, signal)
      let outcome = this.#complete(slot, command, response)
      if (outcome === undefined && this.#format.queryIn(command) === undefined) {
        const isUnapplied = await this.#wasIdleSince(slot.session, sentAt, deadline, options)
        if (!isUnapplied) outcome = unknownAfter(response)
      }
      if (outcome === undefined) continue
      return outcome.type === 'ok' ? outcome : this.#stopConditions.explained(outcome, signal)
    }
  }

  /** Runs a read-only query on any node. */
  async query(query: Query, options?: ReadOptions): Promise<Outcome<Result>> {
    warnOfMisspelling(options, ['signal', 'timeoutMs', 'from'])
    const problem = validateQuery(query, this.#format)
    if (problem !== undefined) return malformed(wrongIn('the query', problem))
    const request = { type: 'ClientRead', op: query, from: options?.from ?? 'any' }
    const response = await this.#any.send(request, this.#deadlineOf(options), options?.signal)
    return (valueIn(response) ?? this.#failureOf(response, options)) as Outcome<Result>
  }

  /** Asks the leader to transfer leadership to another voter. Succeeds once the transfer has begun. */
  async transferLeadership(
    to: NodeId,
    options?: CallOptions,
  ): Promise<Outcome<undefined, FailureCode | 'unknown-member'>> {
    warnOfMisspelling(options, ['signal', 'timeoutMs'])
    const request = { type: 'TransferLeadership', to }
    const response = await this.#callLeader(request, options)
    if (response.result?.type === 'transferring') return { type: 'ok', value: undefined }
    if (response.maybeProposed)
      return this.#stopConditions.explained<FailureCode>(unknownAfter(response), options?.signal)
    if (response.result?.type !== 'unknown-member') return this.#failureOf(response, options)
    return failed('unknown-member', `${to} is not a voter`)
  }

  /** Applies all steps of a membership change together. */
  async changeMembership(
    change: MembershipChange,
    options: ChangeOptions = {},
  ): Promise<MembershipOutcome> {
    warnOfMisspelling(options, ['signal', 'timeoutMs', 'patienceMs'])
    const { patienceMs = 0, timeoutMs = Number.POSITIVE_INFINITY, signal } = options
    const request = { type: 'ChangeMembership', change }
    const began = this.#port.elapsed()
    const remainingOptions = countdown(options, this.#port)
    for (;;) {
      const outcome = membershipOutcome(await this.#callLeader(request, remainingOptions()))
      if (outcome.type === 'ok') {
        this.nodes.learn(outcome.value)
        return outcome
      }
      const retryWindowMs = Math.min(
        patienceMs,
        timeoutMs - changeRetryMs,
        retryWindowOf(outcome.code),
      )
      if (this.#port.elapsed() - began >= retryWindowMs)
        return this.#stopConditions.explained(outcome, signal)
      await unlessAborted(this.#port.sleep(changeRetryMs), signal)
    }
  }

  /** The members of the cluster, according to its leader. */
  async members(options?: CallOptions): Promise<Outcome<Configuration>> {
    warnOfMisspelling(options, ['signal', 'timeoutMs'])
    const response = await this.#callLeader({ type: 'Members' }, options)
    if (response.result?.type !== 'members') return this.#failureOf(response, options)
    this.nodes.learn(response.result.configuration)
    return { type: 'ok', value: response.result.configuration }
  }

  /** Sends the leader a request that needs no session. A malformed request is not sent. */
  #callLeader(request: Message, options: CallOptions | undefined): Promise<CallResult> {
    const problem = validateRequest({ ...request, id: 0 }, this.#format)
    if (problem === undefined)
      return this.#leader.send(request, this.#deadlineOf(options), options?.signal)
    const text = wrongIn('the request', problem)
    return Promise.resolve({ result: { type: 'malformed', text }, maybeProposed: false })
  }

  #failureOf(response: CallResult, options: CallOptions | undefined): Failure {
    return this.#stopConditions.explained(failureOf(response), options?.signal)
  }

  /** Validates a command locally. Returns why every node would reject it, or `undefined`. */
  refusalOf(command: Command): Failure | undefined {
    const problem = validateCommand(command, this.#format)
    if (problem !== undefined) return malformed(wrongIn('the command', problem))
    const bytes = operationBytes(command, this.#format)
    const bytesMax = this.#entryBytesMax
    if (bytes <= bytesMax) return undefined
    return failureOf({ result: { type: 'too-large', bytes, bytesMax }, maybeProposed: false })
  }

  #deadlineOf(options: CallOptions | undefined): Milliseconds {
    return this.#port.elapsed() + (options?.timeoutMs ?? this.#timeoutMs)
  }

  /** Frees a command's slot and returns its outcome; `undefined` if the session expired and no attempt was lost. */
  #complete(
    { session, seq }: Slot,
    op: Command,
    response: CallResult,
  ): Outcome<Result> | undefined {
    const { result } = response
    session.window.end(seq)
    if (result?.type === 'session-expired' && this.#session === session) {
      this.#session = undefined
      this.#expired = session
    }
    this.#wake()
    const value = valueIn(response)
    if (value !== undefined) return value as Outcome<Result>
    if (response.maybeProposed && this.#format.queryIn(op) === undefined)
      return unknownAfter(response)
    return result?.type === 'session-expired' ? undefined : failureOf(response)
  }

  /**
   * Whether an expired session has applied nothing since a command was first sent. Only then may the command
   * be retried in a new session. The rejection alone does not prove it:
   *
   * 1. The network duplicates the request. The first copy is applied, and its response is lost.
   * 2. The session is evicted, because there are too many.
   * 3. The second copy is rejected as `session-expired`, which is all that the client sees.
   */
  async #wasIdleSince(
    expired: Session,
    sentAt: Milliseconds,
    deadline: Milliseconds,
    options: CallOptions | undefined,
  ): Promise<boolean> {
    while (expired.lastUseMax === undefined) {
      if ((await this.#open(deadline, options)) !== undefined) return false
    }
    return expired.lastUseMax < sentAt
  }

  /**
   * Opens a session, with one request for all waiting commands. Returns the failure, if any. One call's
   * timeout or abort does not cancel the request, because other calls share it.
   */
  #open(deadline: Milliseconds, options: CallOptions | undefined): Promise<Failure | undefined> {
    const until = options?.timeoutMs === undefined ? deadline : this.#deadlineOf({})
    this.#opening ??= serializeOpen(this.#port, () => this.#openOnce(until))
    if (options === undefined) return this.#opening
    return withinLimits(this.#opening, options, deadline, this.#port).then((ended) => {
      if (ended === undefined) return timedOut
      const isTransient = transientCodes.includes(ended.value?.code ?? '')
      const mayContinue =
        options.timeoutMs !== undefined && this.#stopConditions.to(options.signal) === undefined
      return isTransient && mayContinue ? undefined : ended.value
    })
  }

  async #openOnce(deadline: Milliseconds): Promise<Failure | undefined> {
    const expired = this.#expired
    const plain = { type: 'OpenSession' }
    const request = expired === undefined ? plain : { ...plain, after: expired.name }
    let response = await this.#leader.send(request, deadline)
    // An older node does not know `after`.
    if (response.result?.type === 'malformed' && request !== plain) {
      response = await this.#leader.send(plain, deadline)
    }
    this.#opening = undefined
    const { result } = response
    if (result?.type !== 'opened') return failureOf(response)
    const { session: name, founding: clusterId, idleMs = Infinity } = result
    if (expired !== undefined) {
      // A session of another cluster has applied nothing in this one.
      const atLeastMs = clusterId === expired.founding ? idleMs / clockRateMax : Infinity
      expired.lastUseMax = this.#port.elapsed() - atLeastMs
      this.#expired = undefined
    }
    this.nodes.foundedAs(clusterId)
    this.#session = { name, founding: clusterId, window: new Window(this.#pipelineMax) }
    return undefined
  }

  /** Assigns a sequence number; `undefined` if the command must queue. */
  #trySlot(session: Session): Slot | undefined {
    if (this.#waiting.length > 0 || !session.window.hasRoom) return undefined
    return { session, seq: session.window.begin() }
  }

  /**
   * Waits for a free slot; `undefined` if the session has expired, `cancelled` if the call timed out or was
   * aborted.
   */
  #waitForSlot(
    queue: Waiter[],
    deadline: Milliseconds,
    options: CallOptions | undefined,
  ): Promise<Slot | undefined | 'cancelled'> {
    const granted = new Promise<Slot | undefined>((resolve) => queue.push(resolve))
    if (options === undefined) return granted
    const waiter = queue.at(-1)
    return withinLimits(granted, options, deadline, this.#port).then(async (ended) => {
      const position = ended === undefined ? queue.findIndex((one) => one === waiter) : -1
      // An assigned slot must be freed later, even if it arrived at the last moment.
      if (position < 0) return granted
      queue.splice(position, 1)
      return 'cancelled'
    })
  }

  /** Hands free slots to queued commands, or wakes them all to open a new session. */
  #wake(): void {
    const session = this.#session
    while (session?.window.hasRoom !== false) {
      const next = this.#urgent.shift() ?? this.#waiting.shift()
      if (next === undefined) return
      next(session && { session, seq: session.window.begin() })
    }
  }
}

/** Each attempt acknowledges the responses received so far, which an overloaded session may be waiting for. */
function requestOf(
  { session: { name, founding: clusterId, window }, seq }: Slot,
  op: unknown,
): () => Message {
  return () => {
    const session = { client: name, seq, received: window.received }
    return { type: 'ClientRequest', session, op, founding: clusterId } as Message
  }
}

/** The state machine's result; `undefined` if there is none. */
function valueIn({ result }: CallResult): (Outcome & { readonly type: 'ok' }) | undefined {
  return result?.type === 'applied' ? { type: 'ok', value: result.value } : undefined
}
