/** A machine that both Raft and ZAB replicate. */
export class Counter {
  #count = 0
  readonly format = { isCommand: Number.isInteger }

  apply(by: number): number {
    return (this.#count += by)
  }
  query(): number {
    return this.#count
  }
  save(): number {
    return this.#count
  }
  restore(count: number): void {
    this.#count = count
  }
}
