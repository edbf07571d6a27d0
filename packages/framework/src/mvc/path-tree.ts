import type { PathPattern } from './path-pattern.ts'

/** A trie node. It holds patterns by their indexes in the list. */
class TrieNode {
  readonly byLiteral = new Map<string, TrieNode>()
  /** The child for a segment with a wildcard. */
  byWildcard: TrieNode | undefined
  readonly exactPatterns: number[] = []
  /** The patterns that end with `/**` here. */
  readonly prefixPatterns: number[] = []
}

/** A trie that finds a path's candidate patterns, in time independent of the number of other patterns. */
export class PathTree {
  readonly #root = new TrieNode()

  constructor(patterns: readonly PathPattern[]) {
    for (const [index, { literals, isPrefix }] of patterns.entries()) {
      const node = literals.reduce(childOf, this.#root)
      const list = isPrefix ? node.prefixPatterns : node.exactPatterns
      list.push(index)
    }
  }

  /** The indexes of the patterns whose literal segments match, in ascending order. */
  candidatesFor(path: readonly string[]): readonly number[] {
    const found: number[] = []
    collect(this.#root, path, 0, found)
    return found.length > 1 ? found.sort((one, other) => one - other) : found
  }
}

function childOf(node: TrieNode, segment: string | undefined): TrieNode {
  if (segment === undefined) return (node.byWildcard ??= new TrieNode())
  const next = node.byLiteral.get(segment) ?? new TrieNode()
  node.byLiteral.set(segment, next)
  return next
}

function collect(
  node: TrieNode | undefined,
  path: readonly string[],
  at: number,
  found: number[],
): void {
  if (node === undefined) return
  for (const index of node.prefixPatterns) found.push(index)
  const text = path[at]
  if (text === undefined) {
    for (const index of node.exactPatterns) found.push(index)
    return
  }
  // A lookup hashes the string, even in an empty map.
  if (node.byLiteral.size > 0) collect(node.byLiteral.get(text), path, at + 1, found)
  collect(node.byWildcard, path, at + 1, found)
}
