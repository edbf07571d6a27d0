import type { Message, Milliseconds, NodeId, Port, Reply } from '@lockstep/process'
import { wrongIn } from '@lockstep/process/validation'
import { raftDefaults } from '../config.ts'
import type { Configuration, MembershipChange } from '../configuration.ts'
import { operationBytes } from '../entry-bytes.ts'
import { completeFormat, type Format } from '../format.ts'
import type { ClientResult, ReadFrom } from '../messages.ts'
import type { LogIndex } from '../term.ts'
import { resultIn, wrongWithCommand, wrongWithQuery } from '../validate.ts'
import type { Abort } from './abort.ts'
import { AnyNode } from './any-node.ts'
import { KnownNodes } from './known-nodes.ts'
import { type Asking, LeaderSearch } from './leader-search.ts'
import { type MembershipOutcome, membershipOutcome, passesIn } from './membership-outcome.ts'
import { type Answer, failureOf, malformed, type Outcome, unknownAfter } from './outcome.ts'
import { Window } from './window.ts'

/** How long the client waits before it asks again for a change of the members. */
const changeAgainMs: Milliseconds = 100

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
  /**
   * Once this signal is aborted, the client asks no node any more. Its open commands end as soon as
   * the current call to a node ends. Close the port of the client to end that call at once.
   */
  readonly signal?: Pick<Abort, 'aborted'>
}

/** The outcome of a command without an answer. */
type Unanswered = Exclude<Outcome<never>, { readonly type: 'ok' }>

/** The data that all commands of one session share. */
interface Session {
  readonly name: LogIndex
  /** The cluster that opened it. */
  readonly founding: number | undefined
  readonly window: Window
}

/** A place among the open commands. */
interface Slot {
  readonly session: Session
  readonly seq: number
}

/**
 * A client of a replicated state machine. It finds the leader, and repeats a command until its
 * outcome is known.
 *
 * A retry repeats the command's session and number, so every command is applied once, even if the
 * leader changes. Commands that are open at the same time are applied in any order. For a fixed
 * order, wait for the first command before you propose the second. If a session expires while no
 * command is open, the client opens a new one.
 *
 * No method rejects. Give each client its own port: a node takes the second request for a session
 * from the same port for a retry of the first.
 */
export class RaftClient<Command = unknown, Result = unknown, Query = unknown> {
  readonly #port: Port
  readonly #format: Format
  /** The nodes that the client knows. A client with questions of its own asks them too. */
  readonly nodes: KnownNodes
  readonly #leader: LeaderSearch
  readonly #any: AnyNode
  readonly #timeoutMs: Milliseconds
  readonly #pipelineMax: number
  readonly #entryBytesMax: number
  readonly #signal: Pick<Abort, 'aborted'> | undefined
  #session: Session | undefined
  /**
   * The open request for a session. It resolves with `undefined` once there is a session, and
   * otherwise with the outcome of the commands that need it.
   */
  #opening: Promise<Unanswered | undefined> | undefined
  /** The commands that wait for their turn, in their order. */
  readonly #waiting: ((slot: Slot | undefined) => void)[] = []

  /** `format` is that of the machine, if it has one. */
  constructor(
    port: Port,
    options: RaftClientOptions,
    format?: Partial<Format<Command, Result, unknown, Query>>,
  ) {
    const { nodes, attemptTimeoutMs = 500, backoffMs = 20, signal } = options
    const complete = completeFormat(format)
    const asking: Asking = {
      attemptTimeoutMs,
      backoffMs,
      signal,
      resultIn: (reply: Reply): ClientResult | undefined => resultIn(reply, complete),
    }
    this.#port = port
    this.#format = complete
    this.#timeoutMs = options.timeoutMs ?? 5000
    this.nodes = new KnownNodes(nodes, port, this.#timeoutMs, () => this.members())
    this.#leader = new LeaderSearch(port, this.nodes, asking)
    this.#any = new AnyNode(port, this.nodes, asking)
    this.#pipelineMax = options.pipelineMax ?? 64
    this.#entryBytesMax = options.entryBytesMax ?? raftDefaults.entryBytesMax
    this.#signal = signal
  }

  /** Proposes a command, once there is room for it. The value is the machine's answer. */
  async propose(command: Command): Promise<Outcome<Result>> {
    const refusal = this.#refusalOf(command)
    if (refusal !== undefined) return refusal
    let deadline = this.#deadline
    for (;;) {
      const session = this.#session
      if (session === undefined) {
        const failure = await this.#open(deadline)
        if (failure !== undefined) return failure
        continue
      }
      let slot = this.#take(session)
      if (slot === undefined) {
        slot = await new Promise<Slot | undefined>((resolve) => this.#waiting.push(resolve))
        deadline = this.#deadline
      }
      const outcome = slot === undefined ? undefined : await this.#attempt(slot, command, deadline)
      if (outcome !== undefined) return outcome
    }
  }

  /**
   * Asks a question about the state. Any node may answer, and the answer is linearizable. With
   * `stale` the node answers at once from its own state, which may be older than an earlier answer
   * to this client.
   */
  async query(query: Query, from: ReadFrom = 'any'): Promise<Outcome<Result>> {
    const wrong = wrongWithQuery(query, this.#format)
    if (wrong !== undefined) return malformed(wrongIn('the question', wrong))
    const answer = await this.#any.ask(
      { type: 'ClientRead', op: query, from } as Message,
      this.#deadline,
    )
    return (valueIn(answer) ?? failureOf(answer)) as Outcome<Result>
  }

  /**
   * Asks the leader to transfer leadership to another member. Returns whether the transfer began.
   * The leader gives it up after an election timeout.
   */
  async transferLeadership(to: NodeId): Promise<boolean> {
    const request = { type: 'TransferLeadership', to }
    const { result } = await this.#leader.ask(request, this.#deadline)
    return result?.type === 'transferring'
  }

  /**
   * Changes the members of the cluster, all steps of a change at once. If the leader refuses the
   * change for a temporary reason, the client repeats it for up to `patienceMs`.
   */
  async changeMembership(
    change: MembershipChange,
    patienceMs: Milliseconds = 0,
  ): Promise<MembershipOutcome> {
    const request = { type: 'ChangeMembership', change }
    const began = this.#port.elapsed()
    for (;;) {
      const outcome = membershipOutcome(await this.#leader.ask(request, this.#deadline))
      if (outcome.type === 'ok') this.nodes.learn(outcome.configuration)
      const patience = outcome.type === 'failed' ? Math.min(patienceMs, passesIn(outcome.code)) : 0
      const isOver = this.#port.elapsed() - began >= patience || this.#signal?.aborted === true
      if (isOver) return outcome
      await this.#port.sleep(changeAgainMs)
    }
  }

  /**
   * The members of the cluster, according to its leader. `undefined` if no leader answered in time.
   */
  async members(): Promise<Configuration | undefined> {
    const { result } = await this.#leader.ask({ type: 'Members' }, this.#deadline)
    if (result?.type !== 'members') return undefined
    this.nodes.learn(result.configuration)
    return result.configuration
  }

  /** Why no node would take a command; `undefined` if a node may. */
  #refusalOf(command: Command): Unanswered | undefined {
    const wrong = wrongWithCommand(command, this.#format)
    if (wrong !== undefined) return malformed(wrongIn('the command', wrong))
    const bytes = operationBytes(command, this.#format)
    const bytesMax = this.#entryBytesMax
    if (bytes <= bytesMax) return undefined
    return failureOf({ result: { type: 'too-large', bytes, bytesMax }, maybe: false })
  }

  get #deadline(): Milliseconds {
    return this.#port.elapsed() + this.#timeoutMs
  }

  /** Runs a command in a session; `undefined` when the session is gone and nothing was done. */
  async #attempt(
    slot: Slot,
    op: Command,
    deadline: Milliseconds,
  ): Promise<Outcome<Result> | undefined> {
    const { session, seq } = slot
    const { name, founding, window } = session
    // A later copy says which answers arrived meanwhile. An overloaded session may wait for that.
    const request = (): Message => {
      const of = { client: name, seq, received: window.received }
      return { type: 'ClientRequest', session: of, op, founding } as Message
    }
    const answer = await this.#leader.ask(request, deadline)
    const { result } = answer
    window.end(seq)
    if (result?.type === 'session-expired' && this.#session === session) this.#session = undefined
    this.#wake()
    const value = valueIn(answer)
    if (value !== undefined) return value as Outcome<Result>
    if (answer.maybe && this.#format.queryIn(op) === undefined) return unknownAfter(answer)
    return result?.type === 'session-expired' ? undefined : failureOf(answer)
  }

  /**
   * Asks for a session, once for all commands that need it. Returns their outcome if there is none.
   */
  #open(deadline: Milliseconds): Promise<Unanswered | undefined> {
    this.#opening ??= this.#openOnce(deadline)
    return this.#opening
  }

  async #openOnce(deadline: Milliseconds): Promise<Unanswered | undefined> {
    const answer = await this.#leader.ask({ type: 'OpenSession' }, deadline)
    this.#opening = undefined
    const { result } = answer
    if (result?.type !== 'opened') return failureOf(answer)
    const { session: name, founding } = result
    this.nodes.foundedAs(founding)
    this.#session = { name, founding, window: new Window(this.#pipelineMax) }
    return undefined
  }

  /** A number for a command; `undefined` when it must wait. */
  #take(session: Session): Slot | undefined {
    if (this.#waiting.length > 0 || !session.window.hasRoom) return undefined
    return { session, seq: session.window.begin() }
  }

  /** A command ended: the room goes to those that wait, or they ask for a new session. */
  #wake(): void {
    const session = this.#session
    while (this.#waiting.length > 0 && session?.window.hasRoom !== false) {
      this.#waiting.shift()?.(session && { session, seq: session.window.begin() })
    }
  }
}

/** The value that the machine answered; `undefined` when no answer came. */
function valueIn({ result }: Answer): (Outcome & { readonly type: 'ok' }) | undefined {
  return result?.type === 'applied' ? { type: 'ok', value: result.value } : undefined
}
