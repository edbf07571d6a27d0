/** Lets the users of one thing take turns, in the order in which they ask. */
export class Turns {
  /** Ends when the thing is free again. */
  #last: Promise<void> = Promise.resolve()

  /** Waits for all earlier users. Returns the function that ends the turn. */
  take(): Promise<() => void> {
    return new Promise((begin) => {
      this.#last = this.#last.then(() => new Promise((end) => begin(end)))
    })
  }
}
