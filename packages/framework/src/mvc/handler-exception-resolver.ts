import { type BeanClass, type BeanDefinition, existing, Token } from '../ioc/index.ts'
import type { WebAnswer } from './web-answer.ts'
import type { Exchange } from './exchange.ts'
import { mergeHeads } from './headers.ts'
import { ResponseStatusError } from './response-status-error.ts'

/** Converts an error to a response. */
export interface HandlerExceptionResolver {
  /** Returns a result as a handler would, or `undefined` for an error that it does not handle. */
  resolveException(error: unknown, exchange: Exchange): unknown
}

/** The token by which a dispatcher finds the resolvers. The first one that handles an error wins. */
export const HandlerExceptionResolver: Token<HandlerExceptionResolver> = new Token(
  'HandlerExceptionResolver',
)

let handlerCount = 0
/** The inheritance depth of each `exceptionHandler`'s error class. */
const depths = new WeakMap<HandlerExceptionResolver, number>()

/** Handles all errors of a class. If several handlers match an error, that of the nearest class wins. */
export function exceptionHandler<E>(
  type: BeanClass<E>,
  handle: (error: E, exchange: Exchange) => unknown,
): BeanDefinition {
  const resolver: HandlerExceptionResolver = {
    resolveException: (error, exchange) =>
      error instanceof type ? handle(error, exchange) : undefined,
  }
  depths.set(resolver, depthOf(type.prototype))
  const name = `exception handler ${++handlerCount} for ${type.name}`
  return existing(HandlerExceptionResolver, resolver, { name })
}

function depthOf(prototype: unknown): number {
  return prototype === null ? 0 : 1 + depthOf(Object.getPrototypeOf(prototype))
}

/** Sorts the handlers of subclasses before those of their superclasses. Other resolvers keep their positions. */
export function nearestFirst(
  resolvers: readonly HandlerExceptionResolver[],
): readonly HandlerExceptionResolver[] {
  const sorted = resolvers
    .filter((one) => depths.has(one))
    .toSorted((one, other) => (depths.get(other) ?? 0) - (depths.get(one) ?? 0))
    .values()
  return resolvers.map((one) => (depths.has(one) ? (sorted.next().value ?? one) : one))
}

/** Renders a `ResponseStatusError` as JSON problem details (RFC 9457). Rethrows any other error. */
export function problem(error: unknown): WebAnswer {
  if (!(error instanceof ResponseStatusError)) throw error
  const { status, message, headers } = error
  return {
    status,
    ...mergeHeads({ headers: { 'content-type': 'application/problem+json' } }, { headers }),
    body: JSON.stringify({ status, detail: message }),
  }
}
