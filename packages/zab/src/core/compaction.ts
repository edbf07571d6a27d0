import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { NodeParts } from './node-parts.ts'
import type { Replica } from './replica.ts'
import type { Storage } from './storage.ts'

/** The log may grow to this fraction of a state that is much larger than `snapshotBytes`. */
const logShareOfState = 0.25

/**
 * Keeps the history of a server short, in memory and on disk.
 *
 * Memory keeps only what lagging followers may need. The disk needs everything since the last snapshot. A
 * snapshot costs as much as the whole state, so it is taken rarely.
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

  constructor(parts: NodeParts) {
    this.#context = parts.context
    this.#config = parts.config
    this.#storage = parts.storage
    this.#replica = parts.replica
  }

  /**
   * Called after `count` transactions were applied. Followers still need those after the index `needed`.
   * These outlast one snapshot, so only a follower that lags by a whole interval starts over.
   */
  applied(count: number, needed: number): void {
    const { index } = this.#replica.applied
    this.#txns += count
    this.#bytes += this.#storage.history.bytesBetween(index - count, index)
    this.#sinceTrim += count
    if (this.#isSnapshotDue) {
      const unsent = Math.min(index - needed, this.#txns)
      this.#storage.compact(this.#replica.stateToStore, Math.max(this.#keep, unsent))
      this.#context.mark('took a snapshot', { index })
      this.#txns = 0
      this.#bytes = 0
    } else if (this.#sinceTrim >= this.#config.forgetTxns) {
      this.#storage.forgetUpTo(Math.min(index - this.#keep, needed))
      this.#sinceTrim = 0
    }
  }

  get #isSnapshotDue(): boolean {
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
    // After many large transactions, `keepTxns` of them could fill the memory.
    return Math.max(this.#bytes < snapshotBytes ? keepTxns : 0, fitting)
  }
}
