import {
  type AbortSignal,
  Cancellation,
  type Milliseconds,
  setAlarm,
  systemClock,
} from '@lockstep/process'
import type { NodeZooKeeperLink } from './client.ts'
import { dropConnection } from './connection-manager.ts'

export const noNode = -101
const sessionExpired = -112

/** The fraction of the session timeout for which a connection may be silent, so that the session survives a retry. */
const silentShare = 1 / 4
const silentMsMin: Milliseconds = 1_000

/** Mirrors the client's own error for a request in an expired session. */
class SessionExpired extends Error {
  constructor() {
    super('the session has expired')
  }

  getCode(): number {
    return sessionExpired
  }
}

export const codeOf = (error: unknown): unknown =>
  (error as { readonly getCode?: () => number }).getCode?.()

/** Resolves with `undefined` if a request failed because its znode does not exist or the session is over. */
export function unlessZnodeGone<Result>(request: Promise<Result>): Promise<Result | undefined> {
  return request.catch((error: unknown) => {
    if (codeOf(error) === noNode || codeOf(error) === sessionExpired) return undefined
    throw error
  })
}

/**
 * Sends one request of the client, and gives it the callback.
 *
 * @internal
 */
export type ZooKeeperRequest<Result> = (done: (error: unknown, result?: Result) => void) => void

/**
 * Promisifies the requests of a `node-zookeeper-client`. That client would wait forever in two cases:
 *
 * 1. A server accepts the connection and never responds, as a starting ZooKeeper sometimes does. So this
 *    class drops a silent connection, and the client reconnects.
 * 2. The session ends while requests wait for a connection. So this class rejects them.
 *
 * @internal
 */
export class ZooKeeperRequests {
  readonly #client: NodeZooKeeperLink
  readonly #waiting = new Set<(error: Error) => void>()
  readonly #end = new Cancellation()
  #clearAlarm: (() => void) | undefined
  /** The requests that wait for `resume`. */
  #buffered: (() => void)[] | undefined

  constructor(client: NodeZooKeeperLink) {
    this.#client = client
    client.on('expired', () => this.end())
  }

  /** Aborted when the session is over. */
  get ended(): AbortSignal {
    return this.#end.signal
  }

  /** Sends a request, and resolves with the response. Rejects with the exception of the client. */
  ask<Result>(request: ZooKeeperRequest<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.#end.aborted) throw new SessionExpired()
      const done = (error: unknown, result?: Result): void => {
        this.#waiting.delete(reject)
        this.#resetReadTimeout()
        if (error === null || error === undefined) return resolve(result as Result)
        if (codeOf(error) === sessionExpired) this.end()
        reject(error)
      }
      this.#waiting.add(reject)
      if (this.#waiting.size === 1) this.#resetReadTimeout()
      const send = (): void => {
        try {
          request(done)
        } catch (error) {
          done(error)
        }
      }
      if (this.#buffered === undefined) send()
      else this.#buffered.push(send)
    })
  }

  /** Buffers later requests. On a new connection, the client would send them before its credentials. */
  hold(): void {
    this.#buffered ??= []
  }

  /** Sends the buffered requests in order. */
  resume(): void {
    const buffered = this.#end.aborted ? [] : (this.#buffered ?? [])
    this.#buffered = undefined
    for (const send of buffered) send()
  }

  /** Like `ask`, but resolves with `undefined` if the znode does not exist or the session is over. */
  ifThere<Result>(request: ZooKeeperRequest<Result>): Promise<Result | undefined> {
    return unlessZnodeGone(this.ask(request))
  }

  /** Treats the session as expired, and rejects all pending and future requests. */
  end(): void {
    this.#clearAlarm?.()
    for (const reject of this.#waiting) reject(new SessionExpired())
    this.#waiting.clear()
    this.#end.cancel(new SessionExpired())
  }

  #resetReadTimeout(): void {
    this.#clearAlarm?.()
    if (this.#waiting.size === 0) return
    const silentMs = Math.max(silentMsMin, this.#client.getSessionTimeout() * silentShare)
    const drop = (): void => {
      this.#resetReadTimeout()
      dropConnection(this.#client)
    }
    this.#clearAlarm = setAlarm(systemClock, silentMs, drop, { background: true })
  }
}
