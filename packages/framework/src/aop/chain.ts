/**
 * The interceptor chain of an advised call: each interceptor runs its advice, and lets the rest proceed.
 *
 * When not to use it: for self-invocation. Those calls bypass the proxy, so they get no advice.
 *
 * Lockstep uses a chain of responsibility here. `interceptorsOf` is an adapter from each kind of advice to an
 * interceptor.
 */
import type { Advice, MethodCall } from './aspect.ts'
import type { JoinPoint } from './pointcut.ts'

/** Runs the rest of a chain. */
type Proceed = (...parameters: readonly unknown[]) => unknown

/** One link of a chain: advice of one kind. */
type Interceptor = (call: MethodCall, proceed: Proceed) => unknown

/** An interceptor as a method, so that an aspect's own `around` needs no function in between. */
type Around = Pick<Advice, 'around'>

/**
 * The interceptors of one aspect, the outermost first.
 *
 * ```text
 * around ▶ before ▶ after ▶ afterReturning ▶ afterThrowing ▶ next aspect, or the method
 * ```
 */
function interceptorsOf(advice: Advice): readonly Around[] {
  const interceptors: Interceptor[] = []
  if (advice.before !== undefined)
    interceptors.push((call, proceed) => whenDone(advice.before?.(call), () => proceed()))
  if (advice.after !== undefined) {
    interceptors.push((call, proceed) =>
      andThen(
        proceed,
        (result) => whenDone(advice.after?.(call), () => result),
        (error) => whenDone(advice.after?.(call), () => raise(error)),
      ),
    )
  }
  if (advice.afterReturning !== undefined) {
    interceptors.push((call, proceed) =>
      andThen(proceed, (result) => whenDone(advice.afterReturning?.(call, result), () => result)),
    )
  }
  if (advice.afterThrowing !== undefined) {
    interceptors.push((call, proceed) =>
      andThen(
        proceed,
        (result) => result,
        (error) => whenDone(advice.afterThrowing?.(call, error), () => raise(error)),
      ),
    )
  }
  const inner = interceptors.map((around) => ({ around }))
  return advice.around === undefined ? inner : [advice, ...inner]
}

/** An interceptor, and the rest of the chain behind it. */
interface Link {
  readonly interceptor: Around
  /** Each call binds this function to itself, which takes less memory than a closure. */
  readonly rest: (this: MethodCall, ...parameters: readonly unknown[]) => unknown
}

/** The interceptors of one method of one bean. */
export class InterceptorChain {
  readonly #point: JoinPoint
  readonly #method: () => unknown
  readonly #links: readonly Link[]

  /** The first advice is the outermost. */
  constructor(point: JoinPoint, advice: readonly Advice[]) {
    this.#point = point
    this.#method = Reflect.get(point.target, point.method) as () => unknown
    this.#links = advice.flatMap(interceptorsOf).map((interceptor, index) => ({
      interceptor,
      rest: InterceptorChain.#restOf(this, index + 1),
    }))
  }

  static #restOf(chain: InterceptorChain, from: number): Link['rest'] {
    return function (...parameters) {
      return chain.proceed(from, parameters.length === 0 ? this : { ...this, parameters })
    }
  }

  /** Runs a call through all interceptors. */
  invoke(parameters: readonly unknown[]): unknown {
    const { definition, target, method } = this.#point
    return this.proceed(0, { definition, target, method, parameters })
  }

  /** Runs the interceptor at `index`. After the last one, the method runs on the bean itself. */
  protected proceed(index: number, call: MethodCall): unknown {
    if (index === this.#links.length)
      return Reflect.apply(this.#method, call.target, call.parameters)
    const link = this.#links[index]
    return link?.interceptor.around?.(call, link.rest.bind(call))
  }
}

/** Continues with the result or error of `work`. Stays synchronous unless it returns a promise. */
function andThen(
  work: () => unknown,
  onResult: (result: unknown) => unknown,
  onError: (error: unknown) => unknown = raise,
): unknown {
  let result: unknown
  try {
    result = work()
  } catch (error) {
    return onError(error)
  }
  return result instanceof Promise ? result.then(onResult, onError) : onResult(result)
}

/** Runs `rest` after an advice, and waits only if the advice returned a promise. */
function whenDone(returned: unknown, rest: () => unknown): unknown {
  return returned instanceof Promise ? returned.then(rest) : rest()
}

function raise(error: unknown): never {
  throw error
}
