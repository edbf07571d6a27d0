import { type AsyncVariable, asyncLocalStorage } from '@lockstep/process/internal'

/**
 * Makes a variable of the platform. Node, Deno and Bun have one.
 *
 * Elsewhere, as in browsers, the value is lost after the first `await`.
 */
export function asyncVariable<T>(): AsyncVariable<T> {
  return new (asyncLocalStorage() ?? CallVariable)<T>()
}

/**
 * Makes a variable that keeps its value through `await`, for work that would do harm without it.
 *
 * @throws {Error} on a platform that has none.
 */
export function lastingVariable<T>(): AsyncVariable<T> {
  const variable = asyncVariable<T>()
  if (!(variable instanceof CallVariable)) return variable
  throw new Error(
    'this needs AsyncLocalStorage, which Node, Deno and Bun have, and browsers do not',
  )
}

/** Keeps its value for the time of one call. */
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
