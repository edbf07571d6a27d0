import { type AsyncVariable, asyncLocalStorage } from '@lockstep/process/internal'

/**
 * Creates an `AsyncLocalStorage`, which Node, Deno and Bun have.
 *
 * Elsewhere, as in browsers, the value is lost after the first `await`.
 */
export function asyncVariable<T>(): AsyncVariable<T> {
  return new (asyncLocalStorage() ?? CallVariable)<T>()
}

/**
 * Creates a variable that keeps its value across `await`, for code that is unsafe otherwise.
 *
 * @throws {Error} on a platform that has none.
 */
export function requireAsyncVariable<T>(): AsyncVariable<T> {
  const variable = asyncVariable<T>()
  if (!(variable instanceof CallVariable)) return variable
  throw new Error(
    'this needs AsyncLocalStorage, which Node, Deno and Bun have, and browsers do not',
  )
}

/** A fallback that keeps its value for one synchronous call. */
export class CallVariable<T> implements AsyncVariable<T> {
  #value: T | undefined

  getStore(): T | undefined {
    return this.#value
  }

  run<R>(value: T, work: () => R): R {
    const outer = this.#value
    this.#value = value
    try {
      return work()
    } finally {
      this.#value = outer
    }
  }
}
