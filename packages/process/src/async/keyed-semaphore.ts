import type { Signal } from '../signal.ts'
import { type Release, Semaphore } from './semaphore.ts'

/** A `Semaphore` for each key. A key without holders takes no memory. */
export class KeyedSemaphore {
  readonly #permits: number
  readonly #semaphores = new Map<string, Semaphore>()

  constructor(permits = 1) {
    this.#permits = permits
  }

  isHeld(key: string): boolean {
    return this.#semaphores.has(key)
  }

  tryAcquire(key: string): Release | undefined {
    const release = this.#semaphoreOf(key).tryAcquire()
    return release && this.#evicting(key, release)
  }

  /** @throws the reason of the signal. */
  async acquire(key: string, signal?: Signal): Promise<Release> {
    try {
      return this.#evicting(key, await this.#semaphoreOf(key).acquire(signal))
    } finally {
      this.#evictIfFree(key)
    }
  }

  /** Runs `work` while holding a permit of the key. */
  run<Value>(key: string, work: () => Promise<Value>): Promise<Value> {
    // Simulated traces depend on the microtask in which the permit is released, and so on this `await`.
    const running = this.#semaphoreOf(key).run(async () => await work())
    const evict = (): void => this.#evictIfFree(key)
    running.then(evict, evict)
    return running
  }

  #semaphoreOf(key: string): Semaphore {
    const semaphore = this.#semaphores.get(key) ?? new Semaphore(this.#permits)
    this.#semaphores.set(key, semaphore)
    return semaphore
  }

  #evicting(key: string, release: Release): Release {
    return () => {
      release()
      this.#evictIfFree(key)
    }
  }

  #evictIfFree(key: string): void {
    if (this.#semaphores.get(key)?.held === 0) this.#semaphores.delete(key)
  }
}
