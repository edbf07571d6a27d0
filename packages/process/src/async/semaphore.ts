import { assert } from '../assert.ts'
import type { Signal } from '../signal.ts'

/** Releases a permit. It is idempotent. */
export type Release = () => void

/** A node in a doubly linked queue, which a waiter can leave in constant time. */
interface Waiter {
  readonly grant: (release: Release) => void
  previous: Waiter | undefined
  next: Waiter | undefined
}

/** A counting semaphore that serves its callers in FIFO order. With one permit, it is a mutex. */
export class Semaphore {
  readonly #permits: number
  #held = 0
  #waiting = 0
  #first: Waiter | undefined
  #last: Waiter | undefined

  constructor(permits = 1) {
    assert(permits >= 1, 'a semaphore has a permit')
    this.#permits = permits
  }

  /** The number of permits that are taken. */
  get held(): number {
    return this.#held
  }

  /** The number of callers that wait for a permit. */
  get waiting(): number {
    return this.#waiting
  }

  /** Takes a permit if one is free. No permit is free while somebody waits. */
  tryAcquire(): Release | undefined {
    if (this.#held >= this.#permits) return undefined
    this.#held++
    return this.#release()
  }

  /**
   * Waits for a permit. A `Deadline` as the signal bounds the wait.
   *
   * @throws the reason of the signal. The caller then has no permit, and has left the queue.
   */
  acquire(signal?: Signal): Promise<Release> {
    if (signal?.aborted === true) return Promise.reject(signal.reason)
    const free = this.tryAcquire()
    if (free !== undefined) return Promise.resolve(free)
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        signal?.removeEventListener('abort', onAbort)
        this.#remove(waiter)
        reject(signal?.reason)
      }
      const waiter = this.#append((release) => {
        signal?.removeEventListener('abort', onAbort)
        resolve(release)
      })
      signal?.addEventListener('abort', onAbort)
    })
  }

  /** Runs `work` while holding a permit. The signal aborts only the wait for it. */
  async run<Value>(work: () => Promise<Value>, signal?: Signal): Promise<Value> {
    const release = await this.acquire(signal)
    try {
      return await work()
    } finally {
      release()
    }
  }

  #release(): Release {
    let isReleased = false
    return () => {
      if (isReleased) return
      isReleased = true
      const next = this.#first
      if (next === undefined) this.#held--
      else {
        this.#remove(next)
        next.grant(this.#release())
      }
    }
  }

  #append(grant: Waiter['grant']): Waiter {
    const waiter: Waiter = { grant, previous: this.#last, next: undefined }
    if (this.#last === undefined) this.#first = waiter
    else this.#last.next = waiter
    this.#last = waiter
    this.#waiting++
    return waiter
  }

  #remove({ previous, next }: Waiter): void {
    if (previous === undefined) this.#first = next
    else previous.next = next
    if (next === undefined) this.#last = previous
    else next.previous = previous
    this.#waiting--
  }
}
