import type { LockClaim } from '../core/lock-store.ts'

/** Beyond this, the oldest claim is evicted. */
const claimsMax = 1_000

/**
 * Cleans up entries that a service created after their request had failed:
 *
 * 1. A server is paused with the request for an entry in its buffer.
 * 2. The holder times out, finds no entry at another server, and leaves.
 * 3. The first server resumes and creates the entry, which blocks the lock for as long as the session lives.
 *
 * The delay is unbounded, so the checks run at the 2nd, 4th, 8th … renewal of the session.
 */
export class OrphanedEntries {
  readonly #remove: (claim: LockClaim) => Promise<void>
  /** How often the session was renewed since the request of each claim failed. */
  readonly #extensions = new Map<LockClaim, number>()

  constructor(remove: (claim: LockClaim) => Promise<void>) {
    this.#remove = remove
  }

  /** Records that the request for an entry has failed. */
  track(claim: LockClaim): void {
    this.#extensions.set(claim, 0)
    const [oldest = claim] = this.#extensions.keys()
    if (this.#extensions.size > claimsMax) this.#extensions.delete(oldest)
  }

  /** Counts a session renewal, and runs the checks that are due. */
  sweep(): void {
    for (const [claim, before] of this.#extensions) {
      this.#extensions.set(claim, before + 1)
      if (before === 0 || !Number.isInteger(Math.log2(before + 1))) continue
      this.#remove(claim).catch(() => undefined)
    }
  }
}
