import type { AsyncVariable } from '@lockstep/process/internal'
import { asyncVariable } from './async-variable.ts'
import { BeanStore } from './bean-store.ts'

/** Provides the current store of a scope's beans. */
export interface Scope {
  /** Returns undefined if the calling code does not run in the scope. */
  current(): BeanStore | undefined
}

/**
 * Defers the end of a scope, and returns whether it did. A server sets it around a request's scopes, because
 * a streamed body is still being produced after the handler returns.
 */
export const deferScopeEnd: AsyncVariable<((end: () => Promise<void>) => boolean) | undefined> =
  asyncVariable()

/**
 * A scope that propagates across `await`: a request, a session, a job.
 *
 * A request has a new store, and a session keeps its store from one request to the next.
 */
export class WorkScope implements Scope {
  readonly #stores = asyncVariable<BeanStore>()

  current(): BeanStore | undefined {
    return this.#stores.getStore()
  }

  /**
   * Runs work with a store of its own, and destroys the beans of the store at the end.
   *
   * If the work fails, its error takes precedence over destruction errors.
   */
  async run<R>(work: () => R | Promise<R>): Promise<R> {
    const store = new BeanStore()
    let result: R
    try {
      result = await this.runIn(store, work)
    } catch (error) {
      await store.close().catch(() => undefined)
      throw error
    }
    if (deferScopeEnd.getStore()?.(() => store.close()) !== true) await store.close()
    return result
  }

  /** Runs work with a store that outlives it. Its owner closes the store. */
  runIn<R>(store: BeanStore, work: () => R): R {
    return this.#stores.run(store, work)
  }
}
