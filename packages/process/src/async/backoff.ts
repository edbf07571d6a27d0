import type { Milliseconds } from '../context.ts'

/** The bounds of exponential backoff. */
export interface BackoffOptions {
  /** The mean of the first pause. */
  readonly firstMs: Milliseconds
  /** No pause is longer than this. */
  readonly longestMs: Milliseconds
}

/**
 * Exponential backoff with jitter: the pause before the next attempt, after `pauses` earlier ones.
 *
 * The mean doubles each time. A pause is between half and one and a half times the mean, so that clients
 * that failed together do not retry together. `draw` is in [0, 1), and comes from the seed in a simulation.
 */
export function backoffMs(
  { firstMs, longestMs }: BackoffOptions,
  pauses: number,
  draw: number,
): Milliseconds {
  // The exponent is bounded, because 0 times Infinity is not a number.
  return Math.min(firstMs * 2 ** Math.min(pauses, 64), longestMs / 1.5) * (0.5 + draw)
}
