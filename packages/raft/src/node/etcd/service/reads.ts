import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Milliseconds } from '@lockstep/process'
import type { StoreOutcome } from '../../../store/client/refused.ts'
import type { AnswerTo, ReadOp } from '../../../store/operation.ts'
import { valueBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import type { Caller } from './channel.ts'
import { FairQueue } from './fair-queue.ts'
import { answerIn } from './outcomes.ts'

/** Reads may take so much of one turn of the event loop. Raft's heartbeats need the loop too. */
const turnMs: Milliseconds = 10
/** About how many bytes of an answer are encoded in a millisecond. */
const bytesPerMs = 100_000

/** Answers reads from the store of this node. Once they have to wait, connections take turns. */
export class Reads {
  readonly #store: Store
  readonly #queue = new FairQueue(1)
  #spentMs: Milliseconds = 0

  constructor(store: Store) {
    this.#store = store
  }

  query<Op extends ReadOp>(op: Op, caller: Caller): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    return this.run(caller, () => {
      const value = this.#store.query(op)
      this.#spentMs += valueBytes(value) / bytesPerMs
      return answerIn(op, { type: 'ok', value })
    })
  }

  /** Does some work for a read at once, unless reads have used up this turn. */
  async run<Result>({ client }: Caller, work: () => Result): Promise<Result> {
    const turn = this.#queue.acquire(client)
    if (turn !== undefined) await turn
    if (this.#spentMs > turnMs) {
      await nextTurn()
      this.#spentMs = 0
    }
    const began = performance.now()
    try {
      return work()
    } finally {
      this.#spentMs += performance.now() - began
      this.#queue.release()
    }
  }
}
