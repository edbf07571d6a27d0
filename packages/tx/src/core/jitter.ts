import type { Clock, Random } from '@lockstep/process'

/** A random number in [0, 1). The clock of a simulated process is its port, which draws from the seed. */
export function drawOf(clock: Clock & Partial<Random>, label: string): number {
  // oxlint-disable-next-line no-restricted-properties -- only a clock outside of a simulation gets here
  return clock.random?.(label) ?? Math.random()
}

/** A draw for `backoffMs`. */
export function jitterOf(clock: Clock & Partial<Random>): number {
  return drawOf(clock, 'tx backoff')
}

/** A random ID of ten letters and digits. It is not a secret. */
export function randomId(clock: Clock & Partial<Random>, label = 'tx name'): string {
  return Math.floor(drawOf(clock, label) * 36 ** 10)
    .toString(36)
    .padStart(10, '0')
}
