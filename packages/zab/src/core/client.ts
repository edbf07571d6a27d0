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
import { warnOfMisspelling } from '@lockstep/process/internal'
import { Backoff, inTurn } from '@lockstep/process/replication'
import { operationBytesMax } from './config.ts'
import type { ClientResult, RefusalCode } from './messages.ts'
import { fits } from './size.ts'
import { resultIn } from './validate.ts'
import { ZabError } from './zab-error.ts'
import { compareZxids, noZxid, type Zxid } from './zxid.ts'

/** The outcome of a write or a query. */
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
  /** The timeout of one attempt. 1000 by default. */
  readonly attemptTimeoutMs?: Milliseconds
}

const time: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

export const clientRules: OptionRules<ZabClientOptions> = {
  nodes: option.required(option.list),
  timeoutMs: time,
  attemptTimeoutMs: time,
}

/** Options of one call. */
export interface ZabCallOptions {
  /** Cancels the call immediately: as `unknown` if a write is in flight, and as `failed` otherwise. */
  readonly signal?: Signal
}

/** One call of a client. */
interface Call {
  readonly signal: Signal | undefined
  /** Whether the operation may have reached a server. */
  isInFlight: boolean
}

/** The message of each failure, shared with the znode tree's client. */
export const failureMessages: Readonly<Record<RefusalCode | 'no-answer', string>> = {
  'not-serving': 'no server has a leader',
  'not-connected': 'the server has forgotten this client',
  overloaded: 'the servers have too many open requests',
  behind: 'every server is older than what this client has seen',
  'bad-operation': 'the machine does not know this operation, or the operation is too large',
  'no-answer': 'no server answers',
}

type RequestMessage = Message & Readonly<Record<string, unknown>>
type Result = ClientResult | { readonly type: 'refused'; readonly code: 'no-answer' }
type Attempt = (remainingMs: Milliseconds) => Promise<Result>

const unknown = { type: 'unknown', text: 'the server gave no answer in time' } as const

const aborted = { type: 'failed', code: 'aborted', text: 'the call was aborted' } as const

const closed = { type: 'failed', code: 'no-answer', text: 'the client is closed' } as const

/** The mean backoff after all servers have refused. It doubles while they are overloaded. */
const backoffMs = 20

/**
 * A client of a replicated machine. It uses one server, and fails over to the next one when that server is
 * gone or has no leader.
 *
 * The client has at most one operation in flight; others wait for it. It never retries an operation that may
 * have happened. `propose` and `query` reject with a `ZabError`, as those of Raft's client do with theirs.
 * `write` and `read` never reject, and their outcomes have the zxid.
 */
export class ZabClient<Operation = unknown, Answer = unknown, Query = unknown> {
  readonly #port: Port
  readonly #options: Required<ZabClientOptions>
  #node = 0
  #connection: number | undefined
  /** When the server last showed that it knows the connection. */
  #confirmedAt: Milliseconds = 0
  #lastZxidSeen: Zxid = noZxid
  readonly #mutex = new Semaphore()

  constructor(port: Port, options: ZabClientOptions) {
    checkOptions(options, clientRules)
    const { nodes, timeoutMs = 5000, attemptTimeoutMs = 1000 } = options
    this.#port = port
    this.#options = { nodes, timeoutMs, attemptTimeoutMs }
  }

  /** Like `write`, but resolves with the machine's result. */
  async propose(command: Operation, options?: ZabCallOptions): Promise<Answer> {
    return this.#valueOf(await this.write(command, options))
  }

  /** Like `read`, but resolves with the machine's result. A query of `undefined` is sent as `null`. */
  async query(query: Query, options?: ZabCallOptions): Promise<Answer> {
    return this.#valueOf(await this.read((query ?? null) as Query, options))
  }

  /** Broadcasts an operation, which all servers apply. */
  write(op: Operation, options: ZabCallOptions = {}): Promise<Outcome<Answer>> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    const call = { signal, isInFlight: false }
    return this.#serialized(call, (remainingMs) => this.#write(op, remainingMs, call))
  }

  /**
   * Queries this client's server. Its state may be older than that of others, but it is never older than what
   * this client has seen.
   */
  read(query: Query, options: ZabCallOptions = {}): Promise<Outcome<Answer>> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    return this.#serialized({ signal, isInFlight: false }, async (remainingMs) => {
      if (!fits(query, operationBytesMax)) return { type: 'refused', code: 'bad-operation' }
      const read = { type: 'Read', seen: this.#lastZxidSeen, query }
      return (await this.#request(read, remainingMs)) ?? { type: 'refused', code: 'no-answer' }
    })
  }

  #valueOf(outcome: Outcome<Answer>): Answer {
    if (outcome.type === 'ok') return outcome.value
    if (outcome.type === 'unknown') throw new ZabError('unknown', outcome.text)
    if (this.#port.isClosed === true) throw new ZabError('closed', 'the client is closed')
    throw new ZabError(outcome.code, outcome.text)
  }

  /** An aborted call holds the mutex until its last attempt has ended, so no later one overtakes it. */
  async #serialized(call: Call, attempt: Attempt): Promise<Outcome<Answer>> {
    const pending = this.#mutex.run(() => this.#retry(attempt, call.signal))
    const outcome = await unlessAborted(pending, call.signal)
    if (outcome !== undefined) return outcome
    return call.isInFlight
      ? { type: 'unknown', text: 'the call was aborted after the write was sent' }
      : aborted
  }

  /** Tries one server after the other, until one does not refuse. */
  async #retry(attempt: Attempt, signal: Signal | undefined): Promise<Outcome<Answer>> {
    const deadline = this.#port.elapsed() + this.#options.timeoutMs
    const backoff = new Backoff(this.#port, backoffMs)
    for (let refusals = 1; ; refusals++) {
      if (signal?.aborted === true) return aborted
      if (this.#port.isClosed === true) return closed
      const result = await attempt(deadline - this.#port.elapsed())
      if (result.type === 'ok') {
        if (compareZxids(result.zxid, this.#lastZxidSeen) > 0) this.#lastZxidSeen = result.zxid
        return result as Outcome<Answer>
      }
      if (result.type !== 'refused') return unknown
      const { code } = result
      this.#connection = undefined
      this.#node++
      if (refusals % this.#options.nodes.length === 0) await backoff.after(code)
      if (code === 'bad-operation' || this.#port.elapsed() >= deadline) {
        return { type: 'failed', code, text: failureMessages[code] }
      }
    }
  }

  async #write(op: Operation, remainingMs: Milliseconds, call: Call): Promise<Result> {
    if (!fits(op, operationBytesMax)) return { type: 'refused', code: 'bad-operation' }
    // A write over a connection that the server forgot ends as `unknown`. So an old one is not trusted.
    const isOld = this.#port.elapsed() - this.#confirmedAt > this.#options.attemptTimeoutMs
    if (this.#connection === undefined || isOld) {
      const connected = await this.#request({ type: 'Connect' }, remainingMs)
      if (connected === undefined) return { type: 'refused', code: 'no-answer' }
      if (connected.type !== 'connected') return connected
      this.#connection = connected.connection
    }
    if (call.signal?.aborted === true) return { type: 'refused', code: 'no-answer' }
    call.isInFlight = true
    const write = { type: 'Write', connection: this.#connection, op }
    const response = await this.#request(write, remainingMs)
    if (response !== undefined && isDefinite(response)) {
      call.isInFlight = response.type !== 'refused'
      this.#confirmedAt = this.#port.elapsed()
      return response
    }
    // The operation may be in flight. The next request goes to another server.
    this.#connection = undefined
    this.#node++
    return { type: 'unknown' }
  }

  async #request(
    request: RequestMessage,
    remainingMs: Milliseconds,
  ): Promise<ClientResult | undefined> {
    const { nodes, attemptTimeoutMs } = this.#options
    const node = inTurn(nodes, this.#node)
    const reply = await this.#port.call(
      node,
      request,
      Math.max(1, Math.min(remainingMs, attemptTimeoutMs)),
    )
    return reply === undefined ? undefined : resultIn(reply)
  }
}

/**
 * Whether a response determines a write's outcome. `not-connected` applies to one copy of the message only:
 *
 * 1. The network duplicates the write, and the server forwards the first copy to the leader.
 * 2. The server restarts, and forgets the connection.
 * 3. It refuses the second copy. A client that wrote again now would have its write applied twice.
 *
 * Every other refusal comes from a server that knows the connection, and so accepts no other copy.
 */
function isDefinite(response: ClientResult): boolean {
  return response.type === 'refused'
    ? response.code !== 'not-connected'
    : response.type !== 'unknown'
}
