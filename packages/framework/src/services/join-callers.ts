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
    aroundHandle: ({ request, headers }, proceed) => {
      if (!service.hasTransaction(request)) return proceed()
      const response = { setHeader: (name: string, value: string) => (headers[name] = value) }
      return service
        .join(request, response, (transaction) => transactions.runIn(transaction as T, proceed))
        .catch(withStatus)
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

/** The refusal of a token has a status of its own. */
function withStatus(cause: unknown): never {
  if (cause instanceof Error && cause.name === 'ServiceError' && 'status' in cause)
    throw new ResponseStatusError(Number(cause.status), cause.message, { cause })
  throw cause
}
