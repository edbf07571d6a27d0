/**
 * The numbers of a session's commands. At most `max` commands are open at a time.
 *
 * Invariant: all commands up to `received` have ended, and `last <= received + max`. A node keeps
 * the results after `received`, so the window bounds the memory for them.
 */
export class Window {
  readonly #max: number
  #received = 0
  #last = 0
  /** The numbers after `received` that have ended. */
  readonly #ended = new Set<number>()

  constructor(max: number) {
    this.#max = max
  }

  /** All commands up to this one have ended. */
  get received(): number {
    return this.#received
  }

  /** Whether another command may begin. */
  get hasRoom(): boolean {
    return this.#last < this.#received + this.#max
  }

  /** Returns the number of a command that begins. */
  begin(): number {
    return ++this.#last
  }

  /** A command ended, with or without success. */
  end(seq: number): void {
    if (seq === this.#received + 1) this.#received++
    else this.#ended.add(seq)
    while (this.#ended.size > 0 && this.#ended.delete(this.#received + 1)) this.#received++
  }
}
