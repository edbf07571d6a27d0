/**
 * A front controller: one object receives all requests, and delegates each step.
 *
 * ```text
 * request ──▶ handler mapping ──▶ preHandle ──▶ handler adapter ──▶ postHandle ──▶ view ──▶ response
 *                                    │                 │                                     ▲
 *                                    └──── error ──────┴──▶ exception resolver ──────────────┘
 * ```
 *
 * The steps and their names are those of Spring's `DispatcherServlet`.
 *
 * When not to use it: for a few routes without beans. One function with a `switch` is enough.
 *
 * Lockstep uses three patterns here. Adapters call the handlers, converters and views are strategies, and the
 * interceptors are a chain of responsibility.
 */
import { all, beanMethod, type Configuration } from '../ioc/index.ts'
import type { WebRequest } from './web-request.ts'
import type { WebAnswer } from './web-answer.ts'
import { aroundDispatches, leadingMappings } from './dispatch-hooks.ts'
import { Exchange } from './exchange.ts'
import {
  responseOf,
  type Handler,
  HandlerAdapter,
  HandlerMapping,
  HandlerMethodAdapter,
  ReturnValueHandler,
} from './handler.ts'
import { HandlerExceptionResolver, nearestFirst, problem } from './handler-exception-resolver.ts'
import { HandlerExecutionChain, HandlerInterceptor } from './handler-interceptor.ts'
import { ModelAndView } from './handler-result.ts'
import { type Head, mergeHeads, withHead } from './headers.ts'
import { HttpMessageConverter, defaultConverters } from './http-message-converter.ts'
import { withNormalPath } from './normal-path.ts'
import { Controller, RequestMappingHandlerMapping } from './request-mapping.ts'
import { ResponseStatusError } from './response-status-error.ts'
import { adopt, release } from './streamed-body.ts'
import { ViewResolver } from './view-resolver.ts'

/** A dispatcher's strategies. Those of each kind are tried in order. */
export interface DispatcherStrategies {
  readonly handlerMappings: readonly HandlerMapping[]
  readonly handlerAdapters: readonly HandlerAdapter[]
  readonly interceptors: readonly HandlerInterceptor[]
  readonly exceptionResolvers: readonly HandlerExceptionResolver[]
  readonly viewResolvers: readonly ViewResolver[]
  readonly converters: readonly HttpMessageConverter[]
}

type Outcome = { readonly result: ModelAndView | WebAnswer } | { readonly error: unknown }

/**
 * The key under which a request keeps its exchange, for failures while the response is sent. A property costs
 * the garbage collector far less than a weak map.
 */
export const exchangeKey: unique symbol = Symbol('exchange')

/** A request that keeps its exchange. */
export type ServedRequest = WebRequest & { [exchangeKey]: Exchange | undefined }

/** The headers that interceptors have set for a request that failed. Without those of CORS, a browser hides the status. */
export function headAfterFailure(request: ServedRequest): Head {
  const exchange = request[exchangeKey]
  return exchange === undefined ? { headers: {} } : mergeHeads(exchange)
}

/** The front controller for all of an application's requests. */
export class DispatcherServlet {
  protected readonly strategies: DispatcherStrategies
  readonly #dispatch: (exchange: Exchange) => Promise<WebAnswer>

  constructor(strategies: DispatcherStrategies) {
    this.strategies = strategies
    this.#dispatch = strategies.interceptors
      .flatMap((one) => aroundDispatches.get(one) ?? [])
      .reduceRight<(exchange: Exchange) => Promise<WebAnswer>>(
        (inner, around) => (exchange) => around(exchange, () => inner(exchange)),
        (exchange) => this.doDispatch(exchange),
      )
  }

  /**
   * Handles a request. Rejects with an application error that no exception resolver handles, and the server
   * then responds with status 500. Streams that are not part of the response are closed.
   */
  async service(request: WebRequest): Promise<WebAnswer> {
    const exchange = new Exchange(withNormalPath(request), this.strategies.converters)
    if (exchangeKey in request) request[exchangeKey] = exchange
    let response: WebAnswer | undefined
    try {
      response = await this.#dispatch(exchange)
      return withHead(response, mergeHeads(exchange, response))
    } finally {
      release(exchange, response?.body)
    }
  }

  protected async doDispatch(exchange: Exchange): Promise<WebAnswer> {
    let chain: HandlerExecutionChain | undefined
    let outcome: Outcome
    try {
      chain = this.getHandlerExecutionChain(this.#getHandler(exchange))
      const adapter = this.getHandlerAdapter(chain.handler)
      const handling = chain.isEmpty
        ? adapter.handle(exchange, chain.handler)
        : this.#intercepted(exchange, chain, adapter)
      outcome = { result: await handling }
    } catch (error) {
      outcome = { error }
    }
    let response: WebAnswer
    try {
      response = await this.processDispatchResult(exchange, outcome)
      adopt(exchange, response.body)
    } catch (error) {
      await chain?.triggerAfterCompletion(exchange, error)
      throw error
    }
    if (chain === undefined || chain.isEmpty) return response
    const [failure] = await chain.triggerAfterCompletion(exchange)
    if (failure !== undefined) throw failure
    return response
  }

  #getHandler(exchange: Exchange): Handler {
    for (const mapping of this.strategies.handlerMappings) {
      const handler = mapping.getHandler(exchange)
      if (handler !== undefined) return handler
    }
    throw new ResponseStatusError(404, 'there is nothing at this path')
  }

  protected getHandlerExecutionChain(handler: Handler): HandlerExecutionChain {
    return new HandlerExecutionChain(handler, this.strategies.interceptors)
  }

  protected getHandlerAdapter(handler: Handler): HandlerAdapter {
    const adapter = this.strategies.handlerAdapters.find((one) => one.supports(handler))
    if (adapter === undefined) throw new Error('no handler adapter supports the handler')
    return adapter
  }

  async #intercepted(
    exchange: Exchange,
    chain: HandlerExecutionChain,
    adapter: HandlerAdapter,
  ): Promise<ModelAndView | WebAnswer> {
    const decision = await chain.applyPreHandle(exchange)
    if (decision !== true)
      return responseOf(
        decision === false ? undefined : decision,
        exchange,
        this.strategies.converters,
      )
    const result = await chain.applyAroundHandle(exchange, () =>
      adapter.handle(exchange, chain.handler),
    )
    if ('body' in result) adopt(exchange, result.body)
    await chain.applyPostHandle(exchange, result)
    return result
  }

  protected async processDispatchResult(exchange: Exchange, outcome: Outcome): Promise<WebAnswer> {
    const result =
      'error' in outcome
        ? await this.processHandlerException(outcome.error, exchange)
        : outcome.result
    return result instanceof ModelAndView ? this.render(result) : result
  }

  protected async processHandlerException(
    error: unknown,
    exchange: Exchange,
  ): Promise<ModelAndView | WebAnswer> {
    try {
      for (const resolver of this.strategies.exceptionResolvers) {
        const result: unknown = await resolver.resolveException(error, exchange)
        if (result !== undefined) return responseOf(result, exchange, this.strategies.converters)
      }
    } catch (refusal) {
      // The client may accept no media type of the resolver's response.
      return problem(refusal)
    }
    return problem(error)
  }

  protected async render({ viewName, model, status }: ModelAndView): Promise<WebAnswer> {
    for (const resolver of this.strategies.viewResolvers) {
      const view = await resolver.resolveViewName(viewName)
      if (view === undefined) continue
      return {
        status,
        headers: { 'content-type': view.contentType },
        body: await view.render(model),
      }
    }
    throw new Error(`no view resolver knows '${viewName}'`)
  }
}

/** Import this into a configuration, and ask the context for its `DispatcherServlet`. */
export const webMvc: Configuration = {
  beans: [
    beanMethod(
      DispatcherServlet,
      [
        all(Controller),
        all(HandlerMapping),
        all(HandlerAdapter),
        all(HandlerInterceptor),
        all(HandlerExceptionResolver),
        all(ViewResolver),
        all(HttpMessageConverter),
        all(ReturnValueHandler),
      ],
      (
        controllers,
        mappings,
        adapters,
        interceptors,
        exceptionResolvers,
        viewResolvers,
        ownConverters,
        returnValueHandlers,
      ) => {
        const converters = [...ownConverters, ...defaultConverters]
        return new DispatcherServlet({
          handlerMappings: [
            ...mappings.filter((one) => leadingMappings.has(one)),
            new RequestMappingHandlerMapping(controllers),
            ...mappings.filter((one) => !leadingMappings.has(one)),
          ],
          handlerAdapters: [new HandlerMethodAdapter(converters, returnValueHandlers), ...adapters],
          interceptors,
          exceptionResolvers: nearestFirst(exceptionResolvers),
          viewResolvers,
          converters,
        })
      },
      { name: 'dispatcherServlet' },
    ),
  ],
}
