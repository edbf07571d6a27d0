import {
  type Message,
  type Milliseconds,
  type NodeId,
  type Port,
  type Signal,
  unlessAborted,
} from '@lockstep/process'
import {
  checkOptions,
  option,
  type OptionRule,
  type OptionRules,
  Semaphore,
} from '@lockstep/process/async'
import { Backoff, inTurn } from '@lockstep/process/replication'
import { operationBytesMax } from './config.ts'
import type { ClientResult, RefusalCode } from './messages.ts'
import { fits } from './size.ts'
import { resultIn } from './validate.ts'
import { ZabError } from './zab-error.ts'
import { compareZxids, noZxid, type Zxid } from './zxid.ts'

/** How an operation or a question ended. */
export type Outcome<Value> =
  | { readonly type: 'ok'; readonly value: Value; readonly zxid: Zxid }
  /** It certainly had no effect. */
  | {
      readonly type: 'failed'
      readonly code: RefusalCode | 'no-answer' | 'aborted'
      readonly text: string
    }
  /** The operation may have happened, or may still happen. */
  | { readonly type: 'unknown'; readonly text: string }

/** Settings of a client. */
export interface ZabClientOptions {
  /** The servers that the client may use. */
  readonly nodes: readonly NodeId[]
  /** How long an operation may take, with all attempts. 5000 by default. */
  readonly timeoutMs?: Milliseconds
  /** How long the client waits for one answer. 1000 by default. */
  readonly attemptTimeoutMs?: Milliseconds
}

const time: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

/** The rules for the options of a client. */
export const clientRules: OptionRules<ZabClientOptions> = {
  nodes: option.required(option.list),
  timeoutMs: time,
  attemptTimeoutMs: time,
}

/** Options of one call. */
export interface ZabCallOptions {
  /** Ends the call at once: as `unknown` if a write is under way, and as `failed` otherwise. */
  readonly signal?: Signal
}

/** One call of a client. */
interface Call {
  readonly signal: Signal | undefined
  /** Whether a server may have its operation now. */
  isUnderWay: boolean
}

const texts: Readonly<Record<RefusalCode | 'no-answer', string>> = {
  'not-serving': 'no server has a leader',
  'not-connected': 'the server has forgotten this client',
  overloaded: 'the servers have too many open requests',
  behind: 'every server is older than what this client has seen',
  'bad-operation': 'the machine does not know this operation, or the operation is too large',
  'no-answer': 'no server answers',
}

type Question = Message & Readonly<Record<string, unknown>>
type Result = ClientResult | { readonly type: 'refused'; readonly code: 'no-answer' }
type Attempt = (left: Milliseconds) => Promise<Result>

const unknown = { type: 'unknown', text: 'the server gave no answer in time' } as const

const aborted = { type: 'failed', code: 'aborted', text: 'the call was aborted' } as const

const closed = { type: 'failed', code: 'no-answer', text: 'the client is closed' } as const

/** The mean pause after all servers refused. It doubles while they have too much to do. */
const pauseMs = 20

/**
 * A client of a replicated machine. It uses one server, and goes to the next one when that server is
 * gone or has no leader.
 *
 * The client has at most one operation under way; others wait for it. It never repeats an operation
 * that may have happened. `propose` and `query` reject with a `ZabError`, as those of Raft's client do
 * with theirs. `write` and `read` never reject, and their outcomes have the zxid.
 */
export class ZabClient<Operation = unknown, Answer = unknown, Query = unknown> {
  readonly #port: Port
  readonly #options: Required<ZabClientOptions>
  #node = 0
  #connection: number | undefined
  /** When the server last showed that it knows the connection. */
  #confirmedAt: Milliseconds = 0
  #seen: Zxid = noZxid
  readonly #turns = new Semaphore()

  constructor(port: Port, options: ZabClientOptions) {
    checkOptions(options, clientRules)
    const { nodes, timeoutMs = 5000, attemptTimeoutMs = 1000 } = options
    this.#port = port
    this.#options = { nodes, timeoutMs, attemptTimeoutMs }
  }

  /** Like `write`, but resolves with the machine's answer. */
  async propose(command: Operation, options?: ZabCallOptions): Promise<Answer> {
    return this.#valueOf(await this.write(command, options))
  }

  /** Like `read`, but resolves with the machine's answer. A query of `undefined` is sent as `null`. */
  async query(query: Query, options?: ZabCallOptions): Promise<Answer> {
    return this.#valueOf(await this.read((query ?? null) as Query, options))
  }

  /** Carries out an operation on all servers. */
  write(op: Operation, { signal }: ZabCallOptions = {}): Promise<Outcome<Answer>> {
    const call = { signal, isUnderWay: false }
    return this.#inTurn(call, (left) => this.#write(op, left, call))
  }

  /**
   * Asks the server of this client. Its state may be older than that of others, but it is never older
   * than what this client has seen.
   */
  read(query: Query, { signal }: ZabCallOptions = {}): Promise<Outcome<Answer>> {
    return this.#inTurn({ signal, isUnderWay: false }, async (left) => {
      if (!fits(query, operationBytesMax)) return { type: 'refused', code: 'bad-operation' }
      const read = { type: 'Read', seen: this.#seen, query }
      return (await this.#ask(read, left)) ?? { type: 'refused', code: 'no-answer' }
    })
  }

  #valueOf(outcome: Outcome<Answer>): Answer {
    if (outcome.type === 'ok') return outcome.value
    if (outcome.type === 'unknown') throw new ZabError('unknown', outcome.text)
    if (this.#port.isClosed === true) throw new ZabError('closed', 'the client is closed')
    throw new ZabError(outcome.code, outcome.text)
  }

  /** An aborted call keeps its turn until its last attempt has ended, so no later one overtakes it. */
  async #inTurn(call: Call, attempt: Attempt): Promise<Outcome<Answer>> {
    const ending = this.#turns.run(() => this.#until(attempt, call.signal))
    const outcome = await unlessAborted(ending, call.signal)
    if (outcome !== undefined) return outcome
    return call.isUnderWay
      ? { type: 'unknown', text: 'the call was aborted after the write had left' }
      : aborted
  }

  /** Tries one server after the other, until one does not refuse. */
  async #until(attempt: Attempt, signal: Signal | undefined): Promise<Outcome<Answer>> {
    const deadline = this.#port.elapsed() + this.#options.timeoutMs
    const backoff = new Backoff(this.#port, pauseMs)
    for (let refusals = 1; ; refusals++) {
      if (signal?.aborted === true) return aborted
      if (this.#port.isClosed === true) return closed
      const result = await attempt(deadline - this.#port.elapsed())
      if (result.type === 'ok') {
        if (compareZxids(result.zxid, this.#seen) > 0) this.#seen = result.zxid
        return result as Outcome<Answer>
      }
      if (result.type !== 'refused') return unknown
      const { code } = result
      this.#connection = undefined
      this.#node++
      if (refusals % this.#options.nodes.length === 0) await backoff.after(code)
      if (code === 'bad-operation' || this.#port.elapsed() >= deadline) {
        return { type: 'failed', code, text: texts[code] }
      }
    }
  }

  async #write(op: Operation, left: Milliseconds, call: Call): Promise<Result> {
    if (!fits(op, operationBytesMax)) return { type: 'refused', code: 'bad-operation' }
    // A write over a connection that the server forgot ends as `unknown`. So an old one is not trusted.
    const isOld = this.#port.elapsed() - this.#confirmedAt > this.#options.attemptTimeoutMs
    if (this.#connection === undefined || isOld) {
      const connected = await this.#ask({ type: 'Connect' }, left)
      if (connected === undefined) return { type: 'refused', code: 'no-answer' }
      if (connected.type !== 'connected') return connected
      this.#connection = connected.connection
    }
    if (call.signal?.aborted === true) return { type: 'refused', code: 'no-answer' }
    call.isUnderWay = true
    const answer = await this.#ask({ type: 'Write', connection: this.#connection, op }, left)
    if (answer !== undefined && isCertain(answer)) {
      call.isUnderWay = answer.type !== 'refused'
      this.#confirmedAt = this.#port.elapsed()
      return answer
    }
    // The operation may be under way. Whatever comes next goes to another server.
    this.#connection = undefined
    this.#node++
    return { type: 'unknown' }
  }

  async #ask(request: Question, left: Milliseconds): Promise<ClientResult | undefined> {
    const { nodes, attemptTimeoutMs } = this.#options
    const node = inTurn(nodes, this.#node)
    const reply = await this.#port.call(
      node,
      request,
      Math.max(1, Math.min(left, attemptTimeoutMs)),
    )
    return reply === undefined ? undefined : resultIn(reply)
  }
}

/**
 * Whether an answer tells what became of a write. `not-connected` speaks for one copy of the message only:
 *
 * 1. The network doubles the write, and the server passes the first copy on to the leader.
 * 2. The server restarts, and forgets the connection.
 * 3. It refuses the second copy. A client that wrote again now would have its write applied twice.
 *
 * Every other refusal comes from a server that knows the connection, and so takes no other copy.
 */
function isCertain(answer: ClientResult): boolean {
  return answer.type === 'refused' ? answer.code !== 'not-connected' : answer.type !== 'unknown'
}
