/** Lets the users of one thing take turns, in the order in which they ask. */
export class Turns {
  readonly #waiting: ((endTurn: () => void) => void)[] = []
  #free: number

  /** The thing has room for `usersMax` at a time. */
  constructor(usersMax = 1) {
    this.#free = usersMax
  }

  /** Waits until the thing has room. Returns the function that ends the turn. */
  take(): Promise<() => void> {
    if (this.#free === 0) return new Promise((begin) => this.#waiting.push(begin))
    this.#free--
    return Promise.resolve(this.#ending())
  }

  #ending(): () => void {
    let isOver = false
    return () => {
      if (isOver) return
      isOver = true
      const next = this.#waiting.shift()
      if (next === undefined) this.#free++
      else next(this.#ending())
    }
  }
}
