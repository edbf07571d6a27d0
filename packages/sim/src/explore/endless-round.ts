import { ExploreError } from './explore-error.ts'

/** The maximum number of inputs in one round. */
export const movesMax = 500

/** The servers never stop sending. */
export class EndlessRoundError extends ExploreError {
  constructor() {
    const text = `The nodes are not quiet after ${movesMax} messages. Give the lab a level that bounds this.`
    super('bad-search', text)
  }
}

/** Throws any other error again. */
export function ignoreEndless(error: unknown): undefined {
  if (error instanceof EndlessRoundError) return undefined
  throw error
}
