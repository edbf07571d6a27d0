/** Whether a name differs from a known one only by case, word order, a unit, a leading `is` or one typo. */
export function isMisspelling(name: string, known: string): boolean {
  if (name.length > 2 * known.length + 8) return false
  const { letters: a, stem } = spellingOf(name)
  const { letters: b, stem: knownStem } = spellingOf(known)
  if (stem === knownStem) return true
  // Among short names, one letter often makes another word: `host` and `post`, `lock` and `clock`.
  return a === b || (Math.min(a.length, b.length) >= 5 && isOneEditApart(a, b))
}

const units: ReadonlySet<string> = new Set(['ms', 'millis', 'milliseconds', 's', 'sec', 'seconds'])

interface Spelling {
  readonly letters: string
  /** The words in alphabetical order, without units. */
  readonly stem: string
}

/** A cache, because shared settings bring the same unknown names to every check. */
const spellings = new Map<string, Spelling>()

function spellingOf(name: string): Spelling {
  let spelling = spellings.get(name)
  if (spelling !== undefined) return spelling
  const words = name
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')
    .toLowerCase()
    .split(/[_-]/)
  const stem = words.filter((word) => !units.has(word) && word !== 'is').toSorted()
  spelling = { letters: words.join(''), stem: stem.join('') }
  if (spellings.size === 1000) spellings.clear()
  spellings.set(name, spelling)
  return spelling
}

/** An edit inserts, removes or replaces a letter, or swaps two neighbours. */
export function isOneEditApart(a: string, b: string): boolean {
  if (Math.abs(a.length - b.length) > 1) return false
  let same = 0
  while (same < a.length && a[same] === b[same]) same++
  const [x, y] = [a.slice(same), b.slice(same)]
  const isSwap = x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2)
  return isSwap || x.slice(1) === y || x === y.slice(1) || x.slice(1) === y.slice(1)
}
