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
import { wrongIn } from '@lockstep/process/validation'
import { raftDefaults } from '../config.ts'
import type { Configuration, MembershipChange } from '../configuration.ts'
import { operationBytes } from '../entry-bytes.ts'
import { completeFormat, type Format } from '../format.ts'
import type { ClientResult } from '../messages.ts'
import type { LogIndex } from '../term.ts'
import { resultIn, wrongWithCommand, wrongWithQuery, wrongWithRequest } from '../validate.ts'
import { AnyNode } from './any-node.ts'
import {
  type CallOptions,
  type ChangeOptions,
  countdown,
  type ReadOptions,
  withinLimits,
} from './call-options.ts'
import { KnownNodes } from './known-nodes.ts'
import { type Asking, LeaderSearch } from './leader-search.ts'
import { type MembershipOutcome, membershipOutcome, passesIn } from './membership-outcome.ts'
import { Obstacles, passingCodes } from './obstacles.ts'
import { inOpeningOrder } from './opening-order.ts'
import {
  type Answer,
  type Failure,
  type FailureCode,
  failed,
  failureOf,
  malformed,
  type Outcome,
  unknownAfter,
} from './outcome.ts'
import { Window } from './window.ts'

/** How long the client waits before it asks again for a change of the members. */
const changeAgainMs: Milliseconds = 100

/** The leader's clock may run this many times as fast as the client's. */
const clockRateMax = 4

/** The outcome of a command whose time was over before it was sent. */
const late: Failure = failureOf({ result: undefined, maybe: true })

/** The nodes that a client asks, and how patiently. */
export interface RaftClientOptions {
  /**
   * The nodes to ask first: all members of the cluster, or some of them. The client learns the
   * others from them.
   */
  readonly nodes: readonly NodeId[]
  /** How long one command may take over all its attempts; 5000 if not given. */
  readonly timeoutMs?: Milliseconds
  /**
   * How long one node may take to answer before the next one is asked; 500 if not given. It doubles
   * with every attempt of a command that got no answer, so that a slow cluster is not flooded.
   */
  readonly attemptTimeoutMs?: Milliseconds
  /** The mean pause before another attempt when no leader is known; 20 if not given. */
  readonly backoffMs?: Milliseconds
  /**
   * How many commands may be open at a time; 64 if not given. Further commands wait for their turn.
   * At most the `sessionWindow` of the nodes.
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
   * Once this signal is aborted, the client asks no node any more. Its open commands end as soon as
   * the current call to a node ends. Close the port of the client to end that call at once.
   */
  readonly signal?: Pick<Signal, 'aborted'>
}

const time: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

/** The rules for the options of every client. */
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
  /** The cluster that opened it. */
  readonly founding: number | undefined
  readonly window: Window
  /**
   * Once it has expired: it applied no command after this time, by the client's clock. `undefined`
   * until the leader has said so.
   */
  lastUseMax?: Milliseconds
}

/** A place among the open commands. */
interface Slot {
  readonly session: Session
  readonly seq: number
}

/** Gets a place, or `undefined` when the session is gone. */
type Waiter = (slot: Slot | undefined) => void

/** The calls of `RaftClient` with their outcomes as values. No method rejects. */
export class TryRaftClient<Command = unknown, Result = unknown, Query = unknown> {
  readonly #port: Port
  readonly #format: Format
  /** The nodes that the client knows. A client with questions of its own asks them too. */
  readonly nodes: KnownNodes
  readonly #leader: LeaderSearch
  readonly #any: AnyNode
  readonly #timeoutMs: Milliseconds
  readonly #pipelineMax: number
  readonly #entryBytesMax: number
  /** What ends the calls of this client early. */
  readonly obstacles: Obstacles
  #session: Session | undefined
  /** The session that expired last, until another one is open. */
  #expired: Session | undefined
  /**
   * The open request for a session. It resolves with `undefined` once there is a session, and
   * otherwise with the outcome of the commands that need it.
   */
  #opening: Promise<Failure | undefined> | undefined
  /** The commands that wait for their turn, in their order. */
  readonly #waiting: Waiter[] = []
  /** The signs of life that wait. They come before all others. */
  readonly #urgent: Waiter[] = []

  /** `format` is that of the machine, if it has one. */
  constructor(
    port: Port,
    options: RaftClientOptions,
    format?: Partial<Format<Command, Result, unknown, Query>>,
  ) {
    checkOptions(options, clientRules)
    const { nodes, attemptTimeoutMs = 500, backoffMs = 20, signal } = options
    const complete = completeFormat(format)
    this.#timeoutMs = options.timeoutMs ?? 5000
    // A read must be able to find new members before its timeout, even right after the last search.
    const doubtEveryMs = Math.min(this.#timeoutMs, 5000) / 2
    this.nodes = new KnownNodes(nodes, port, doubtEveryMs, () => this.members())
    this.obstacles = new Obstacles(port, this.nodes, signal)
    const asking: Asking = {
      attemptTimeoutMs,
      backoffMs,
      obstacles: this.obstacles,
      resultIn: (reply: Reply): ClientResult | undefined => resultIn(reply, complete),
    }
    this.#port = port
    this.#format = complete
    this.#leader = new LeaderSearch(port, this.nodes, asking)
    this.#any = new AnyNode(port, this.nodes, asking)
    this.#pipelineMax = options.pipelineMax ?? 64
    this.#entryBytesMax = options.entryBytesMax ?? raftDefaults.entryBytesMax
  }

  /** Proposes a command, once there is room for it. The value is the machine's answer. */
  async propose(command: Command, options?: CallOptions): Promise<Outcome<Result>> {
    const refusal = this.refusalOf(command)
    if (refusal !== undefined) return refusal
    const signal = options?.signal
    let deadline = this.#deadlineOf(options)
    for (;;) {
      const session = this.#session
      if (session === undefined) {
        const failure = await this.#open(deadline, options)
        if (failure !== undefined) return this.obstacles.explained(failure, signal)
        continue
      }
      let slot = this.#take(session)
      if (slot === undefined) {
        const line = this.#format.isUrgent?.(command) === true ? this.#urgent : this.#waiting
        const turn = await this.#turn(line, deadline, options)
        if (turn === 'left') return this.obstacles.explained(late, signal)
        if (options?.timeoutMs === undefined) deadline = this.#deadlineOf(options)
        if (turn === undefined) continue
        slot = turn
      }
      const sentAt = this.#port.elapsed()
      const answer = await this.#leader.ask(requestOf(slot, command), deadline, signal)
      let outcome = this.#end(slot, command, answer)
      if (outcome === undefined && this.#format.queryIn(command) === undefined) {
        const isUnapplied = await this.#wasIdleSince(slot.session, sentAt, deadline, options)
        if (!isUnapplied) outcome = unknownAfter(answer)
      }
      if (outcome === undefined) continue
      return outcome.type === 'ok' ? outcome : this.obstacles.explained(outcome, signal)
    }
  }

  /** Asks any node a question about the state. */
  async query(query: Query, options?: ReadOptions): Promise<Outcome<Result>> {
    const wrong = wrongWithQuery(query, this.#format)
    if (wrong !== undefined) return malformed(wrongIn('the question', wrong))
    const request = { type: 'ClientRead', op: query, from: options?.from ?? 'any' }
    const answer = await this.#any.ask(request, this.#deadlineOf(options), options?.signal)
    return (valueIn(answer) ?? this.#failureOf(answer, options)) as Outcome<Result>
  }

  /** Asks the leader to transfer leadership to another voter. Succeeds once the transfer began. */
  async transferLeadership(
    to: NodeId,
    options?: CallOptions,
  ): Promise<Outcome<undefined, FailureCode | 'unknown-member'>> {
    const request = { type: 'TransferLeadership', to }
    const answer = await this.#askLeader(request, options)
    if (answer.result?.type === 'transferring') return { type: 'ok', value: undefined }
    if (answer.maybe)
      return this.obstacles.explained<FailureCode>(unknownAfter(answer), options?.signal)
    if (answer.result?.type !== 'unknown-member') return this.#failureOf(answer, options)
    return failed('unknown-member', `${to} is not a voter, or leads already`)
  }

  /** Changes the members of the cluster, all steps of a change at once. */
  async changeMembership(
    change: MembershipChange,
    options: ChangeOptions = {},
  ): Promise<MembershipOutcome> {
    const { patienceMs = 0, timeoutMs = Number.POSITIVE_INFINITY, signal } = options
    const request = { type: 'ChangeMembership', change }
    const began = this.#port.elapsed()
    const left = countdown(options, this.#port)
    for (;;) {
      const outcome = membershipOutcome(await this.#askLeader(request, left()))
      if (outcome.type === 'ok') {
        this.nodes.learn(outcome.value)
        return outcome
      }
      const patience = Math.min(patienceMs, timeoutMs - changeAgainMs, passesIn(outcome.code))
      if (this.#port.elapsed() - began >= patience) return this.obstacles.explained(outcome, signal)
      await unlessAborted(this.#port.sleep(changeAgainMs), signal)
    }
  }

  /** The members of the cluster, according to its leader. */
  async members(options?: CallOptions): Promise<Outcome<Configuration>> {
    const answer = await this.#askLeader({ type: 'Members' }, options)
    if (answer.result?.type !== 'members') return this.#failureOf(answer, options)
    this.nodes.learn(answer.result.configuration)
    return { type: 'ok', value: answer.result.configuration }
  }

  /** Asks the leader for something that needs no session. A malformed request is not sent. */
  #askLeader(request: Message, options: CallOptions | undefined): Promise<Answer> {
    const wrong = wrongWithRequest({ ...request, id: 0 }, this.#format)
    if (wrong === undefined)
      return this.#leader.ask(request, this.#deadlineOf(options), options?.signal)
    const text = wrongIn('the request', wrong)
    return Promise.resolve({ result: { type: 'malformed', text }, maybe: false })
  }

  #failureOf(answer: Answer, options: CallOptions | undefined): Failure {
    return this.obstacles.explained(failureOf(answer), options?.signal)
  }

  /** Why no node would take a command; `undefined` if a node may. */
  refusalOf(command: Command): Failure | undefined {
    const wrong = wrongWithCommand(command, this.#format)
    if (wrong !== undefined) return malformed(wrongIn('the command', wrong))
    const bytes = operationBytes(command, this.#format)
    const bytesMax = this.#entryBytesMax
    if (bytes <= bytesMax) return undefined
    return failureOf({ result: { type: 'too-large', bytes, bytesMax }, maybe: false })
  }

  #deadlineOf(options: CallOptions | undefined): Milliseconds {
    return this.#port.elapsed() + (options?.timeoutMs ?? this.#timeoutMs)
  }

  /** Ends a command in its session; `undefined` when the session is gone, and no copy was lost. */
  #end({ session, seq }: Slot, op: Command, answer: Answer): Outcome<Result> | undefined {
    const { result } = answer
    session.window.end(seq)
    if (result?.type === 'session-expired' && this.#session === session) {
      this.#session = undefined
      this.#expired = session
    }
    this.#wake()
    const value = valueIn(answer)
    if (value !== undefined) return value as Outcome<Result>
    if (answer.maybe && this.#format.queryIn(op) === undefined) return unknownAfter(answer)
    return result?.type === 'session-expired' ? undefined : failureOf(answer)
  }

  /**
   * Whether an expired session has applied nothing since a command was first sent. Only then may the
   * command be repeated in a new session. The refusal alone does not say so:
   *
   * 1. The network doubles the request. The first copy is applied, and its answer is lost.
   * 2. The session ends, because there are too many.
   * 3. The second copy is refused as `session-expired`, which is all that the client hears.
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
   * Asks for a session, once for all commands that need it. Returns the outcome of the command if
   * there is none. The limits of one call do not end the request, because other calls wait for it too.
   */
  #open(deadline: Milliseconds, options: CallOptions | undefined): Promise<Failure | undefined> {
    const until = options?.timeoutMs === undefined ? deadline : this.#deadlineOf({})
    this.#opening ??= inOpeningOrder(this.#port, () => this.#openOnce(until))
    if (options === undefined) return this.#opening
    return withinLimits(this.#opening, options, deadline, this.#port).then((ended) => {
      if (ended === undefined) return late
      const mayPass = passingCodes.includes(ended.value?.code ?? '')
      const goesOn =
        options.timeoutMs !== undefined && this.obstacles.to(options.signal) === undefined
      return mayPass && goesOn ? undefined : ended.value
    })
  }

  async #openOnce(deadline: Milliseconds): Promise<Failure | undefined> {
    const expired = this.#expired
    const plain = { type: 'OpenSession' }
    const request = expired === undefined ? plain : { ...plain, after: expired.name }
    let answer = await this.#leader.ask(request, deadline)
    // An older node does not know `after`.
    if (answer.result?.type === 'malformed' && request !== plain) {
      answer = await this.#leader.ask(plain, deadline)
    }
    this.#opening = undefined
    const { result } = answer
    if (result?.type !== 'opened') return failureOf(answer)
    const { session: name, founding, idleMs = Infinity } = result
    if (expired !== undefined) {
      // A session of another cluster has applied nothing in this one.
      const atLeastMs = founding === expired.founding ? idleMs / clockRateMax : Infinity
      expired.lastUseMax = this.#port.elapsed() - atLeastMs
      this.#expired = undefined
    }
    this.nodes.foundedAs(founding)
    this.#session = { name, founding, window: new Window(this.#pipelineMax) }
    return undefined
  }

  /** A number for a command; `undefined` when it must wait. */
  #take(session: Session): Slot | undefined {
    if (this.#waiting.length > 0 || !session.window.hasRoom) return undefined
    return { session, seq: session.window.begin() }
  }

  /** Waits for room among the open commands; `undefined` when the session is gone. */
  #turn(
    line: Waiter[],
    deadline: Milliseconds,
    options: CallOptions | undefined,
  ): Promise<Slot | undefined | 'left'> {
    const turn = new Promise<Slot | undefined>((resolve) => line.push(resolve))
    if (options === undefined) return turn
    const waiter = line.at(-1)
    return withinLimits(turn, options, deadline, this.#port).then(async (ended) => {
      const place = ended === undefined ? line.findIndex((one) => one === waiter) : -1
      // A number that was given out must be ended, also if it came in the last moment.
      if (place < 0) return turn
      line.splice(place, 1)
      return 'left'
    })
  }

  /** A command ended: the room goes to those that wait, or they ask for a new session. */
  #wake(): void {
    const session = this.#session
    while (session?.window.hasRoom !== false) {
      const next = this.#urgent.shift() ?? this.#waiting.shift()
      if (next === undefined) return
      next(session && { session, seq: session.window.begin() })
    }
  }
}

/** Each copy of a request says which answers arrived meanwhile. An overloaded session may wait for that. */
function requestOf({ session: { name, founding, window }, seq }: Slot, op: unknown): () => Message {
  return () => {
    const session = { client: name, seq, received: window.received }
    return { type: 'ClientRequest', session, op, founding } as Message
  }
}

/** The value that the machine answered; `undefined` when no answer came. */
function valueIn({ result }: Answer): (Outcome & { readonly type: 'ok' }) | undefined {
  return result?.type === 'applied' ? { type: 'ok', value: result.value } : undefined
}
