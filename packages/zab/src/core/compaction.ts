import type { RecoveredState } from '@lockstep/process'
import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { NodeParts } from './node-parts.ts'
import type { Replica } from './replica.ts'
import type { DiskRecord, SavedSnapshot, Storage } from './storage.ts'

/** The log may grow to this fraction of a state that is much larger than `snapshotBytes`. */
const logShareOfState = 0.25

/**
 * Keeps the history of a server short, in memory and on disk.
 *
 * Memory keeps only what lagging followers may need. The disk needs everything since the last snapshot. A
 * snapshot costs as much as the whole state, so it is taken rarely, or when the state has shrunk to half.
 */
export class Compaction {
  readonly #context: Pick<NodeContext, 'mark'>
  readonly #config: ZabConfig
  readonly #storage: Storage
  readonly #replica: Replica
  /** What was applied since the last snapshot. */
  #txns = 0
  #bytes = 0
  /** How many transactions were applied since the in-memory history was last trimmed. */
  #sinceTrim = 0
  /** The bytes that were applied since the commit index was last written. */
  #sinceRecorded = 0
  /** The largest size of the state since the last snapshot. The disk holds at least that much. */
  #peakBytes = 0

  constructor(parts: NodeParts) {
    this.#context = parts.context
    this.#config = parts.config
    this.#storage = parts.storage
    this.#replica = parts.replica
  }

  /**
   * Restores the snapshot and replays the log. What the disk knows as committed is applied and trimmed on the
   * way, as when it arrived. Nothing is written.
   */
  recover(saved: RecoveredState<DiskRecord, SavedSnapshot>): void {
    // The replay must first have accepted the disk.
    let { snapshot } = saved
    const restore = (): void => {
      if (snapshot !== undefined) this.#replica.restore(snapshot)
      snapshot = undefined
      this.#peakBytes = Math.max(this.#peakBytes, this.#replica.bytes)
    }
    this.#storage.replay(saved, (index) => {
      restore()
      const { length } = this.#replica.deliver(this.#storage.history, index)
      if (length === 0) return
      this.#count(length)
      this.#storage.forgetUpTo(index - this.#keep)
    })
    restore()
  }

  /**
   * Called after `count` transactions were applied. Followers still need those after the index `needed`.
   * These outlast one snapshot, so only a follower that lags by a whole interval starts over.
   */
  applied(count: number, needed: number): void {
    const { index } = this.#replica.applied
    this.#sinceRecorded += this.#count(count)
    this.#sinceTrim += count
    if (this.#isSnapshotDue) {
      const unsent = Math.min(index - needed, this.#txns)
      this.#storage.compact(this.#replica.stateToStore, Math.max(this.#keep, unsent))
      this.#context.mark('took a snapshot', { index })
      this.#txns = 0
      this.#bytes = 0
      this.#peakBytes = this.#replica.bytes
    } else if (this.#sinceTrim >= this.#config.forgetTxns) {
      this.#storage.forgetUpTo(Math.min(index - this.#keep, needed))
      this.#sinceTrim = 0
    }
    // Without a commit index, a restart could apply nothing, and would have to hold the whole log in memory.
    if (this.#sinceRecorded < this.#config.snapshotBytes / 8) return
    this.#sinceRecorded = 0
    this.#storage.recordCommit(index)
  }

  /** Counts the transactions that were just applied, and returns their bytes. */
  #count(count: number): number {
    const { index } = this.#replica.applied
    const bytes = this.#storage.history.bytesBetween(index - count, index)
    this.#txns += count
    this.#bytes += bytes
    this.#peakBytes = Math.max(this.#peakBytes, this.#replica.bytes)
    return bytes
  }

  /** Whether a snapshot would free at least half of the disk, and is worth its cost. */
  get #hasShrunk(): boolean {
    const { bytes } = this.#replica
    return this.#peakBytes - bytes >= Math.max(bytes, this.#config.snapshotBytes / 2)
  }

  get #isSnapshotDue(): boolean {
    if (this.#hasShrunk) return true
    const { snapshotTxns, snapshotBytes, logSizeFactor } = this.#config
    if (this.#bytes >= Math.max(snapshotBytes, logShareOfState * this.#replica.bytes)) return true
    return this.#txns >= snapshotTxns && this.#bytes >= logSizeFactor * this.#replica.bytes
  }

  /** How many applied transactions are retained for lagging followers. */
  get #keep(): number {
    const { snapshotBytes, snapshotSizeFactor, keepTxns } = this.#config
    const { history } = this.#storage
    const bytesMax = Math.min(snapshotBytes, snapshotSizeFactor * this.#replica.bytes)
    const fitting = history.countBack(this.#replica.applied.index, bytesMax)
    // After many large transactions, `keepTxns` of them could fill the memory or the disk.
    return Math.max(this.#bytes < snapshotBytes && !this.#hasShrunk ? keepTxns : 0, fitting)
  }
}
