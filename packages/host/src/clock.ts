import type { Milliseconds } from '@lockstep/process'

/** Microseconds since 1970, monotonic within this OS process. Trace events use it. */
export function trueMicroseconds(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1000)
}

/**
 * A process's clock: the system clock with injected jumps and drift. It also follows jumps of the system's
 * wall clock.
 */
export class HostClock {
  #rate = 1
  #baseTrue: Milliseconds
  #baseLocal = 0
  #jumpOffset: Milliseconds = 0
  readonly #startedAt: Milliseconds

  constructor() {
    this.#startedAt = performance.now()
    this.#baseTrue = this.#startedAt
  }

  get rate(): number {
    return this.#rate
  }

  /** Milliseconds since the start by the local oscillator, with fractions. */
  local(): Milliseconds {
    return this.#baseLocal + (performance.now() - this.#baseTrue) * this.#rate
  }

  /** How far the wall clock is ahead of the machine's. */
  offset(): Milliseconds {
    return this.local() - (performance.now() - this.#startedAt) + this.#jumpOffset
  }

  /** Reads the wall clock: whole milliseconds since 1970. */
  wall(): Milliseconds {
    return Math.floor(Date.now() + this.offset())
  }

  /**
   * The instant at which the local oscillator shows `local`, in microseconds of `trueMicroseconds`.
   */
  trueAt(local: Milliseconds): number {
    const at = this.#baseTrue + (local - this.#baseLocal) / this.#rate
    return Math.round((performance.timeOrigin + at) * 1000)
  }

  setRate(rate: number): void {
    this.#baseLocal = this.local()
    this.#baseTrue = performance.now()
    this.#rate = rate
  }

  jump(by: Milliseconds): void {
    this.#jumpOffset += by
  }
}
