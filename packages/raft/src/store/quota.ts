/**
 * The quota of a store that keeps its whole history until a client compacts it.
 *
 * The write that would exceed the quota is refused, and raises an alarm, which is etcd's NOSPACE. While the
 * alarm is raised, the store refuses all that takes space. Reads, removals, compactions and the renewal of
 * leases continue, so that an operator can make room and then clear the alarm.
 */
import type { StoreOp, TxnStep } from './operation.ts'

/** A lease's size for the quota. */
export const leaseBytes = 128

/** About how many bytes an operation may add. Of a transaction, the larger branch counts. */
export function growthOf(op: StoreOp | TxnStep): number {
  if (op.type === 'put') return 1 + op.key.length + (op.value?.length ?? 0)
  if (op.type === 'cas') return op.key.length + op.to.length
  if (op.type === 'increment') return op.key.length
  if (op.type === 'grant') return leaseBytes
  return op.type === 'txn' ? Math.max(growthOfAll(op.success), growthOfAll(op.failure)) : 0
}

function growthOfAll(steps: readonly TxnStep[]): number {
  return steps.reduce((sum, step) => sum + growthOf(step), 0)
}
