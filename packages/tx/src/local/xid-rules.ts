/**
 * What the status of a transaction id (xid) proves about a branch.
 *
 * PostgreSQL hands out an xid before any record of it is on disk, so it can hand out the same xid twice:
 *
 * 1. A branch gets xid 730 and sends COMMIT. The server crashes before it has flushed anything.
 * 2. After recovery, another client gets xid 730 and commits.
 * 3. The coordinator asks for the status of 730, and gets 'committed'.
 *
 * A promoted replica does the same with every xid that it had not received, prepared or not.
 */
import type { BranchEnd } from '../core/resource.ts'

/** The server that assigned an xid, or that reports its status. An empty field matches nothing. */
export interface XidSource {
  /** Changes with every restart, crash recovery and failover. */
  readonly incarnation: string
  /** Changes with every failover. */
  readonly timeline: string
}

/** How far a branch got. The xid of a prepared branch is on the disk of its server. */
export type BranchPhase = 'prepared' | 'unprepared'

/** The decision on which the outcome of a lost commit rests. A flaw of the lab replaces it. */
export interface XidRules {
  /** Whether an xid from `origin` cannot have gone to another transaction in the server of `now`. */
  isOwn(origin: XidSource, now: XidSource, phase: BranchPhase): boolean
}

const isSame = (one: string, other: string): boolean => one !== '' && one === other

/** The correct rules. */
export const soundXidRules: XidRules = {
  isOwn: (origin, now, phase) =>
    isSame(origin.incarnation, now.incarnation) ||
    (phase === 'prepared' && isSame(origin.timeline, now.timeline)),
}

/**
 * A branch's outcome, given the status of its xid.
 *
 * A rollback is conclusive either way: if the xid was reused, the branch was lost before.
 */
export function provenEnd(status: BranchEnd, isOwn: boolean): BranchEnd {
  return status === 'committed' && !isOwn ? 'unknown' : status
}
