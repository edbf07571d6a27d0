/**
 * A range that does not fit into one store response. It is read in pages from a snapshot, and its one
 * response is encoded in parts, as fast as the client reads. Meanwhile only references to the keys are held.
 */
import { Semaphore } from '@lockstep/process/async'
import { storeLimitsOf } from '../../../store/config.ts'
import { wholeRange } from '../../../store/client/whole-range.ts'
import type { StoreState } from '../../../store/format.ts'
import { History } from '../../../store/history.ts'
import type { KeyValue } from '../../../store/key-value.ts'
import type { RangeOp, RangeResult } from '../../../store/operation.ts'
import { readRange } from '../../../store/read-range.ts'
import { kvMemoryBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import { invalid } from '../wire/status.ts'
import type { Channel } from './channel.ts'
import { storeOutcomeOf, valueOf } from './outcomes.ts'
import type { ReadScheduler } from './read-scheduler.ts'
import { kvResponseOf, responseOf } from './responses.ts'

/** The approximate number of bytes encoded at a time. */
const partBytes = 256 * 1024
/** A sort is one step, which must not take as long as an election timeout. */
const sortLimits = { keysMax: 1_000_000, valueBytesMax: 64 * 1024 * 1024 }
/** Further long ranges of a connection wait. */
const perClientMax = 4
/** How much compacted data all ranges together may pin: a fraction of the quota, with a minimum. */
const pinLimits = { shareOfQuota: 0.25, bytesMin: 32 * 1024 * 1024 }

/** A range in flight. */
interface PinnedRange {
  /** The bytes of its keys, as far as they are read. */
  bytes: number
  /** The store's compacted bytes when the range began. */
  readonly compactedBytes: number
}

export class LongRanges {
  readonly #store: Store
  readonly #reads: ReadScheduler
  readonly #header: (revision: number) => object
  readonly #semaphores = new WeakMap<object, Semaphore>()
  /** Oldest first. */
  readonly #inFlight = new Map<Channel, PinnedRange>()

  constructor(store: Store, reads: ReadScheduler, header: (revision: number) => object) {
    this.#store = store
    this.#reads = reads
    this.#header = header
  }

  async send(op: RangeOp, channel: Channel): Promise<void> {
    const semaphore = this.#semaphores.get(channel.client) ?? new Semaphore(perClientMax)
    this.#semaphores.set(channel.client, semaphore)
    await semaphore.run(async () => {
      const pinned = { bytes: 0, compactedBytes: this.#store.history.compactedBytes }
      this.#inFlight.set(channel, pinned)
      try {
        const { kvs, ...result } = await this.#read(op, channel, pinned)
        const head = responseOf({ ...result, kvs: [] }, this.#header(result.revision))
        await channel.sendInParts({ head, field: 'kvs', parts: () => partsOf(kvs) })
      } finally {
        this.#inFlight.delete(channel)
      }
    })
  }

  /** Aborts the ranges past their deadline, and the oldest ones while too much is pinned. Called periodically. */
  tick(): void {
    const { history, limits } = this.#store
    const { quotaBytes = 0 } = limits
    let budgetBytes = Math.max(pinLimits.bytesMin, pinLimits.shareOfQuota * quotaBytes)
    for (const [channel, { bytes, compactedBytes }] of [...this.#inFlight].toReversed()) {
      const pinnedBytes = Math.min(bytes, history.compactedBytes - compactedBytes)
      if (pinnedBytes > budgetBytes || performance.now() > channel.deadline) channel.abort()
      else budgetBytes -= pinnedBytes
    }
  }

  async #read(op: RangeOp, channel: Channel, pinned: PinnedRange): Promise<RangeResult> {
    // This fails if the revision was compacted while the range waited.
    const { key, revision = 0 } = op
    const probe = { type: 'range', key, revision, countOnly: true } as const
    const read = await this.#reads.run(channel, () => {
      valueOf(storeOutcomeOf(probe, { type: 'ok', value: this.#store.query(probe) }))
      return readerOf(this.#store.save(), this.#store)
    })
    let keys = 0
    const outcome = await wholeRange(op, async (part) => {
      if (channel.hasEnded) throw invalid('the call has ended')
      const value = await this.#reads.run(channel, () => read(part))
      keys += value.kvs.length
      for (const kv of value.kvs) pinned.bytes += kvMemoryBytes(kv)
      if (isSortable(op, keys, pinned.bytes)) return { type: 'ok', value }
      throw invalid(
        `a sorted range has at most ${sortLimits.keysMax} keys, and one that is sorted by value at most ${sortLimits.valueBytesMax} bytes: read it without sorting`,
      )
    })
    return valueOf(outcome)
  }
}

/** Returns a range reader over a snapshot, which later compactions do not affect. */
function readerOf(state: StoreState, { limits }: Store): (op: RangeOp) => RangeResult {
  const history = new History()
  history.restore(state.history)
  return (op) => readRange(state.keys, history, state.revision, op, storeLimitsOf(limits))
}

function isSortable({ sort }: RangeOp, keys: number, bytes: number): boolean {
  if (sort === undefined) return true
  return keys <= sortLimits.keysMax && (sort.by !== 'value' || bytes <= sortLimits.valueBytesMax)
}

function* partsOf(kvs: readonly KeyValue[]): Generator<readonly object[]> {
  let part: object[] = []
  let bytes = 0
  for (const kv of kvs) {
    part.push(kvResponseOf(kv))
    bytes += kvMemoryBytes(kv)
    if (bytes < partBytes) continue
    yield part
    part = []
    bytes = 0
  }
  if (part.length > 0) yield part
}
