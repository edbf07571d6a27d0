import type { Milliseconds } from '@lockstep/process'

/** Injects latency into every disk sync. A wait ends early when the delay changes. */
export class Stall {
  #byMs: Milliseconds = 0
  #timer: NodeJS.Timeout | undefined
  #done: () => void = () => undefined

  get byMs(): Milliseconds {
    return this.#byMs
  }

  set(byMs: Milliseconds): void {
    this.#byMs = byMs
    clearTimeout(this.#timer)
    this.#done()
  }

  /** Waits for the delay. Call this before a sync, one call at a time. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      this.#done = resolve
      if (this.#byMs === 0) resolve()
      else this.#timer = setTimeout(resolve, this.#byMs)
    })
  }
}
