import type { PathPattern } from './path-pattern.ts'

/** The patterns that begin alike, by their places in the list. */
class Branch {
  readonly byText = new Map<string, Branch>()
  /** Where the next segment has a wildcard. */
  byWildcard: Branch | undefined
  readonly ending: number[] = []
  /** Those that end with `/**`. */
  readonly open: number[] = []
}

/** Finds the patterns that a path may fit, in a time that does not grow with the number of the others. */
export class PathTree {
  readonly #root = new Branch()

  constructor(patterns: readonly PathPattern[]) {
    for (const [place, { literals, isPrefix }] of patterns.entries()) {
      const branch = literals.reduce(grown, this.#root)
      const list = isPrefix ? branch.open : branch.ending
      list.push(place)
    }
  }

  /** The places of the patterns whose literal segments fit, in ascending order. */
  candidatesFor(path: readonly string[]): readonly number[] {
    const found: number[] = []
    collect(this.#root, path, 0, found)
    return found.length > 1 ? found.sort((one, other) => one - other) : found
  }
}

function grown(branch: Branch, segment: string | undefined): Branch {
  if (segment === undefined) return (branch.byWildcard ??= new Branch())
  const next = branch.byText.get(segment) ?? new Branch()
  branch.byText.set(segment, next)
  return next
}

function collect(
  branch: Branch | undefined,
  path: readonly string[],
  at: number,
  found: number[],
): void {
  if (branch === undefined) return
  for (const place of branch.open) found.push(place)
  const text = path[at]
  if (text === undefined) {
    for (const place of branch.ending) found.push(place)
    return
  }
  // A look-up computes the hash of the text, even in an empty map.
  if (branch.byText.size > 0) collect(branch.byText.get(text), path, at + 1, found)
  collect(branch.byWildcard, path, at + 1, found)
}
