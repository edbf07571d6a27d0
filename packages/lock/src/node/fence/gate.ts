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
  #inside = 0
  /** The token of the admitted requests. */
  #insideToken = 0
  readonly #emptied: (() => void)[] = []

  constructor(highest = 0) {
    this.#highest = highest
  }

  /**
   * Resolves with whether the holder was admitted, in which case it must call `leave` at the end. `remember`
   * resolves when a new highest token is durable.
   */
  async enter(token: number, remember: () => Promise<void>): Promise<boolean> {
    if (!mayPass(this.#highest, token)) return false
    if (token > this.#highest) {
      this.#highest = token
      this.#open = Promise.all([remember(), this.#open, this.#empty()]).then(() => undefined)
    }
    await this.#open
    // A higher token may have arrived during the wait.
    if (!mayPass(this.#highest, token)) return false
    assert(this.#inside === 0 || this.#insideToken === token, 'all who are inside have one token')
    this.#insideToken = token
    this.#inside++
    return true
  }

  leave(): void {
    assert(this.#inside > 0, 'only a holder that came in leaves')
    this.#inside--
    if (this.#inside === 0) for (const emptied of this.#emptied.splice(0)) emptied()
  }

  async #empty(): Promise<void> {
    if (this.#inside > 0) await new Promise<void>((resolve) => this.#emptied.push(resolve))
  }
}
