/** Reaches a service over HTTP. Every request goes to the configured origin, and no redirect is followed. */
import type { AbortSignal } from '@lockstep/process'
import { Deadline, messageOf, option } from '@lockstep/process/async'
import { platform } from '@lockstep/process/internal'
import { clockRule, checkTxOptions } from '../core/options.ts'
import { timeoutRule } from '../core/timeout.ts'
import { TxError } from '../core/tx-error.ts'
import { asText, tokenIn } from './body.ts'
import { failure } from './phase-two.ts'
import { secretRule, serviceNameRule } from './secrets.ts'
import type { Call } from './service-branch.ts'
import { type Link, ServiceResource, type ServiceResourceOptions } from './service-resource.ts'
import { traceContextRule, type TraceContext, traceHeaders } from './trace-context.ts'
import { type PhaseTwoRequest, transactionHeader, voteHeader } from './wire.ts'

type Send = typeof platform.fetch
type Reply = Awaited<ReturnType<Send>>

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
  /** Lets calls continue the active trace. */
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

  constructor(options: RemoteServiceOptions) {
    const { url, orderPath = '/lockstep', fetch } = options
    this.#options = options
    this.#base = new platform.URL(url).href.replace(/\/?$/, '/')
    this.#phaseTwoUrl = this.#urlOf(orderPath)
    this.#send = (to, init) =>
      ((fetch as Send | undefined) ?? platform.fetch)(to, { ...init, ...noRedirects })
  }

  sessionOf(call: Call): ServiceSession {
    const fetch = async (path: string, init: Init = {}): Promise<Reply> => {
      const url = this.#urlOf(path)
      const headers = new platform.Headers(init.headers)
      for (const header of Object.entries(traceHeaders(this.#options.traceContext)))
        headers.set(...header)
      return await call(async (token, transactionSignal) => {
        headers.set(transactionHeader, token)
        const own = init.signal ?? undefined
        const signal =
          own && transactionSignal
            ? platform.AbortSignal.any([own, transactionSignal])
            : (own ?? transactionSignal)
        const reply = await this.#send(url, { ...init, headers, signal }).catch(withReason)
        const vote = reply.headers.get(voteHeader) ?? undefined
        return { isOk: reply.ok, vote, value: reply, describe: () => describeResponse(reply) }
      })
    }
    const session: unknown = { fetch }
    return session as ServiceSession
  }

  async deliver(token: string, { ms: timeoutMs }: PhaseTwoRequest): Promise<string> {
    const { name, clock } = this.#options
    const late = (): Error => new Error(`no answer within ${timeoutMs} ms`)
    const deadline = new Deadline({ timeoutMs, clock, late, background: true })
    try {
      const reply = await this.#send(this.#phaseTwoUrl, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: `{"token":"${token}"}`,
        signal: deadline.signal,
      }).catch(withReason)
      if (!reply.ok) throw new Error(await describeResponse(reply))
      return await tokenIn(reply.body)
    } catch (cause) {
      // Frees the connection of a response that was not read to its end.
      deadline.cancel(cause)
      const text = `'${name}' did not accept a phase-two request at ${this.#phaseTwoUrl}: ${messageOf(cause)}`
      throw new TxError('outcome-unknown', text, { cause })
    } finally {
      deadline.clear()
    }
  }

  /** @throws {TxError} `invalid-option` if the path leads anywhere else, such as by `..`. */
  #urlOf(path: string): string {
    const isPath = typeof path === 'string' && /^\/(?![/\\])/.test(path)
    const url = isPath ? new platform.URL(this.#base + path.slice(1)).href : ''
    if (url.startsWith(this.#base)) return url
    const text = `a request to '${this.#options.name}' needs a path that begins with one slash, and stays below its url`
    throw new TxError('invalid-option', text)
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

/** The status of a response, and the beginning of its body. The rest is dropped. */
async function describeResponse({ status, body }: Reply): Promise<string> {
  try {
    for await (const chunk of body ?? [])
      return failure(`status ${status}, ${asText(chunk.subarray(0, 1_000))}`).failed
  } catch {
    // The status says enough.
  }
  return `status ${status}`
}
