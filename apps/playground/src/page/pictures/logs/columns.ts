/** A column of the logs: an index, or a gap that stands for several. */
export type Column = number | 'gap'

/**
 * Chooses at most `count` columns for the indexes from 1 to `last`. If not all fit, the `landmarks` are kept, the
 * earlier ones in the list first. Their neighbours fill the rest, so that the end of a short log stays in sight
 * beside a long one.
 */
export function columnsOf(
  last: number,
  landmarks: readonly number[],
  count: number,
): readonly Column[] {
  if (last <= count) return Array.from({ length: count }, (_, i) => i + 1)
  const kept = new Set<number>()
  const wanted = Array.from({ length: count }, (_, distance) =>
    [last, ...landmarks].map((index) => index - distance),
  )
  for (const index of wanted.flat()) {
    if (index >= 1 && index <= last && withGaps([...kept, index]).length <= count) kept.add(index)
  }
  return withGaps([...kept])
}

function withGaps(indexes: readonly number[]): readonly Column[] {
  const sorted = [...new Set(indexes)].sort((a, b) => a - b)
  return sorted.flatMap((index, i): Column[] => {
    const skipped = index - (sorted[i - 1] ?? 0) - 1
    if (skipped === 0) return [index]
    return [skipped === 1 ? index - 1 : 'gap', index]
  })
}

/** As `columnsOf`, as if the `hidden` indexes did not exist. */
export function columnsWithout(
  hidden: readonly number[],
  last: number,
  landmarks: readonly number[],
  count: number,
): readonly Column[] {
  const sorted = hidden.toSorted((a, b) => a - b)
  const positionOf = (index: number): number => index - sorted.filter((one) => one <= index).length
  const indexAt = (position: number): number =>
    sorted.reduce((index, one) => (one <= index ? index + 1 : index), position)
  return columnsOf(positionOf(last), landmarks.map(positionOf), count).map((column) =>
    column === 'gap' ? column : indexAt(column),
  )
}
