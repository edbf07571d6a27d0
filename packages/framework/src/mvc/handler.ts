import { Token } from '../ioc/index.ts'
import { isThenable } from '../ioc/steps.ts'
import type { Argument } from './argument.ts'
import type { WebAnswer } from './web-answer.ts'
import type { Exchange } from './exchange.ts'
import { ModelAndView, ResponseEntity } from './handler-result.ts'
import { mergeHeads, withHead } from './headers.ts'
import { type HttpMessageConverter, serialize, serializeAs } from './http-message-converter.ts'
import { adopt } from './streamed-body.ts'

/** A request handler. A handler mapping finds it, and a handler adapter knows how to call it. */
export type Handler = object

/** Finds the handler of a request. */
export interface HandlerMapping {
  /**
   * Returns `undefined` if this mapping does not know the path.
   *
   * @throws {ResponseStatusError} if it knows the path, but not for this method.
   */
  getHandler(exchange: Exchange): Handler | undefined
}

/** The token by which a dispatcher finds the mappings. It tries them in order. */
export const HandlerMapping: Token<HandlerMapping> = new Token('HandlerMapping')

/** Calls handlers of one kind. */
export interface HandlerAdapter {
  supports(handler: Handler): boolean
  handle(exchange: Exchange, handler: Handler): Promise<ModelAndView | WebAnswer>
}

/** The token by which a dispatcher finds the adapters. */
export const HandlerAdapter: Token<HandlerAdapter> = new Token('HandlerAdapter')

/** Lets handler methods return values of a new kind. */
export interface ReturnValueHandler {
  supports(value: unknown): boolean
  /** Returns what a method could return in place of the value, such as a `ResponseEntity`, or a promise of it. */
  handleReturnValue(value: unknown, exchange: Exchange): unknown
}

/** The token by which a dispatcher finds the return-value handlers. The first one that supports a value wins. */
export const ReturnValueHandler: Token<ReturnValueHandler> = new Token('ReturnValueHandler')

/** A method of a bean, with the arguments that it needs. */
export class HandlerMethod {
  /** The display name: the class and the path. */
  readonly name: string
  readonly parameters: readonly Argument<unknown>[]
  readonly invoke: (values: readonly unknown[]) => unknown

  constructor(
    name: string,
    parameters: readonly Argument<unknown>[],
    invoke: (values: readonly unknown[]) => unknown,
  ) {
    this.name = name
    this.parameters = parameters
    this.invoke = invoke
  }
}

/** Resolves a method's arguments, calls it, and converts its result to a response. */
export class HandlerMethodAdapter implements HandlerAdapter {
  readonly #converters: readonly HttpMessageConverter[]
  readonly #returnValueHandlers: readonly ReturnValueHandler[]

  constructor(
    converters: readonly HttpMessageConverter[],
    returnValueHandlers: readonly ReturnValueHandler[],
  ) {
    this.#converters = converters
    this.#returnValueHandlers = returnValueHandlers
  }

  supports(handler: Handler): boolean {
    return handler instanceof HandlerMethod
  }

  async handle(exchange: Exchange, handler: Handler): Promise<ModelAndView | WebAnswer> {
    const returned = await this.invokeHandlerMethod(handler as HandlerMethod, exchange)
    adopt(exchange, returned)
    return this.handleReturnValue(returned, exchange)
  }

  /** Returns what the method returns, or a promise of it if an argument must be waited for. */
  protected invokeHandlerMethod(method: HandlerMethod, exchange: Exchange): unknown {
    return resolveAndInvoke(method, exchange, [])
  }

  protected handleReturnValue(
    returned: unknown,
    exchange: Exchange,
  ): ModelAndView | WebAnswer | Promise<ModelAndView | WebAnswer> {
    const own = this.#returnValueHandlers.find((one) => one.supports(returned))
    if (own === undefined) return responseOf(returned, exchange, this.#converters)
    return Promise.resolve(own.handleReturnValue(returned, exchange)).then((value) =>
      responseOf(value, exchange, this.#converters),
    )
  }
}

/** Resolves the remaining arguments in order, and calls the method. */
function resolveAndInvoke(method: HandlerMethod, exchange: Exchange, values: unknown[]): unknown {
  const { parameters, invoke } = method
  while (values.length < parameters.length) {
    const value = parameters[values.length]?.resolve(exchange)
    if (isThenable(value))
      return Promise.resolve(value).then((ready) =>
        resolveAndInvoke(method, exchange, [...values, ready]),
      )
    values.push(value)
  }
  return invoke(values)
}

/** Converts a handler's return value to a response. */
export function responseOf(
  returned: unknown,
  exchange: Exchange,
  converters: readonly HttpMessageConverter[],
): ModelAndView | WebAnswer {
  if (returned instanceof ModelAndView) return returned
  adopt(exchange, returned)
  const isEntity = returned instanceof ResponseEntity
  const own = isEntity ? mergeHeads(returned) : undefined
  // An entity that names its type leaves nothing to negotiate.
  const type = own?.headers['content-type']
  const value = isEntity ? returned.body : returned
  const { headers, body } =
    type === undefined
      ? serialize(value, exchange.request.headers['accept'], converters)
      : serializeAs(value, type, converters)
  const status = isEntity ? returned.status : 200
  const response = body === undefined ? { status, headers } : { status, headers, body }
  return own === undefined ? response : withHead(response, mergeHeads(response, own))
}
