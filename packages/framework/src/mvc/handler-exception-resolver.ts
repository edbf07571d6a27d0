import { type BeanClass, type BeanDefinition, existing, Token } from '../ioc/index.ts'
import type { WebAnswer } from './web-answer.ts'
import type { Exchange } from './exchange.ts'
import { joinedHead } from './headers.ts'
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
/** How many classes stand above that of each `exceptionHandler`. */
const depths = new WeakMap<HandlerExceptionResolver, number>()

/** Answers all errors of a class. If several handlers fit an error, that of the nearest class wins. */
export function exceptionHandler<E>(
  type: BeanClass<E>,
  handle: (error: E, exchange: Exchange) => unknown,
): BeanDefinition {
  const resolver: HandlerExceptionResolver = {
    resolveException: (error, exchange) =>
      error instanceof type ? handle(error, exchange) : undefined,
  }
  depths.set(resolver, depthOf(type.prototype))
  const name = `exception handler ${++handlers} for ${type.name}`
  return existing(HandlerExceptionResolver, resolver, { name })
}

function depthOf(prototype: unknown): number {
  return prototype === null ? 0 : 1 + depthOf(Object.getPrototypeOf(prototype))
}

/** Puts the handler of each class before those of the classes above it. Other resolvers keep their places. */
export function nearestFirst(
  resolvers: readonly HandlerExceptionResolver[],
): readonly HandlerExceptionResolver[] {
  const sorted = resolvers
    .filter((one) => depths.has(one))
    .toSorted((one, other) => (depths.get(other) ?? 0) - (depths.get(one) ?? 0))
    .values()
  return resolvers.map((one) => (depths.has(one) ? (sorted.next().value ?? one) : one))
}

/** Says in JSON what was wrong with a request (RFC 9457). Throws every other error again. */
export function problem(error: unknown): WebAnswer {
  if (!(error instanceof ResponseStatusError)) throw error
  const { status, message, headers } = error
  return {
    status,
    ...joinedHead({ headers: { 'content-type': 'application/problem+json' } }, { headers }),
    body: JSON.stringify({ status, detail: message }),
  }
}
