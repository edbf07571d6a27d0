import { Semaphore } from '@lockstep/process/async'

/**
 * Runs the steps of each holder one after the other. Otherwise a caller that gives up could look for
 * its place in a store before the place exists.
 */
export class HolderSteps {
  readonly #mutexes = new Map<string, Semaphore>()

  /** Runs a step after all earlier steps of the same holder, also after failed ones. */
  run<Result>(holder: string, step: () => Promise<Result>): Promise<Result> {
    const mutex = this.#mutexes.get(holder) ?? new Semaphore()
    this.#mutexes.set(holder, mutex)
    return mutex.run(async () => {
      try {
        return await step()
      } finally {
        if (mutex.waiting === 0) this.#mutexes.delete(holder)
      }
    })
  }
}
