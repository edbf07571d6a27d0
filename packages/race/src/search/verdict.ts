import type { RaceDoubt, RaceResult } from '../result.ts'

/** A confirmed violation stands despite any doubt. Without one, a single doubt leaves the search undecided. */
export function verdictOf(
  isViolated: boolean,
  doubts: readonly RaceDoubt[],
): RaceResult['verdict'] {
  if (isViolated) return 'violated'
  return doubts.length > 0 ? 'undecided' : 'nothing-found'
}
