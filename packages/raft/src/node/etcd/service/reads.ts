import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Milliseconds } from '@lockstep/process'
import type { StoreOutcome } from '../../../store/client/refused.ts'
import { wholeRange } from '../../../store/client/whole-range.ts'
import type { AnswerTo, RangeOp, RangeResult, ReadOp } from '../../../store/operation.ts'
import { heldKvBytes, valueBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import { invalid } from '../wire/status.ts'
import { answerIn } from './outcomes.ts'

/** Reads may take so much of one turn of the event loop. Raft's heartbeats need the loop too. */
const turnMs: Milliseconds = 10
/** About how many bytes of an answer are encoded in a millisecond. */
const bytesPerMs = 100_000
/** A response is encoded in one piece, which must not take as long as an election timeout. */
const rangeBytesMax = 64 * 1024 * 1024

/** Answers reads from the store of this node. */
export class Reads {
  readonly #store: Store
  #spentMs: Milliseconds = 0
  #resting: Promise<void> | undefined

  constructor(store: Store) {
    this.#store = store
  }

  /** Answers a read at once, unless reads have used up this turn. */
  async query<Op extends ReadOp>(op: Op): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    while (this.#spentMs > turnMs) await (this.#resting ??= this.#rest())
    const began = performance.now()
    const value = this.#store.query(op)
    this.#spentMs += performance.now() - began + valueBytes(value) / bytesPerMs
    return answerIn(op, { type: 'ok', value })
  }

  /** Reads a whole range, in parts of one revision. */
  range(op: RangeOp): Promise<StoreOutcome<RangeResult>> {
    if (op.end === undefined) return this.query(op)
    let bytes = 0
    return wholeRange(op, async (part) => {
      const outcome = await this.query(part)
      if (outcome.type === 'ok') for (const kv of outcome.value.kvs) bytes += heldKvBytes(kv)
      if (bytes <= rangeBytesMax) return outcome
      throw invalid(
        `the range has more than ${rangeBytesMax} bytes: read it in pages, with a limit and without sorting`,
      )
    })
  }

  async #rest(): Promise<void> {
    await nextTurn()
    this.#spentMs = 0
    this.#resting = undefined
  }
}
