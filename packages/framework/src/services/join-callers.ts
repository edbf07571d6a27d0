import { InvalidOptionError } from '@lockstep/process/async'
import { captureContext } from '@lockstep/process/internal'
import { type BeanDefinition, type Configuration, existing } from '../ioc/index.ts'
import {
  type Exchange,
  HandlerAdapter,
  HandlerInterceptor,
  HandlerMapping,
  ResponseStatusError,
  type WebRequest,
} from '../mvc/index.ts'
import { aroundDispatches, leadingMappings } from '../mvc/dispatch-hooks.ts'
import { normalPath } from '../mvc/normal-path.ts'
import { isStreamed, type StreamedBody } from '../mvc/web-answer.ts'
import type { Transactions } from '../transactions/index.ts'

/** The subset of a `Service` of `@lockstep/tx/services` that the framework uses. */
export interface JoiningService {
  hasTransaction(request: WebRequest): boolean
  join<Result>(
    request: WebRequest,
    response: { setHeader(name: string, value: string): unknown },
    work: (transaction: unknown) => Promise<Result>,
  ): Promise<Result>
  /** Handles a coordinator's phase-two request. */
  answer(body: string): Promise<unknown>
}

/**
 * Runs the handler of each request that carries a transaction in that transaction, so that transactional
 * methods join it. Other requests are handled as usual. Coordinators send their phase-two requests to
 * `orderPath`.
 *
 * The service votes when the handler returns. A streamed body or a timer runs later, so a transactional method is
 * refused there, unless it is `requires-new` or `not-supported`. An interceptor's `preHandle`, `postHandle` and
 * `afterCompletion`, exception handlers and views run outside of the caller's transaction. A method that would
 * begin its own there must be `requires-new` or read-only. An ORM's plain statements commit by themselves there, as
 * does all work in the server's `around` and in the destructors of request beans.
 *
 * @throws {InvalidOptionError} if that is not a path.
 */
export function joinCallers<T>(
  service: JoiningService,
  transactions: Transactions<T>,
  orderPath = '/lockstep',
): Configuration {
  const interceptor: HandlerInterceptor = {
    aroundHandle: <Result>({ request, headers }: Exchange, proceed: () => Promise<Result>) => {
      if (!service.hasTransaction(request)) return proceed()
      const response = { setHeader: (name: string, value: string) => (headers[name] = value) }
      const handle = async (): Promise<Result> => withBodyInContext(await proceed())
      const work = (transaction: unknown): Promise<Result> =>
        transactions.runIn(transaction as T, handle)
      return service.join(request, response, work).catch(withStatus)
    },
  }
  aroundDispatches.set(interceptor, ({ request }, dispatch) =>
    service.hasTransaction(request) ? transactions.aroundCallersRequest(dispatch) : dispatch(),
  )
  return {
    beans: [
      existing(HandlerInterceptor, interceptor, { name: 'callersTransactions' }),
      ...phaseTwoBeans(service, orderPath),
    ],
  }
}

/** Locks wait for these requests, so they bypass the application's routes, converters and return-value handlers. */
function phaseTwoBeans(service: JoiningService, orderPath: string): readonly BeanDefinition[] {
  if (!/^\/[^?#]*$/.test(orderPath))
    throw new InvalidOptionError('orderPath must begin with a slash, and have no query')
  const wanted = normalPath(orderPath)
  const phaseTwoHandler = { name: `POST ${orderPath}` }
  const mapping: HandlerMapping = {
    getHandler: ({ request: { method, path } }) =>
      method === 'POST' && path === wanted ? phaseTwoHandler : undefined,
  }
  leadingMappings.add(mapping)
  const adapter: HandlerAdapter = {
    supports: (handler) => handler === phaseTwoHandler,
    handle: async ({ request }) => {
      const response = await service.answer(await request.text()).catch(withStatus)
      const headers = { 'content-type': 'application/json' }
      return { status: 200, headers, body: JSON.stringify(response) }
    },
  }
  return [
    existing(HandlerMapping, mapping, { name: 'coordinatorsOrders' }),
    existing(HandlerAdapter, adapter, {
      name: 'coordinatorsOrdersAdapter',
      order: Number.MIN_SAFE_INTEGER,
    }),
  ]
}

/**
 * A streamed body is produced after the vote, in the context of its reader. There it would find no
 * transaction, and commit alone. In the handler's context it finds the caller's, which refuses further work.
 */
function withBodyInContext<Result>(result: Result): Result {
  const { body } = result as { readonly body?: unknown }
  if (!isStreamed(body)) return result
  const enter = captureContext()
  const read = (): AsyncIterator<unknown> => {
    const chunks = enter(() => chunksOf(body))
    return {
      next: () => enter(() => chunks.next()),
      return: async () =>
        (await enter(() => chunks.return?.())) ?? { done: true, value: undefined },
    }
  }
  return { ...result, body: { [Symbol.asyncIterator]: read } }
}

interface WebStream {
  getReader(): { read(): Promise<IteratorResult<unknown>>; cancel(): Promise<unknown> }
}

/** The iterator of a web stream cannot be closed while it waits for a chunk, but its reader can. */
function chunksOf(body: StreamedBody): AsyncIterator<unknown> {
  if (!('getReader' in body)) return body[Symbol.asyncIterator]()
  const reader = (body as WebStream).getReader()
  return {
    next: () => reader.read(),
    return: async () => ({ done: true, value: await reader.cancel() }),
  }
}

/** A rejected token has its own HTTP status. */
function withStatus(cause: unknown): never {
  if (cause instanceof Error && cause.name === 'ServiceError' && 'status' in cause)
    throw new ResponseStatusError(Number(cause.status), cause.message, { cause })
  throw cause
}
