import {
  Cancellation,
  type Milliseconds,
  type NodeId,
  type Port,
  type Signal,
} from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import { operationBytesMax } from '../../core/config.ts'
import { countWithin, sizeOf } from '../../core/size.ts'
import { compareZxids } from '../../core/zxid.ts'
import { asksInMessage } from '../format.ts'
import type { Ask, TurnAnswer } from '../messages.ts'
import type { TreeAnswer } from '../operation.ts'
import type { SessionId } from '../znode.ts'
import { Line, pauseMs, type Sent } from './line.ts'
import type { Listeners } from './listeners.ts'
import { mistakeInAsk } from './mistakes.ts'
import type { ConnectionState } from './options.ts'
import {
  failed,
  isPassing,
  outcomeOfResult,
  type Setback,
  TreeError,
  type TreeOutcome,
  unknown,
} from './outcome.ts'
import { asTreeReply } from './reply.ts'

/** About the most bytes of the requests in one message. A larger request travels alone. */
const messageBytes = 256 * 1024

/** About the most bytes of requests without an answer. A link drops what it cannot queue. */
const openBytesMax = 4 * 1024 * 1024

/** The options of a client, with their defaults. */
export interface SessionSettings {
  readonly nodes: readonly NodeId[]
  readonly sessionTimeoutMs: Milliseconds
  readonly timeoutMs: Milliseconds
  readonly attemptTimeoutMs: Milliseconds
  readonly secret: string
  readonly credentials: readonly string[]
  readonly onStateChange: (state: ConnectionState) => void
}

/** Hears how a request ended, before any later event. */
type Ended = (outcome: TreeOutcome<TreeAnswer>) => void

interface Request extends Sent {
  /** Its place among all calls of the client. */
  readonly place: number
  readonly bytes: number
  state: 'waiting' | 'sent' | 'ended'
  /** The last reason for which a server has sent it back. */
  refusal?: Setback
  readonly end: Ended
}

/** The client's end of a session. It keeps a line to some server, and sends the requests in their order. */
export class ClientSession {
  /** Aborted with a `TreeError` when the session is over. */
  readonly ended: Cancellation = new Cancellation()
  readonly #port: Port
  readonly #settings: SessionSettings
  readonly #listeners: Listeners
  #id: SessionId | undefined
  #line: Line | undefined
  #turn = 0
  /** The requests that no line has, in the order of their places. */
  readonly #waiting: Request[] = []
  #asked = 0
  #lastSent = 0
  #openBytes = 0
  /** Grows while the leader refuses requests. */
  #backoff: Backoff | undefined
  /** What a request hears whose time is over: the last refusal of a server, or the end of the session. */
  #reason: Setback = failed('no-answer')
  /** How many attempts to connect got no answer since the last one that succeeded. */
  #unanswered = 0
  /** When the client began to ask for a session. */
  #beganAt: Milliseconds = 0
  #hasExpired = false
  #isClosing = false
  #isRunning = false
  #isSendDue = false

  constructor(port: Port, settings: SessionSettings, listeners: Listeners) {
    this.#port = port
    this.#settings = settings
    this.#listeners = listeners
  }

  get id(): SessionId | undefined {
    return this.#id
  }

  /** The last line, which may be broken. */
  get line(): Line | undefined {
    return this.#line
  }

  get hasExpired(): boolean {
    return this.#hasExpired
  }

  /** Whether the client has asked in vain for a whole session timeout. */
  get mayHaveExpired(): boolean {
    const { servedAt = this.#beganAt, sessionTimeoutMs = this.#settings.sessionTimeoutMs } =
      this.#line ?? {}
    return (
      this.#isRunning && !this.ended.aborted && this.#port.elapsed() - servedAt > sessionTimeoutMs
    )
  }

  /** Whether there is a session, or a request waits for one. */
  get isInUse(): boolean {
    return this.#id !== undefined || this.#waiting.some(({ state }) => state === 'waiting')
  }

  /** Sends a request after all earlier ones. */
  ask(ask: Ask, signal: Signal | undefined, ended: Ended): void {
    if (this.ended.aborted) return ended(this.#reason)
    if (signal?.aborted === true) return ended(failed('aborted'))
    const mistake = mistakeInAsk(ask)
    if (mistake !== undefined) return ended(mistake)
    this.#isClosing ||= ask.type === 'close'
    const bytes = ask.type === 'write' ? sizeOf(ask.writes) : 0
    if (bytes > operationBytesMax) {
      const text = `the operation has ${bytes} bytes, and may have ${operationBytesMax}`
      return ended({ ...failed('bad-operation'), text })
    }
    const abort = (): void =>
      request.end(
        ask.type === 'write' && request.state === 'sent'
          ? { ...unknown, text: 'the call was aborted after the write had left' }
          : failed('aborted'),
      )
    const request: Request = {
      ask,
      bytes,
      place: ++this.#asked,
      deadline: this.#port.elapsed() + this.#settings.timeoutMs,
      state: 'waiting',
      take: (answer) => this.#take(request, answer),
      end: (outcome) => {
        if (request.state === 'ended') return
        request.state = 'ended'
        signal?.removeEventListener('abort', abort)
        ended(outcome)
      },
    }
    signal?.addEventListener('abort', abort)
    this.#waiting.push(request)
    if (!this.#isRunning) void this.#run()
    this.#sendSoon()
  }

  /** Sends nothing more. Every open request ends at once. */
  end(reason: Setback): void {
    if (this.ended.aborted) return
    this.#reason = reason
    this.ended.cancel(new TreeError(reason))
    this.#line?.break()
    for (const request of this.#waiting.splice(0)) request.end(reason)
    this.#settings.onStateChange(this.#hasExpired ? 'expired' : 'closed')
  }

  /** A server says that the session is over. */
  #expire(): void {
    this.#hasExpired ||= !this.ended.aborted && !this.#isClosing
    this.end(failed('session-expired'))
  }

  /** Uses one server after the other, each until its line breaks. */
  async #run(): Promise<void> {
    this.#isRunning = true
    this.#beganAt = this.#port.elapsed()
    const backoff = new Backoff(this.#port, pauseMs)
    while (!this.ended.aborted && this.isInUse) {
      const refusal = await this.#use(inTurn(this.#settings.nodes, this.#turn++))
      if (refusal === undefined || this.ended.aborted) continue
      if (this.#port.isClosed === true) return this.end(failed('closed'))
      if (refusal.type === 'failed') {
        if (refusal.code === 'session-expired') return this.#expire()
        this.#reason = refusal
      }
      this.#giveUp(isPassing(refusal) ? this.#port.elapsed() : Number.POSITIVE_INFINITY)
      await backoff.after(refusal.type === 'failed' ? refusal.code : undefined)
    }
    this.#isRunning = false
  }

  /** Brings the session to a server, and stays there. Returns the reason if the server did not take it. */
  async #use(node: NodeId): Promise<Setback | undefined> {
    const { secret, sessionTimeoutMs: timeoutMs, attemptTimeoutMs, credentials } = this.#settings
    const request = {
      type: 'TreeConnect',
      session: this.#id ?? null,
      secret,
      timeoutMs,
      credentials,
    }
    const askedAt = this.#port.elapsed()
    const reply = asTreeReply(await this.#port.call(node, request, this.#connectTimeoutMs))
    if (reply === undefined) this.#unanswered++
    const outcome =
      reply === undefined ? this.#silence() : outcomeOfResult(reply.result, reply.zxid)
    if (outcome.type !== 'ok') return outcome
    if (outcome.value.type !== 'session' || this.ended.aborted) return unknown
    const { session, connection, timeoutMs: sessionTimeoutMs, hasPages = false } = outcome.value
    // The ensemble was restored from a copy of its disks, and lacks what this session has seen.
    const { zxid } = outcome.value
    if (
      this.#id !== undefined &&
      zxid !== undefined &&
      compareZxids(zxid, this.#listeners.seen) <= 0
    )
      return failed('session-expired')
    const options = {
      node,
      connection,
      attemptTimeoutMs,
      sessionTimeoutMs,
      hasPages,
      askedAt,
      onProgress: () => this.#sendSoon(),
    }
    const state = this.#id === undefined ? 'connected' : 'reconnected'
    this.#id = session
    this.#unanswered = 0
    this.#reason = failed('no-answer')
    this.#line = new Line(this.#port, options, this.#listeners)
    this.#sendSoon()
    const broken = this.#line.run()
    this.#settings.onStateChange(state)
    await broken
    if (!this.ended.aborted && !this.#isClosing) this.#settings.onStateChange('disconnected')
    return undefined
  }

  /**
   * Each attempt to connect is a transaction. If all of them gave up before a slow ensemble commits, they
   * would only make it slower. So the wait doubles whenever no server has answered.
   */
  get #connectTimeoutMs(): Milliseconds {
    const { nodes, attemptTimeoutMs, sessionTimeoutMs } = this.#settings
    const grownMs = attemptTimeoutMs * 2 ** Math.floor(this.#unanswered / nodes.length)
    return Math.max(attemptTimeoutMs, Math.min(grownMs, sessionTimeoutMs / 2))
  }

  /** What it means that a server did not answer. If all refuse the connection, it is no use to wait. */
  #silence(): Setback {
    const refusals = this.#settings.nodes.map((node) => this.#port.refusalBy?.(node))
    if (refusals.includes(undefined)) return unknown
    const outcome = failed('refused')
    return { ...outcome, text: `${outcome.text}: ${refusals[0]?.message}` }
  }

  /** Sends once the running code has made all of its calls, so that they share a message. */
  #sendSoon(pause?: () => Promise<void>): void {
    if (this.#isSendDue || this.#waiting.length === 0) return
    this.#isSendDue = true
    void (pause?.() ?? Promise.resolve()).then(() => this.#send())
  }

  #send(): void {
    this.#isSendDue = false
    this.#giveUp(this.#port.elapsed())
    const line = this.#line
    if (line === undefined) return
    while (line.room > 0 && this.#waiting.length > 0 && this.#openBytes < openBytesMax) {
      const next = this.#waiting.slice(0, Math.min(line.room, asksInMessage))
      const count = countWithin(next, messageBytes, ({ bytes }) => bytes)
      const batch = this.#waiting.splice(0, count).filter(({ state }) => state === 'waiting')
      for (const request of batch) {
        request.state = 'sent'
        this.#openBytes += request.bytes
        this.#lastSent = Math.max(this.#lastSent, request.place)
      }
      void line.send(batch)
    }
  }

  /** Ends the waiting requests whose deadline is not after this time. */
  #giveUp(now: Milliseconds): void {
    while (this.#waiting[0] !== undefined && this.#waiting[0].deadline <= now) {
      const request = this.#waiting.shift()
      request?.end(request.refusal ?? this.#reason)
    }
  }

  #take(request: Request, answer: TurnAnswer | undefined): void {
    this.#openBytes -= request.bytes
    const outcome = answer === undefined ? unknown : outcomeOfResult(answer.result, answer.zxid)
    const code = outcome.type === 'failed' ? outcome.code : undefined
    // A write is repeated only if it had no effect, and no later request has left.
    const mayRepeat =
      request.ask.type !== 'write' || (code !== undefined && request.place === this.#lastSent)
    if (isPassing(outcome) && mayRepeat && request.state === 'sent') {
      if (outcome.type === 'failed') request.refusal = outcome
      return this.#repeat(request, code)
    }
    if (outcome.type === 'ok') this.#backoff = undefined
    request.end(outcome)
    if (code === 'session-expired') this.#expire()
    if (code === 'session-moved') this.#line?.break()
  }

  #repeat(request: Request, code: string | undefined): void {
    request.state = 'waiting'
    const before = this.#waiting.findIndex(({ place }) => place > request.place)
    this.#waiting.splice(before === -1 ? this.#waiting.length : before, 0, request)
    const backoff = (this.#backoff ??= new Backoff(this.#port, pauseMs))
    this.#sendSoon(() => backoff.after(code))
  }
}
