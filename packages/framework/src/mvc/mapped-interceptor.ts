import { checkOptions } from '@lockstep/process/async'
import type { Exchange } from './exchange.ts'
import type { HandlerInterceptor } from './handler-interceptor.ts'
import { PathPattern, segmentsOf } from './path-pattern.ts'

/** The paths of an interceptor, as patterns like those of routes. */
export interface InterceptedPaths {
  /** Default: all paths. */
  readonly include?: readonly string[]
  /** A path that matches one of these is not intercepted, even if it is included. */
  readonly exclude?: readonly string[]
}

const patternListRule = (value: unknown): string | undefined =>
  value === undefined || (Array.isArray(value) && value.every((one) => typeof one === 'string'))
    ? undefined
    : 'a list of path patterns'

/** Paths are decoded first, so a pattern with an escape would silently guard another path. */
function patternOf(text: string): PathPattern {
  if (!/%[\da-f]{2}/i.test(text)) return new PathPattern(text)
  throw new SyntaxError(`the path pattern '${text}' has an escape; write the character itself`)
}

/**
 * Limits an interceptor to some paths, like Spring's `addPathPatterns` and `excludePathPatterns`.
 *
 * @throws {SyntaxError} if a string is not a pattern, or if `include` is empty.
 */
export function mappedInterceptor(
  paths: InterceptedPaths,
  interceptor: HandlerInterceptor,
): HandlerInterceptor {
  checkOptions(paths, { include: patternListRule, exclude: patternListRule })
  const included = (paths.include ?? ['/**']).map(patternOf)
  const excluded = (paths.exclude ?? []).map(patternOf)
  if (included.length === 0) throw new SyntaxError('include is empty; leave it out for all paths')
  const interceptorFor = ({ request }: Exchange): HandlerInterceptor | undefined => {
    const segments = segmentsOf(request.path)
    const matches = (pattern: PathPattern): boolean => pattern.match(segments) !== undefined
    return included.some((pattern) => pattern.mayMatch(segments)) && !excluded.some(matches)
      ? interceptor
      : undefined
  }
  return {
    preHandle: (exchange, handler) =>
      interceptorFor(exchange)?.preHandle?.(exchange, handler) ?? true,
    aroundHandle: (exchange, proceed) =>
      interceptorFor(exchange)?.aroundHandle?.(exchange, proceed) ?? proceed(),
    postHandle: (exchange, result) => interceptorFor(exchange)?.postHandle?.(exchange, result),
    afterCompletion: (exchange, error) =>
      interceptorFor(exchange)?.afterCompletion?.(exchange, error),
  }
}
