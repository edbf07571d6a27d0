import type { History } from '../../../core/history.ts'
import { compareZxids, isSameZxid, type Zxid } from '../../../core/zxid.ts'

/**
 * Whether a client has seen a transaction that the ensemble lacks, as after a restore from a copy of its disks.
 * `movedAt` is the transaction that has brought its session here, and so follows everything that it can have seen.
 */
export function isLost(seen: Zxid, movedAt: Zxid, history: History): boolean {
  if (compareZxids(seen, movedAt) >= 0) return true
  // After further elections, the lost transactions leave a gap at the end of their epoch.
  const before = seen.counter > 0 ? history.placeUpTo(seen) : undefined
  return before !== undefined && !isSameZxid(before.zxid, seen)
}
