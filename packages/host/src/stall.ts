import type { Milliseconds } from '@lockstep/process'

/** Injects latency into every disk sync. A wait ends early when the delay changes. */
export class Stall {
  readonly #alwaysMs: Milliseconds
  #byMs: Milliseconds = 0
  #timer: NodeJS.Timeout | undefined
  #done: () => void = () => undefined

  /** `alwaysMs` is the latency of an emulated disk, which is no fault. */
  constructor(alwaysMs: Milliseconds = 0) {
    this.#alwaysMs = alwaysMs
  }

  get byMs(): Milliseconds {
    return this.#byMs
  }

  get isSlow(): boolean {
    return this.#alwaysMs + this.#byMs > 0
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
      const ms = this.#alwaysMs + this.#byMs
      if (ms === 0) resolve()
      else this.#timer = setTimeout(resolve, ms)
    })
  }
}
