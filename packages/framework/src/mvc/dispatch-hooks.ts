/** What `joinCallers` needs of a dispatcher, beyond the interfaces of its strategies. */
import type { Exchange } from './exchange.ts'
import type { HandlerMapping } from './handler.ts'
import type { HandlerInterceptor } from './handler-interceptor.ts'
import type { WebAnswer } from './web-answer.ts'

export type AroundDispatch = (
  exchange: Exchange,
  dispatch: () => Promise<WebAnswer>,
) => Promise<WebAnswer>

/** The interceptors that also surround all others, the exception resolvers and the view. */
export const aroundDispatches: WeakMap<HandlerInterceptor, AroundDispatch> = new WeakMap()

/** The mappings that are asked before the controllers, so that no pattern of a route hides their paths. */
export const leadingMappings: WeakSet<HandlerMapping> = new WeakSet()
