import type { Milliseconds } from '@lockstep/process'
import type { Outcome } from '../../../core/client/outcome.ts'
import type { Revision } from '../../../store/key-value.ts'
import type { Refused, StoreOp, StoreValue, TxnResult } from '../../../store/operation.ts'
import {
  type Put,
  putOverheadBytes,
  type PutsCommand,
  putsMax,
  type PutsResult,
} from '../../../store/puts.ts'

type Propose = (
  command: PutsCommand,
  options: { readonly timeoutMs: Milliseconds },
) => Promise<Outcome<PutsResult>>

/** The puts of a batch share the longest of their timeouts, so these may differ by only this much. */
const timeoutStepMs: Milliseconds = 50
/** A larger batch would save nothing, and delay its first put. */
const batchBytesMax = 256 * 1024

/** etcd's error tells nothing but the code. */
const noSpace: Refused = { type: 'refused', code: 'no-space', revision: 0, compacted: 0 }

interface Batch {
  readonly puts: Put[]
  readonly outcome: PromiseWithResolvers<Outcome<PutsResult>>
  bytes: number
  timeoutMs: Milliseconds
}

/** Proposes the plain puts that arrive together as one `puts` operation. None waits for a later one. */
export class PutBatcher {
  readonly #propose: Propose
  readonly #bytesMax: number
  /** The batches that still take puts, by the step of their timeouts. */
  readonly #open = new Map<number, Batch>()

  constructor(propose: Propose, entryBytesMax: number) {
    this.#propose = propose
    // The other half is more than enough for the entry's own fields.
    this.#bytesMax = Math.min(batchBytesMax, entryBytesMax / 2)
  }

  /** The put in a transaction that does nothing else, if it has no options and fits into a batch. */
  plainPutIn(op: StoreOp): Put | undefined {
    if (op.type !== 'txn' || op.compare.length + op.failure.length > 0) return undefined
    const step = op.success[0]
    if (step?.type !== 'put' || op.success.length > 1) return undefined
    const { key, value, lease, prevKv, ignoreValue, ignoreLease } = step
    if (!key || value === undefined || lease || prevKv || ignoreValue || ignoreLease)
      return undefined
    const put = { key, value }
    return sizeOf(put) <= this.#bytesMax ? put : undefined
  }

  /** Resolves with the outcome that the put's transaction would have had. */
  propose(put: Put, timeoutMs: Milliseconds): Promise<Outcome<StoreValue>> {
    const step = Math.ceil(timeoutMs / timeoutStepMs)
    const bytes = sizeOf(put)
    let batch = this.#open.get(step)
    if (batch === undefined || batch.puts.length >= putsMax || batch.bytes + bytes > this.#bytesMax)
      batch = this.#begin(step)
    const position = batch.puts.push(put) - 1
    batch.bytes += bytes
    batch.timeoutMs = Math.max(batch.timeoutMs, timeoutMs)
    return batch.outcome.promise.then((outcome) => outcomeAt(outcome, position))
  }

  #begin(step: number): Batch {
    const batch: Batch = { puts: [], outcome: Promise.withResolvers(), bytes: 0, timeoutMs: 0 }
    this.#open.set(step, batch)
    process.nextTick(() => {
      const { puts, outcome, timeoutMs } = batch
      this.#open.delete(step)
      outcome.resolve(this.#propose({ type: 'puts', puts }, { timeoutMs }))
    })
    return batch
  }
}

/** An upper bound that does not read the text: a UTF-16 code unit takes at most three bytes. */
function sizeOf({ key, value }: Put): number {
  return putOverheadBytes + 3 * (key.length + value.length)
}

function outcomeAt(outcome: Outcome<PutsResult>, position: number): Outcome<StoreValue> {
  if (outcome.type !== 'ok') return outcome
  const revision = outcome.value.revisions[position] as Revision
  return { type: 'ok', value: revision === 0 ? noSpace : resultOf(revision) }
}

function resultOf(revision: Revision): TxnResult {
  return { type: 'txn', revision, succeeded: true, results: [{ type: 'put', revision }] }
}
