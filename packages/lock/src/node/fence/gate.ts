import { mayPass } from '@lockstep/lock'
import { assert } from '@lockstep/process'

/**
 * Admits the holders of one lock to a resource, in token order.
 *
 * A holder enters only after all holders with lower tokens have left. So no stale holder can write after a
 * new one has read.
 */
export class Gate {
  #highest: number
  /** Resolves when the holder with the highest token may enter. */
  #open: Promise<void> = Promise.resolve()
  #admitted = 0
  /** The token of the admitted requests. */
  #admittedToken = 0
  readonly #drainListeners: (() => void)[] = []

  constructor(highest = 0) {
    this.#highest = highest
  }

  /**
   * Resolves with whether the holder was admitted, in which case it must call `leave` at the end. `persist`
   * resolves when a new highest token is durable.
   */
  async enter(token: number, persist: () => Promise<void>): Promise<boolean> {
    if (!mayPass(this.#highest, token)) return false
    if (token > this.#highest) {
      this.#highest = token
      this.#open = Promise.all([persist(), this.#open, this.#drained()]).then(() => undefined)
    }
    await this.#open
    // A higher token may have arrived during the wait.
    if (!mayPass(this.#highest, token)) return false
    assert(
      this.#admitted === 0 || this.#admittedToken === token,
      'all who are inside have one token',
    )
    this.#admittedToken = token
    this.#admitted++
    return true
  }

  leave(): void {
    assert(this.#admitted > 0, 'only a holder that came in leaves')
    this.#admitted--
    if (this.#admitted === 0) for (const listener of this.#drainListeners.splice(0)) listener()
  }

  async #drained(): Promise<void> {
    if (this.#admitted > 0) await new Promise<void>((resolve) => this.#drainListeners.push(resolve))
  }
}
