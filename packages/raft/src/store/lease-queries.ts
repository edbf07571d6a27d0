import type { Milliseconds } from '@lockstep/process'
import type { Revision } from './key-value.ts'
import type { Leases } from './leases.ts'
import type { ReadOp, StoreValue } from './operation.ts'
import { leaseIdBytesMax, valueBytes } from './size.ts'

interface LeaseQueryState {
  readonly leases: Leases
  readonly revision: Revision
  /** The time of the log. */
  readonly now: Milliseconds
}

/** Serves a lease query; `undefined` if the response would exceed `bytesMax`. */
export function queryLeases(
  op: Extract<ReadOp, { readonly type: 'time-to-live' | 'leases' }>,
  { leases, revision, now }: LeaseQueryState,
  bytesMax: number,
): StoreValue | undefined {
  if (op.type === 'leases') {
    if (leaseIdBytesMax * leases.size > bytesMax) return undefined
    return { type: 'leases', revision, leases: leases.ids }
  }
  const lease = leases.get(op.lease)
  if (lease === undefined) return { type: 'time-to-live', revision, ttlMs: -1, grantedMs: 0 }
  const ttlMs = Math.max(0, leases.expiryOf(lease) - now)
  const response = { type: 'time-to-live', revision, ttlMs, grantedMs: lease.ttlMs } as const
  if (op.keys !== true) return response
  const full = { ...response, keys: leases.keysOf(op.lease) }
  return valueBytes(full) > bytesMax ? undefined : full
}
