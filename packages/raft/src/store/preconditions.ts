import type { Revision } from './key-value.ts'
import type { Keys } from './keys.ts'
import type { Leases } from './leases.ts'
import type { RangeOp, RefusalCode, TxnOp, TxnStep } from './operation.ts'

/** The oldest and the newest revision that can be read. */
interface Revisions {
  readonly compacted: Revision
  readonly revision: Revision
}

/** The state that a step may refer to, and the limit on keys per lease. */
interface StepContext {
  readonly revisions: Revisions
  readonly keys: Keys
  readonly leases: Leases
  readonly removedKeysMax: number
}

/** The refusal of a range whose revision is missing. */
export function checkRevision(
  { revision = 0 }: RangeOp,
  current: Revisions,
): RefusalCode | undefined {
  if (revision === 0) return undefined
  if (revision > current.revision) return 'future-revision'
  return revision < current.compacted ? 'compacted' : undefined
}

/** The refusal of a step whose revision, key or lease is missing. */
export function checkPreconditions(
  step: Exclude<TxnStep, TxnOp>,
  { revisions, keys, leases, removedKeysMax }: StepContext,
): RefusalCode | undefined {
  if (step.type === 'range') return checkRevision(step, revisions)
  if (step.type === 'delete-range') return undefined
  const { key, lease = 0, ignoreValue, ignoreLease } = step
  const current = keys.get(key)
  const mustExist = ignoreValue === true || ignoreLease === true
  if (mustExist && current === undefined) return 'key-not-found'
  if (lease === 0 || current?.lease === lease) return undefined
  if (leases.get(lease) === undefined) return 'lease-not-found'
  return leases.keyCount(lease) < removedKeysMax ? undefined : 'lease-full'
}
