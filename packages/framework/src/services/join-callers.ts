import { asyncLocalStorage } from '@lockstep/process/internal'
import { type Configuration, existing } from '../ioc/index.ts'
import {
  type Exchange,
  HandlerInterceptor,
  HandlerMapping,
  HandlerMethod,
  ResponseStatusError,
  type WebRequest,
  exchange as wholeExchange,
} from '../mvc/index.ts'
import { isStreamed } from '../mvc/web-answer.ts'
import { callersTransactions } from '../transactions/callers-transactions.ts'
import type { Transactions } from '../transactions/index.ts'

/** What the framework uses of a `Service` of `@lockstep/tx/services`. */
export interface JoiningService {
  hasTransaction(request: WebRequest): boolean
  join<Result>(
    request: WebRequest,
    response: { setHeader(name: string, value: string): unknown },
    work: (transaction: unknown) => Promise<Result>,
  ): Promise<Result>
  answer(body: string): Promise<unknown>
}

/**
 * Runs the handler of each request that brings a transaction in that transaction, so that transactional
 * methods join it. Other requests are handled as usual. Coordinators send their orders to `orderPath`.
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
      const work = (transaction: unknown): Promise<Result> => {
        callersTransactions.add(Object(transaction))
        return transactions.runIn(transaction as T, handle)
      }
      return service.join(request, response, work).catch(withStatus)
    },
  }
  const orders = new HandlerMethod(`POST ${orderPath}`, [wholeExchange], async ([exchange]) =>
    service.answer(await (exchange as Exchange).request.text()).catch(withStatus),
  )
  const mapping: HandlerMapping = {
    getHandler: ({ request: { method, path } }) =>
      method === 'POST' && path === orderPath ? orders : undefined,
  }
  return {
    beans: [
      existing(HandlerInterceptor, interceptor, { name: 'callersTransactions' }),
      existing(HandlerMapping, mapping, { name: 'coordinatorsOrders' }),
    ],
  }
}

/**
 * A streamed body is produced after the vote, in the context of whoever reads it. There it would find no
 * transaction, and commit alone. In the handler's context it finds the caller's, which refuses further work.
 */
function withBodyInContext<Result>(result: Result): Result {
  const { body } = result as { readonly body?: unknown }
  if (!isStreamed(body)) return result
  const enter = asyncLocalStorage()?.snapshot() ?? ((work) => work())
  const read = (): AsyncIterator<unknown> => {
    const parts = enter(() => body[Symbol.asyncIterator]())
    return {
      next: () => enter(() => parts.next()),
      return: async () => (await enter(() => parts.return?.())) ?? { done: true, value: undefined },
    }
  }
  return { ...result, body: { [Symbol.asyncIterator]: read } }
}

/** The refusal of a token has a status of its own. */
function withStatus(cause: unknown): never {
  if (cause instanceof Error && cause.name === 'ServiceError' && 'status' in cause)
    throw new ResponseStatusError(Number(cause.status), cause.message, { cause })
  throw cause
}
