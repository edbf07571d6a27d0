/** Reaches a service over HTTP. Every request goes to the configured origin, and no redirect is followed. */
import type { AbortSignal } from '@lockstep/process'
import { Deadline, messageOf, option } from '@lockstep/process/async'
import { errorKinds, platform } from '@lockstep/process/internal'
import * as v from 'valibot'
import { clockRule, checkTxOptions } from '../core/options.ts'
import { timeoutRule } from '../core/timeout.ts'
import { TxError } from '../core/tx-error.ts'
import { asText, readBody, writeBody } from './body.ts'
import { failure } from './phase-two.ts'
import type { Explanation } from './reason.ts'
import { secretRule, serviceNameRule } from './secrets.ts'
import type { Call } from './service-branch.ts'
import { type Link, ServiceResource, type ServiceResourceOptions } from './service-resource.ts'
import { kindWithoutVote } from './status-kind.ts'
import { Key, messageIn } from './token.ts'
import {
  traceContextRule,
  type TraceContext,
  type TraceHeaders,
  traceHeaders,
} from './trace-context.ts'
import {
  headerLengthMax,
  type PhaseTwoRequest,
  reasonHeader,
  transactionHeader,
  voteHeader,
} from './wire.ts'

type Send = typeof platform.fetch
export type Reply = Awaited<ReturnType<Send>>

/** What a session knows of a call that was answered. */
export interface Exchange {
  readonly service: string
  readonly transaction: string
  readonly status: number
  readonly explanation?: Explanation | undefined
  /** The beginning of the body, if the session has read it. */
  readonly body?: string
}

/** By the response, or by the error for a response without a vote. So a session may be wrapped. */
export const exchanges: WeakMap<object, Exchange> = new WeakMap()

/** Not strict, so that a later release can add fields and kinds. */
const explanationSchema: v.GenericSchema<unknown, Explanation> = v.object({
  reason: v.object({ name: v.string(), code: v.exactOptional(v.string()), message: v.string() }),
  kind: v.fallback(v.optional(v.picklist(errorKinds)), undefined),
  isRetryable: v.optional(v.boolean()),
})

/** The subset of a `RequestInit` that this file uses. */
interface Init {
  readonly headers?: unknown
  readonly signal?: AbortSignal | null | undefined
}

/** The platform's `fetch`, for a string as its first argument. */
export type Fetch = typeof globalThis extends {
  readonly fetch: (url: string, init?: infer Given) => infer Result
}
  ? (url: string, init?: Given) => Result
  : (url: string, init?: object) => Promise<unknown>

/** Calls one service in one transaction. */
export interface ServiceSession {
  /**
   * Like the global `fetch`, with a path such as `/sell` that is appended to the service's `url`.
   *
   * The work of a response with a status of 2xx commits or rolls back with the transaction. That of any other
   * response is rolled back. If no vote comes, this rejects, and the transaction rolls back even if the error
   * is caught.
   */
  readonly fetch: Fetch
}

/** The address and connection options of a remote service. */
export interface RemoteServiceOptions extends ServiceResourceOptions {
  /** The service, or the load balancer in front of its replicas. Use `https:` unless the network is private. */
  readonly url: string
  /** The path for phase-two requests, at which the service calls `answer`. Default: `/lockstep`. */
  readonly orderPath?: string
  /** Sends all requests, for example with a client certificate. Default: the global `fetch`. */
  readonly fetch?: Fetch
  /** Lets calls and phase two continue the active trace. */
  readonly traceContext?: TraceContext
}

/** A service that is reached over HTTP. */
export type RemoteService = ServiceResource<ServiceSession>

/**
 * Makes a service a resource of a coordinator, or of another service. It takes part in every mode.
 *
 * @throws {TxError} `invalid-option`.
 */
export function remoteService(options: RemoteServiceOptions): RemoteService {
  checkTxOptions(options, {
    name: serviceNameRule,
    url: (url) => (isBase(url) ? undefined : 'an http: or https: URL without a login or a query'),
    secret: secretRule,
    orderPath: option.text,
    orderTimeoutMs: timeoutRule,
    fetch: option.callback,
    traceContext: traceContextRule,
    clock: clockRule,
  })
  return new ServiceResource(new HttpLink(options), options)
}

/** With `window: null`, `fetch` also keeps no copy of the body for a second request. */
const noRedirects = { redirect: 'error', window: null }

class HttpLink implements Link<ServiceSession> {
  readonly #options: RemoteServiceOptions
  /** Ends with a slash. */
  readonly #base: string
  readonly #phaseTwoUrl: string
  readonly #send: Send
  readonly #key: Key

  constructor(options: RemoteServiceOptions) {
    const { url, orderPath = '/lockstep', fetch } = options
    this.#options = options
    this.#key = new Key(options.name, options.secret)
    this.#base = new platform.URL(url).href.replace(/\/?$/, '/')
    this.#phaseTwoUrl = this.#urlOf(orderPath)
    this.#send = (to, init) =>
      ((fetch as Send | undefined) ?? platform.fetch)(to, { ...init, ...noRedirects })
  }

  sessionOf(call: Call, transaction: string): ServiceSession {
    const service = this.#options.name
    const fetch = async (path: string, init: Init = {}): Promise<Reply> => {
      const url = this.#urlOf(path, transaction)
      const headers = new platform.Headers(init.headers)
      for (const header of Object.entries(this.activeTrace())) headers.set(...header)
      let withoutVote: Exchange | undefined
      return await call(async (token, transactionSignal) => {
        headers.set(transactionHeader, token)
        const own = init.signal ?? undefined
        const signal =
          own && transactionSignal
            ? platform.AbortSignal.any([own, transactionSignal])
            : (own ?? transactionSignal)
        const reply = await this.#send(url, { ...init, headers, signal }).catch(withReason)
        const vote = reply.headers.get(voteHeader) ?? undefined
        const { ok: isOk, status } = reply
        const exchange = {
          service,
          transaction,
          status,
          explanation: this.#explanationIn(reply, token),
        }
        exchanges.set(reply, exchange)
        const describe = async (): Promise<string> => {
          const body = await beginningOf(reply)
          withoutVote = { ...exchange, body }
          return describeResponse(status, body)
        }
        return { isOk, vote, value: reply, describe, kind: kindWithoutVote(status) }
      }).catch((error: unknown) => {
        if (withoutVote !== undefined) exchanges.set(Object(error), withoutVote)
        throw error
      })
    }
    const session: unknown = { fetch }
    return session as ServiceSession
  }

  activeTrace(): TraceHeaders {
    return traceHeaders(this.#options.traceContext)
  }

  async deliver(
    token: string,
    { ms: timeoutMs }: PhaseTwoRequest,
    traces: readonly TraceHeaders[] = [],
  ): Promise<string> {
    const { name, clock } = this.#options
    const late = (): Error => new Error(`no answer within ${timeoutMs} ms`)
    const deadline = new Deadline({ timeoutMs, clock, late, background: true })
    try {
      const reply = await this.#send(this.#phaseTwoUrl, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: writeBody({ token, traces }),
        signal: deadline.signal,
      }).catch(withReason)
      if (!reply.ok) throw new Error(describeResponse(reply.status, await beginningOf(reply)))
      return (await readBody(reply.body)).token
    } catch (cause) {
      // Frees the connection of a response that was not read to its end.
      deadline.cancel(cause)
      const text = `'${name}' did not accept a phase-two request at ${this.#phaseTwoUrl}: ${messageOf(cause)}`
      throw new TxError('outcome-unknown', text, { cause })
    } finally {
      deadline.clear()
    }
  }

  /** A reason that was not signed for this call counts as none. */
  #explanationIn({ headers }: Reply, token: string): Explanation | undefined {
    const signed = headers.get(reasonHeader)
    if (signed === null || signed.length > headerLengthMax) return undefined
    if (!this.#key.hasSigned({ explains: token }, signed)) return undefined
    try {
      return messageIn(signed, explanationSchema)
    } catch {
      return undefined
    }
  }

  /** @throws {TxError} `invalid-option` if the path leads anywhere else, such as by `..`. */
  #urlOf(path: string, transaction?: string): string {
    const isPath = typeof path === 'string' && /^\/(?![/\\])/.test(path)
    const url = isPath ? new platform.URL(this.#base + path.slice(1)).href : ''
    if (url.startsWith(this.#base)) return url
    const text = `a request to '${this.#options.name}' needs a path that begins with one slash, and stays below its url`
    throw new TxError('invalid-option', text, { transaction })
  }
}

function isBase(url: unknown): boolean {
  if (typeof url !== 'string' || !/^https?:\/\/[^?#]+$/i.test(url) || !platform.URL.canParse(url))
    return false
  const { username, password } = new platform.URL(url)
  return username + password === ''
}

/** `fetch` says only 'fetch failed', and keeps the reason in `cause`. */
function withReason(error: unknown): never {
  if (!(error instanceof TypeError) || error.cause === undefined) throw error
  throw new Error(messageOf(error.cause) || error.message, { cause: error })
}

/** The beginning of a response's body. The rest is dropped. */
async function beginningOf({ body }: Reply): Promise<string> {
  try {
    for await (const chunk of body ?? []) return asText(chunk.subarray(0, 1_000))
  } catch {
    // The status says enough.
  }
  return ''
}

function describeResponse(status: number, body: string): string {
  return failure(body === '' ? `status ${status}` : `status ${status}, ${body}`).failed
}
