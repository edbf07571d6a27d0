import type { Milliseconds, Port } from '@lockstep/process'
import { type Abort, unlessAborted } from './abort.ts'

/** The longest pause is so many times the usual one. */
const growthMax = 64

/**
 * The pauses of a client between two attempts. While nodes say that they are overloaded, each pause
 * is twice as long as the last one. Every pause has a random part, so that clients do not ask in
 * step.
 */
export class Backoff {
  readonly #port: Pick<Port, 'sleep' | 'random'>
  readonly #meanMs: Milliseconds
  #growth = 1

  constructor(port: Pick<Port, 'sleep' | 'random'>, meanMs: Milliseconds) {
    this.#port = port
    this.#meanMs = meanMs
  }

  /** Waits after an answer of this type, or after none. */
  async after(answer: string | undefined, signal?: Abort): Promise<void> {
    this.#growth = answer === 'overloaded' ? Math.min(growthMax, 2 * this.#growth) : 1
    const pauseMs = this.#growth * this.#meanMs * (0.5 + this.#port.random('backoff'))
    await unlessAborted(this.#port.sleep(pauseMs), signal)
  }
}
