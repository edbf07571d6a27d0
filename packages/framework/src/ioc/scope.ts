import type { AsyncVariable } from '@lockstep/process/internal'
import { asyncVariable } from './async-variable.ts'
import { BeanStore } from './bean-store.ts'

/** Says in which store the beans of a scope live at this moment. */
export interface Scope {
  /** Returns undefined if the code that asks does not run in the scope. */
  current(): BeanStore | undefined
}

/**
 * Takes over the end of a scope, and returns whether it has. A server sets it around a request's scopes,
 * because a streamed body is still being made when their work has returned.
 */
export const postponing: AsyncVariable<((end: () => Promise<void>) => boolean) | undefined> =
  asyncVariable()

/**
 * A scope that follows work through `await`: a request, a session, a job.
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
   * If the work fails, its error counts, and not one of the end.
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
    if (postponing.getStore()?.(() => store.close()) !== true) await store.close()
    return result
  }

  /** Runs work with a store that lives on. Its owner closes the store. */
  runIn<R>(store: BeanStore, work: () => R): R {
    return this.#stores.run(store, work)
  }
}
