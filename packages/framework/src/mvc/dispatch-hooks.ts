/** Dispatcher hooks for `joinCallers`, beyond the strategy interfaces. */
import type { Exchange } from './exchange.ts'
import type { HandlerMapping } from './handler.ts'
import type { HandlerInterceptor } from './handler-interceptor.ts'
import type { WebAnswer } from './web-answer.ts'

export type AroundDispatch = (
  exchange: Exchange,
  dispatch: () => Promise<WebAnswer>,
) => Promise<WebAnswer>

/** The interceptors that also wrap all others, the exception resolvers and the view. */
export const aroundDispatches: WeakMap<HandlerInterceptor, AroundDispatch> = new WeakMap()

/** The mappings that are tried before the controllers, so that no route pattern shadows their paths. */
export const leadingMappings: WeakSet<HandlerMapping> = new WeakSet()
