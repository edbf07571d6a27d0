import type { Milliseconds, TimedFault } from '@lockstep/process'
import { everyFault, type FidelityCase, fault, type System } from '../case.ts'

/** The callers pause for longer than usual, so that many trials fit on one machine. A fifth of them want a second lock. */
const load = { 'load.thinkMs': 1_000, 'load.firstShare': 0.8 } as const

/** A case of the lock lab. */
export function lockCase(
  system: System,
  faults: readonly TimedFault[],
  watchedMs: Milliseconds,
  settings: FidelityCase['settings'] = {},
): FidelityCase {
  return { system, faults, watchedMs, settings: { ...load, ...settings } }
}

/** Longer than Redisson's TTL and Curator's session. */
const holderMs = 55_000

/** Every fault of the holder, and its pause with a fencing token. */
export function holderCases(system: System): readonly FidelityCase[] {
  return [
    ...everyFault(['@holder'], holderMs).map((one) =>
      lockCase(system, [one], one.for === undefined ? 55_000 : 70_000),
    ),
    lockCase(system, [fault('freeze', '@holder', holderMs)], 70_000, { hasFence: true }),
  ]
}
