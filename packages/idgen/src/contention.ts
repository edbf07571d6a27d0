import { IdError } from './id-error.ts'

/** One caller wins each attempt, so reaching this limit takes as many concurrent callers. */
const attemptsMax = 1_000

/**
 * Retries an optimistic update, which returns `undefined` when another caller won the race.
 *
 * @throws {IdError} `unavailable` if the attempts run out, which means that the store misbehaves.
 */
export async function retryOnConflict<T>(
  what: string,
  attempt: () => Promise<T | undefined>,
): Promise<T> {
  for (let attempts = 0; attempts < attemptsMax; attempts++) {
    const won = await attempt()
    if (won !== undefined) return won
  }
  const text = `${what} changed ${attemptsMax} times in one call: check its store`
  throw new IdError('unavailable', text)
}
