import type { Clock, Random } from '@lockstep/process'

/** A draw for `backoffMs`. The clock of a simulated process is its port, which draws from the seed. */
export function jitterOf(clock: Clock & Partial<Random>): number {
  // oxlint-disable-next-line no-restricted-properties -- only a clock outside of a simulation gets here
  return clock.random?.('tx backoff') ?? Math.random()
}
