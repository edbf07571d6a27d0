import { messageOf } from '@lockstep/process/async'
import type { FromSession, Speech, ToSession, Wording } from '../../session/protocol.ts'
import type { RunRequest } from '../../session/run.ts'
import type { Connect, Listener, Transport } from './transport.ts'

/** The session could not do what the page asked. `message` says how to mend it. */
export class Refused extends Error {
  readonly code: string
  readonly zh: string | undefined

  constructor(code: string, text: string, zh?: string) {
    super(text)
    this.code = code
    this.zh = zh
  }
}

/** The message of an error, with its Chinese if the session sent it. */
export function wordingIn(error: unknown): Wording {
  return { text: messageOf(error), zh: error instanceof Refused ? error.zh : undefined }
}

type Without<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never

/** A request without its number, which the session client adds. */
export type Request = Without<ToSession, 'request'>

export type Answer<T extends FromSession['type']> = Extract<FromSession, { type: T }>

interface Waiting {
  readonly resolve: (message: FromSession) => void
  readonly reject: (reason: Error) => void
}

/** An answer that also begins a run. */
function opensRun(message: FromSession): message is Answer<'opened' | 'traced'> {
  return message.type === 'opened' || message.type === 'traced'
}

/** The messages that make up a run. */
const ofRun: ReadonlySet<FromSession['type']> = new Set([
  'opened',
  'traced',
  'rows',
  'summaries',
  'nodes',
  'history',
  'judged',
  'starting',
  'gateway',
  'progress',
])

/** The requests that are about the session's present run. */
const aboutRun: ReadonlySet<ToSession['type']> = new Set<RunRequest['type']>([
  'fault',
  'operate',
  'members',
  'undo',
  'redo',
  'look',
  'tell',
  'message',
])

/** The session executes a run that the page holds already. */
interface CatchUp {
  readonly request: number
  readonly traceHash: string | undefined
  /** What the session has sent of the run. `undefined` until it has opened it. */
  messages: FromSession[] | undefined
}

const queuedMax = 100
const retryDelaysMs = [300, 600, 1200, 2400, 4800]

/** The events of the connection, and every message that is more than the answer to a question. */
export interface SessionListener {
  status(status: Status): void
  message(message: FromSession): void
  /** All sentences for the run that the session catches up with. The stored run has only those that occur in it. */
  speech(speech: Speech): void
}

/**
 * `failed`: the first connection was never made. `lost`: a connection broke, and the client tries
 * again.
 */
export type Status = 'connecting' | 'ready' | 'lost' | 'failed'

/**
 * One conversation with a session. It survives connections that break. Requests wait in their order until the session
 * has greeted, and has caught up with the run that the page shows.
 */
export class SessionClient {
  readonly #connect: Connect
  readonly #listener: SessionListener
  readonly #waiting: Map<number, Waiting> = new Map()
  #queue: { readonly request: ToSession; readonly catchUp?: CatchUp }[] = []
  #catchUp: CatchUp | undefined
  /** The number of the newest request whose run the page holds already. No run up to it is reported. */
  #held = 0
  /** The number of the request that opened the session's present run. */
  #opened = 0
  /** Why the session could not catch up. It then still has an earlier run. */
  #behind: Refused | undefined
  #isReady = false
  #transport: Transport | undefined
  #retry: ReturnType<typeof setTimeout> | undefined
  #attempt = 0
  #welcomed = false
  #request = 0

  constructor(connect: Connect, listener: SessionListener) {
    this.#connect = connect
    this.#listener = listener
    this.#open('connecting')
  }

  /** Sends a request and resolves with its answer. Rejects with `Refused`. */
  ask(request: Request): Promise<FromSession> {
    return new Promise((resolve, reject) => {
      if (this.#transport === undefined) {
        reject(new Refused('not-connected', 'not connected'))
        return
      }
      // While a run plays, the page keeps asking for a sentence. Only the newest one matters.
      if (request.type === 'tell') this.#drop(({ type }) => type === 'tell')
      if (this.#queue.length >= queuedMax) {
        reject(new Refused('not-connected', 'not connected'))
        return
      }
      const number = ++this.#request
      this.#waiting.set(number, { resolve, reject })
      this.#queue.push({ request: { ...request, request: number } })
      this.#flush()
    })
  }

  /**
   * Has the session open a run that the page holds already, so that it can be edited and examined. The session's run
   * is reported only if it has another hash.
   */
  catchUp(request: Request, traceHash: string | undefined): void {
    const number = ++this.#request
    this.#held = number
    if (this.#transport === undefined) return
    // The reader has left the runs that these requests are about.
    this.#drop(({ type }) => type === 'open' || type === 'trace' || aboutRun.has(type))
    const catchUp: CatchUp = { request: number, traceHash, messages: undefined }
    this.#queue.push({ request: { ...request, request: number }, catchUp })
    this.#flush()
  }

  /** Ends the conversation. After that nothing is reported. */
  close(): void {
    clearTimeout(this.#retry)
    const transport = this.#transport
    this.#transport = undefined
    transport?.close()
  }

  #open(status: Status): void {
    this.#listener.status(status)
    const listener: Listener = {
      message: (message) => {
        if (this.#transport === transport) this.#receive(message)
      },
      closed: () => {
        if (this.#transport === transport) this.#lost()
      },
    }
    const transport = this.#connect(listener)
    this.#transport = transport
  }

  #drop(isNeedless: (request: ToSession) => boolean): void {
    const overtaken = new Refused(
      'overtaken',
      'A newer request replaced this one.',
      '这个请求已被更新的请求取代。',
    )
    for (const { request } of this.#queue) if (isNeedless(request)) this.#refuse(request, overtaken)
    this.#queue = this.#queue.filter(({ request }) => !isNeedless(request))
  }

  #refuse({ request }: ToSession, reason: Refused): void {
    this.#waiting.get(request)?.reject(reason)
    this.#waiting.delete(request)
  }

  #flush(): void {
    while (this.#isReady && this.#catchUp === undefined) {
      const { request, catchUp } = this.#queue.shift() ?? {}
      if (request === undefined) return
      this.#catchUp = catchUp
      if (this.#behind !== undefined && aboutRun.has(request.type))
        this.#refuse(request, this.#behind)
      else this.#transport?.send(request)
    }
  }

  /** Takes a message while the session catches up, and ends the wait with the run's verdict or its refusal. */
  #follow(catchUp: CatchUp, message: FromSession): void {
    const isAnswer = 'request' in message && message.request === catchUp.request
    if (isAnswer && message.type === 'refused') {
      this.#behind = new Refused(message.code, message.text, message.zh)
      this.#catchUp = undefined
      return
    }
    if (isAnswer) catchUp.messages = []
    const isShown = catchUp.request === this.#held
    if (isAnswer && isShown && message.type === 'opened') this.#listener.speech(message.speech)
    if (catchUp.messages === undefined || !ofRun.has(message.type)) return
    catchUp.messages.push(message)
    if (message.type !== 'judged') return
    this.#catchUp = undefined
    if (message.traceHash === catchUp.traceHash || !isShown) return
    for (const other of catchUp.messages) this.#listener.message(other)
  }

  #receive(message: FromSession): void {
    if (opensRun(message)) {
      this.#opened = message.request
      this.#behind = undefined
    }
    if (this.#catchUp !== undefined) this.#follow(this.#catchUp, message)
    if (message.type === 'welcome') {
      this.#isReady = true
      this.#welcomed = true
      this.#attempt = 0
      this.#listener.status('ready')
    }
    const waiting = 'request' in message ? this.#waiting.get(message.request) : undefined
    const isHidden = ofRun.has(message.type) && this.#opened <= this.#held
    if (!isHidden && (waiting === undefined || opensRun(message))) this.#listener.message(message)
    if ('request' in message) this.#waiting.delete(message.request)
    if (message.type === 'refused')
      waiting?.reject(new Refused(message.code, message.text, message.zh))
    else waiting?.resolve(message)
    this.#flush()
  }

  #lost(): void {
    this.#transport = undefined
    this.#isReady = false
    this.#queue = []
    this.#catchUp = undefined
    this.#behind = undefined
    for (const { reject } of this.#waiting.values())
      reject(new Refused('not-connected', 'the connection was lost'))
    this.#waiting.clear()
    if (!this.#welcomed) {
      this.#listener.status('failed')
      return
    }
    const delay = retryDelaysMs[Math.min(this.#attempt++, retryDelaysMs.length - 1)]
    this.#listener.status('lost')
    this.#retry = setTimeout(() => this.#open('lost'), delay)
  }
}
