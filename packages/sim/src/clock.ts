import type { Milliseconds } from '@lockstep/process'

/** The wall-clock time at the start of every run: 2026-01-01, in microseconds. */
const EPOCH_US = 1_767_225_600_000_000

/** Converts a scenario's milliseconds to the simulator's integer microseconds. */
export function microseconds(ms: Milliseconds): number {
  return Math.round(ms * 1000)
}

/**
 * A simulated node's clock: an oscillator with its own rate, and a wall clock that adds an offset to it.
 * 'True time' is the simulator's virtual time, in microseconds.
 */
export class SimClock {
  #rate: number
  #baseTrue = 0
  #baseLocal = 0
  #wallOffset: number
  #isFrozen = false

  constructor(rate: number, wallOffset: number) {
    this.#rate = rate
    this.#wallOffset = wallOffset
  }

  get rate(): number {
    return this.#rate
  }

  /** Microseconds that the oscillator counted up to a true time. */
  local(trueTime: number): number {
    if (this.#isFrozen) return this.#baseLocal
    return this.#baseLocal + (trueTime - this.#baseTrue) * this.#rate
  }

  /** The wall clock's reading in microseconds since 1970. */
  wall(trueTime: number): number {
    return EPOCH_US + this.local(trueTime) + this.#wallOffset
  }

  /** How far the wall clock is off from true time, in microseconds. */
  offset(trueTime: number): number {
    return this.local(trueTime) + this.#wallOffset - trueTime
  }

  /** How long in true time until the oscillator has counted `span` more. */
  trueSpan(span: number): number {
    return span / this.#rate
  }

  setRate(trueTime: number, rate: number): void {
    this.#baseLocal = this.local(trueTime)
    this.#baseTrue = trueTime
    this.#rate = rate
  }

  /** Freezes or resumes the oscillator. */
  setFrozen(trueTime: number, isFrozen: boolean): void {
    this.setRate(trueTime, this.#rate)
    this.#isFrozen = isFrozen
  }

  /** Advances the oscillator by `span` microseconds. */
  advance(span: number): void {
    this.#baseLocal += span
  }

  jump(by: number): void {
    this.#wallOffset += by
  }
}
