/**
 * The sliding window of a session's sequence numbers. At most `max` commands are in flight.
 *
 * Invariant: all commands up to `received` have completed, and `last <= received + max`. A node keeps the
 * results after `received`, so the window bounds the memory for them.
 */
export class Window {
  readonly #max: number
  #received = 0
  #last = 0
  /** The completed sequence numbers after `received`. */
  readonly #ended = new Set<number>()

  constructor(max: number) {
    this.#max = max
  }

  /** All commands up to this one have completed. */
  get received(): number {
    return this.#received
  }

  /** Whether another command may begin. */
  get hasRoom(): boolean {
    return this.#last < this.#received + this.#max
  }

  /** Assigns the next sequence number. */
  begin(): number {
    return ++this.#last
  }

  /** Completes a command, successful or not. */
  end(seq: number): void {
    if (seq === this.#received + 1) this.#received++
    else this.#ended.add(seq)
    while (this.#ended.size > 0 && this.#ended.delete(this.#received + 1)) this.#received++
  }
}
