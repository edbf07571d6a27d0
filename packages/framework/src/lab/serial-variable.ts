/** Keeps a value through `await` in a browser too. It is right only while one piece of work runs at a time. */
export class SerialVariable {
  #value: unknown

  getStore(): unknown {
    return this.#value
  }

  async run(value: unknown, work: () => unknown): Promise<unknown> {
    const outer = this.#value
    this.#value = value
    try {
      return await work()
    } finally {
      this.#value = outer
    }
  }
}
