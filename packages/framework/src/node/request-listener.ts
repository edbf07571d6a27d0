import { AsyncLocalStorage } from 'node:async_hooks'
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import {
  type DispatcherServlet,
  ResponseStatusError,
  type WebAnswer,
  type WebRequest,
} from '@lockstep/framework/mvc'
import { checkOptions, guarded, option, type OptionRules } from '@lockstep/process/async'
import { attemptAll } from '../ioc/attempts.ts'
import { deferScopeEnd } from '../ioc/scope.ts'
import { headAfterFailure, type ServedRequest } from '../mvc/dispatcher-servlet.ts'
import { problem } from '../mvc/handler-exception-resolver.ts'
import { mergeHeads, withHead } from '../mvc/headers.ts'
import { isStreamed } from '../mvc/web-answer.ts'
import { StreamedBodies } from './streamed-bodies.ts'
import { requestOf } from './incoming-request.ts'
import { send } from './send.ts'

/** The options of a request listener. */
export interface RequestListenerOptions {
  /** The longest body that a client may send. A million bytes by default. */
  readonly bodyBytesMax?: number
  /**
   * Runs the work of each request, for example in a scope: `(work) => requests.run(work)`. The work ends
   * before the response is sent, but a `WorkScope` lasts until a streamed body has ended. The request tells
   * which session it belongs to.
   */
  readonly around?: (work: () => Promise<WebAnswer>, request: WebRequest) => Promise<WebAnswer>
  /** Is called with every application error. The client only sees status 500. Default: `console.error`. */
  readonly onError?: (error: unknown) => void
}

export const listenerRules: OptionRules<RequestListenerOptions> = {
  bodyBytesMax: option.count({ min: 0, max: Number.POSITIVE_INFINITY }),
  around: option.callback,
  onError: option.callback,
}

type Work = () => Promise<WebAnswer>
type Send = (response: WebAnswer) => Promise<void> | undefined

/**
 * Adapts a dispatcher to a `node:http` request listener.
 *
 * A streamed body is always closed, even if it is not sent or the client disconnects. A failure before its first
 * chunk gives status 500, or that of a `ResponseStatusError`, and a later one drops the connection. The head of a
 * `text/event-stream` is sent at once.
 *
 * @example
 * createServer(requestListener(context.getBean(DispatcherServlet))).listen(8080)
 */
export function requestListener(
  servlet: Pick<DispatcherServlet, 'service'>,
  options: RequestListenerOptions = {},
): RequestListener {
  checkOptions(options, listenerRules)
  const { bodyBytesMax = 1_000_000, around } = options
  const onError = guarded('onError', options.onError ?? console.error)
  const handle = async (incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> => {
    const bodies = new StreamedBodies(incoming, outgoing, onError)
    const request = requestOf(incoming, outgoing, bodyBytesMax)
    const reply: Send = (response) => send(response, incoming, outgoing, bodies)
    const work: Work = () => servlet.service(request)
    try {
      const sending =
        around === undefined
          ? reply(await work())
          : inScopes((inner) => around(inner, request), work, reply, bodies)
      if (sending !== undefined) await sending
    } catch (error) {
      bodies.reportError(error)
      if (outgoing.headersSent || bodies.isClientDisconnected) outgoing.destroy()
      else await replyToFailure(error, request, reply)
    } finally {
      bodies.end()
    }
  }
  return (incoming, outgoing) => void handle(incoming, outgoing)
}

/** A streamed body is produced while it is sent. So it is sent within the scopes of its request, which end after it. */
async function inScopes(
  around: (work: Work) => Promise<WebAnswer>,
  work: Work,
  reply: Send,
  bodies: StreamedBodies,
): Promise<void> {
  const scopeEnds: (() => Promise<void>)[] = []
  let enter: ReturnType<typeof AsyncLocalStorage.snapshot> | undefined
  const postpone = (end: () => Promise<void>): boolean =>
    enter !== undefined && scopeEnds.push(end) > 0
  const inner: Work = () =>
    deferScopeEnd.run(undefined, async () => {
      const response = await work()
      bodies.hold(response.body)
      if (isStreamed(response.body)) enter = AsyncLocalStorage.snapshot()
      return response
    })
  try {
    const response = await deferScopeEnd.run(postpone, () => around(inner))
    await (enter === undefined ? reply(response) : enter(reply, response))
  } finally {
    enter = undefined
    for (const error of await attemptAll(scopeEnds)) bodies.reportError(error)
  }
}

/** A body can fail the request with a status until it yields its first chunk. */
async function replyToFailure(error: unknown, request: ServedRequest, reply: Send): Promise<void> {
  const bare = { status: 500, headers: {} }
  const response = error instanceof ResponseStatusError ? problem(error) : bare
  try {
    await reply(withHead(response, mergeHeads(headAfterFailure(request), response)))
  } catch {
    // The headers of an interceptor may be what has failed.
    await reply(bare)
  }
}
