/** Whether a name differs from a known one only by case, word order, a unit or one slip of the finger. */
export function isMisspelling(name: string, known: string): boolean {
  if (name.length > 2 * known.length + 8) return false
  const [given, meant] = [wordsOf(name), wordsOf(known)]
  const stemOf = (words: readonly string[]): string =>
    words
      .filter((word) => !units.has(word))
      .toSorted()
      .join('')
  if (stemOf(given) === stemOf(meant)) return true
  const [a, b] = [given.join(''), meant.join('')]
  // Among short names, one letter often makes another word: `host` and `post`, `lock` and `clock`.
  return a === b || (Math.min(a.length, b.length) >= 5 && isOneEditApart(a, b))
}

const units: ReadonlySet<string> = new Set(['ms', 'millis', 'milliseconds', 's', 'sec', 'seconds'])

function wordsOf(name: string): readonly string[] {
  return name
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')
    .toLowerCase()
    .split(/[_-]/)
}

/** An edit inserts, removes or replaces a letter, or swaps two neighbours. */
function isOneEditApart(a: string, b: string): boolean {
  let same = 0
  while (same < a.length && a[same] === b[same]) same++
  const [x, y] = [a.slice(same), b.slice(same)]
  const isSwap = x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2)
  return isSwap || x.slice(1) === y || x === y.slice(1) || x.slice(1) === y.slice(1)
}
