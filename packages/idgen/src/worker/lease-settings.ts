import { type Milliseconds, type Randomness, systemClock } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import { IdError } from '../id-error.ts'
import { hex } from '../uuid/hex.ts'
import type { LeaseSettings } from './worker-leases.ts'

/** Validation rules for the options of all lease stores. */
export const leaseSettingRules: OptionRules<LeaseSettings> = {
  workers: option.count({ max: 2 ** 22 }),
  leaseMs: option.count({ min: 100 }),
  clock: option.having('wall'),
}

/** Fills in the defaults of a lease store. */
export function leaseSettings({
  workers = 1024,
  leaseMs = 10_000,
  clock = systemClock,
}: LeaseSettings): Required<LeaseSettings> {
  return { workers, leaseMs, clock }
}

/**
 * The latest high-water mark at which a worker id is usable without a long wait. A crash leaves a mark one
 * second ahead.
 */
export function latestMark({ clock }: Required<LeaseSettings>): number {
  return Math.ceil(clock.wall() + 2_000)
}

/**
 * Returns the lowest free worker id, or `undefined` if all are held. Ids with a later mark come
 * last. `keys` has a key `holder/ID` for each held id, and `mark/ID` for each mark.
 */
export function freeWorker(
  workers: number,
  keys: ReadonlyMap<string, string>,
  latestMs: Milliseconds,
): number | undefined {
  let late: number | undefined
  for (let workerId = 0; workerId < workers; workerId++) {
    if (keys.has(`holder/${workerId}`)) continue
    if (Number(keys.get(`mark/${workerId}`) ?? 0) <= latestMs) return workerId
    late ??= workerId
  }
  return late
}

/** Generates a unique name for the holder of a lease. */
export function holderName(randomness: Randomness): string {
  const bytes = new Uint8Array(16)
  randomness.draw(bytes)
  return Array.from(bytes, (byte) => hex[byte]).join('')
}

/** The error for a former holder that tries to save its mark. */
export function leaseLost(workerId: number): IdError {
  return new IdError(
    'lease-lost',
    `worker id ${workerId} now belongs to another holder: lease a new one`,
  )
}
