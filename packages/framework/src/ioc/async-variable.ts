/** A value that follows the work that was started with it, also through `await`. */
export interface AsyncVariable<T> {
  /** The value of the work that asks. */
  getStore(): T | undefined
  /** Runs work with a value. */
  run<R>(value: T, work: () => R): R
}

type Enter = <R>(work: () => R) => R

interface Platform {
  readonly process?: {
    getBuiltinModule?(name: 'node:async_hooks'): {
      readonly AsyncLocalStorage: (new <T>() => AsyncVariable<T>) & { snapshot(): Enter }
    }
  }
}

/**
 * Makes a variable of the platform. Node, Deno and Bun have one.
 *
 * Elsewhere, as in browsers, the value is lost after the first `await`.
 */
export function asyncVariable<T>(): AsyncVariable<T> {
  const hooks = (globalThis as Platform).process?.getBuiltinModule?.('node:async_hooks')
  return hooks === undefined ? new CallVariable() : new hooks.AsyncLocalStorage()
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

/** Returns a function that runs work with the values that all variables of the platform have now. */
export function snapshotOfVariables(): Enter {
  const hooks = (globalThis as Platform).process?.getBuiltinModule?.('node:async_hooks')
  return hooks?.AsyncLocalStorage.snapshot() ?? ((work) => work())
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
