import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Milliseconds } from '@lockstep/process'
import type { StoreOutcome } from '../../../store/client/refused.ts'
import type { AnswerTo, ReadOp } from '../../../store/operation.ts'
import { valueBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import { answerIn } from './outcomes.ts'

/** Reads may take so much of one turn of the event loop. Raft's heartbeats need the loop too. */
const turnMs: Milliseconds = 10
/** About how many bytes of an answer are encoded in a millisecond. */
const bytesPerMs = 100_000

/** Answers reads from the store of this node. */
export class Reads {
  readonly #store: Store
  #spentMs: Milliseconds = 0
  #resting: Promise<void> | undefined

  constructor(store: Store) {
    this.#store = store
  }

  /** Answers a read at once, unless reads have used up this turn. */
  query<Op extends ReadOp>(op: Op): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    return this.run(() => {
      const value = this.#store.query(op)
      this.#spentMs += valueBytes(value) / bytesPerMs
      return answerIn(op, { type: 'ok', value })
    })
  }

  /** Does some work for a read at once, unless reads have used up this turn. */
  async run<Result>(work: () => Result): Promise<Result> {
    while (this.#spentMs > turnMs) await (this.#resting ??= this.#rest())
    const began = performance.now()
    const result = work()
    this.#spentMs += performance.now() - began
    return result
  }

  async #rest(): Promise<void> {
    await nextTurn()
    this.#spentMs = 0
    this.#resting = undefined
  }
}
