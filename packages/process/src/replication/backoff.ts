import { backoffMs } from '../async/backoff.ts'
import type { Milliseconds } from '../context.ts'
import type { Port } from '../ports.ts'
import { type Signal, unlessAborted } from '../signal.ts'

/** The mean pause grows to 64 times the initial one. */
const doublingsMax = 6

/** A client's retry backoff. Pauses double while nodes report overload, and jitter keeps clients out of step. */
export class Backoff {
  readonly #port: Port
  readonly #meanMs: Milliseconds
  readonly #deadline: Milliseconds
  #doublings = 0

  /** No pause lasts beyond the deadline. */
  constructor(port: Port, meanMs: Milliseconds, deadline: Milliseconds = Number.POSITIVE_INFINITY) {
    this.#deadline = deadline
    this.#port = port
    this.#meanMs = meanMs
  }

  /** Waits after a response of this type, or after none. */
  async after(responseType: string | undefined, signal?: Signal): Promise<void> {
    this.#doublings =
      responseType === 'overloaded' ? Math.min(doublingsMax, this.#doublings + 1) : 0
    const growth = { firstMs: this.#meanMs, longestMs: Number.POSITIVE_INFINITY }
    const pauseMs = backoffMs(growth, this.#doublings, this.#port.random('backoff'))
    const leftMs = Math.max(0, this.#deadline - this.#port.elapsed())
    await unlessAborted(this.#port.sleep(Math.min(pauseMs, leftMs)), signal)
  }
}
