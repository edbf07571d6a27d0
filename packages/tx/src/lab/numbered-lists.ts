/**
 * Numbers the transactions in the lists that reads return. Each read repeats its account's whole past, so only the
 * part that differs from the read before is looked up. The isolation checker needs no lookup for a number either.
 */
export class NumberedLists {
  /** The keys in whose lists each transaction was seen. */
  readonly seen: Map<string, Set<string>> = new Map()
  readonly #numbers = new Map<string, number>()
  readonly #latest = new Map<string, { names: readonly string[]; numbers: readonly number[] }>()

  numberOf(name: string): number {
    if (!this.#numbers.has(name)) this.#numbers.set(name, this.#numbers.size)
    return this.#numbers.get(name) as number
  }

  read(key: string, names: readonly string[]): readonly number[] {
    const before = this.#latest.get(key) ?? { names: [], numbers: [] }
    let common = 0
    while (common < names.length && names[common] === before.names[common]) common++
    const added = names.slice(common)
    for (const name of added)
      this.seen.set(name, (this.seen.get(name) ?? new Set<string>()).add(key))
    const kept = common === before.numbers.length ? before.numbers : before.numbers.slice(0, common)
    const numbers = kept.concat(added.map((name) => this.numberOf(name)))
    this.#latest.set(key, { names, numbers })
    return numbers
  }
}
