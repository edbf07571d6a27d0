import type { SqlValue } from '../port.ts'
import type { Select } from './mysql-orderings.ts'

/** The ranges of the collation IDs of `utf8mb3` and `utf8mb4`. */
const unicodeCollations = [
  [33, 33],
  [45, 46],
  [83, 83],
  [192, 247],
  [255, 323],
] as const

/**
 * Knows which characters a connection can carry. For one that its character set lacks, `mysql2` silently sends another.
 * The client does not expose its encoder, so each new character is sent to the server and back once.
 */
export class Repertoire {
  readonly #carriedByCollation = new Map<number, Set<string>>()

  /** The strings among the values that would not arrive unchanged. */
  async unencodable(
    client: object,
    values: readonly SqlValue[],
    select: Select,
  ): Promise<ReadonlySet<string>> {
    const found = new Set<string>()
    const id = (client as { readonly config?: { readonly charsetNumber?: number } }).config
      ?.charsetNumber
    if (id === undefined || unicodeCollations.some(([min, max]) => min <= id && id <= max))
      return found
    const carried = this.#carriedByCollation.get(id) ?? new Set<string>()
    this.#carriedByCollation.set(id, carried)
    const unknownIn = (text: string): string =>
      [...new Set(text.match(/\P{ASCII}/gu))].filter((one) => !carried.has(one)).join('')
    for (const value of new Set(values.filter((one) => typeof one === 'string'))) {
      const unknown = unknownIn(value)
      if (unknown === '') continue
      const [row] = await select('select convert(cast(? as char) using utf8mb4) as echo', [unknown])
      if (row?.['echo'] === unknown) for (const one of unknown) carried.add(one)
      else found.add(value)
    }
    return found
  }
}
