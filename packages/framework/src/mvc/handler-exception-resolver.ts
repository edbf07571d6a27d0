import { type BeanClass, type BeanDefinition, existing, Token } from '../ioc/index.ts'
import type { WebAnswer } from './web-answer.ts'
import type { Exchange } from './exchange.ts'
import { ResponseStatusError } from './response-status-error.ts'

/** Makes an answer of an error. */
export interface HandlerExceptionResolver {
  /**
   * Returns a resolved error as a handler would return its result, and `undefined` for an error that it
   * does not know.
   */
  resolveException(error: unknown, exchange: Exchange): unknown
}

/** By this type a dispatcher finds the resolvers. The first one that knows an error wins. */
export const HandlerExceptionResolver: Token<HandlerExceptionResolver> = new Token(
  'HandlerExceptionResolver',
)

let handlers = 0

/** Answers all errors of a class. */
export function exceptionHandler<E>(
  type: BeanClass<E>,
  handle: (error: E, exchange: Exchange) => unknown,
): BeanDefinition {
  const resolver: HandlerExceptionResolver = {
    resolveException: (error, exchange) =>
      error instanceof type ? handle(error, exchange) : undefined,
  }
  const name = `exception handler ${++handlers} for ${type.name}`
  return existing(HandlerExceptionResolver, resolver, { name })
}

/** Says in JSON what was wrong with a request (RFC 9457). Throws every other error again. */
export function problem(error: unknown): WebAnswer {
  if (!(error instanceof ResponseStatusError)) throw error
  const { status, message, headers } = error
  return {
    status,
    headers: { 'content-type': 'application/problem+json', ...headers },
    body: JSON.stringify({ status, detail: message }),
  }
}
