import type { Milliseconds } from '../context.ts'
import type { Port } from '../ports.ts'
import { type Signal, unlessAborted } from '../signal.ts'

/** The longest pause is so many times the usual one. */
const growthMax = 64

/**
 * The pauses of a client between two attempts. While nodes say that they are overloaded, each pause
 * is twice as long as the last one. Every pause has a random part, so that clients do not ask in
 * step.
 */
export class Backoff {
  readonly #port: Port
  readonly #meanMs: Milliseconds
  readonly #deadline: Milliseconds
  #growth = 1

  /** No pause lasts beyond the deadline. */
  constructor(port: Port, meanMs: Milliseconds, deadline: Milliseconds = Number.POSITIVE_INFINITY) {
    this.#deadline = deadline
    this.#port = port
    this.#meanMs = meanMs
  }

  /** Waits after an answer of this type, or after none. */
  async after(answer: string | undefined, signal?: Signal): Promise<void> {
    this.#growth = answer === 'overloaded' ? Math.min(growthMax, 2 * this.#growth) : 1
    const pauseMs = this.#growth * this.#meanMs * (0.5 + this.#port.random('backoff'))
    const leftMs = Math.max(0, this.#deadline - this.#port.elapsed())
    await unlessAborted(this.#port.sleep(Math.min(pauseMs, leftMs)), signal)
  }
}
