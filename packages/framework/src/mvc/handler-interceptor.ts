import { Token } from '../ioc/index.ts'
import type { WebAnswer } from './web-answer.ts'
import type { Exchange } from './exchange.ts'
import type { Handler } from './handler.ts'
import type { ModelAndView, ResponseEntity } from './handler-result.ts'

/** Runs before and after the handler of every request that has one. */
export interface HandlerInterceptor {
  /** Runs before the handler. `true` continues, `false` sends an empty response, and an entity is sent instead. */
  preHandle?(exchange: Exchange, handler: Handler): Decision | Promise<Decision>
  /** Wraps the handler, the first interceptor outermost. It must call `proceed` at most once. */
  aroundHandle?<Result>(exchange: Exchange, proceed: () => Promise<Result>): Promise<Result>
  /** Runs after the handler if it has not failed, the last interceptor first. It may change a model. */
  postHandle?(exchange: Exchange, result: ModelAndView | WebAnswer): void | Promise<void>
  /**
   * Runs at the end if `preHandle` has returned `true`, the last interceptor first. `error` is the unresolved
   * error, if any. If this throws, the request fails.
   */
  afterCompletion?(exchange: Exchange, error?: unknown): void | Promise<void>
}

type Decision = boolean | ResponseEntity

/** The token by which a dispatcher finds the interceptors, in their order. */
export const HandlerInterceptor: Token<HandlerInterceptor> = new Token('HandlerInterceptor')

/** A handler and the interceptors around it, for one request. */
export class HandlerExecutionChain {
  readonly handler: Handler
  readonly #interceptors: readonly HandlerInterceptor[]
  /** How many interceptors have let the request pass. */
  #passed = 0

  constructor(handler: Handler, interceptors: readonly HandlerInterceptor[]) {
    this.handler = handler
    this.#interceptors = interceptors
  }

  /** Whether the handler has no interceptor, so that a request need not wait for their steps. */
  get isEmpty(): boolean {
    return this.#interceptors.length === 0
  }

  async applyPreHandle(exchange: Exchange): Promise<Decision> {
    for (const interceptor of this.#interceptors) {
      const decision = (await interceptor.preHandle?.(exchange, this.handler)) ?? true
      if (decision !== true) return decision
      this.#passed++
    }
    return true
  }

  applyAroundHandle<Result>(exchange: Exchange, handle: () => Promise<Result>): Promise<Result> {
    return this.#interceptors.reduceRight(
      (proceed, one) => () => one.aroundHandle?.(exchange, proceed) ?? proceed(),
      handle,
    )()
  }

  async applyPostHandle(exchange: Exchange, result: ModelAndView | WebAnswer): Promise<void> {
    for (const one of this.#interceptors.toReversed()) await one.postHandle?.(exchange, result)
  }

  /** Calls `afterCompletion` on all interceptors that passed the request, even if some throw. */
  async triggerAfterCompletion(exchange: Exchange, error?: unknown): Promise<readonly unknown[]> {
    const failures: unknown[] = []
    for (const interceptor of this.#interceptors.slice(0, this.#passed).toReversed()) {
      try {
        await interceptor.afterCompletion?.(exchange, error)
      } catch (failure) {
        failures.push(failure)
      }
    }
    return failures
  }
}
