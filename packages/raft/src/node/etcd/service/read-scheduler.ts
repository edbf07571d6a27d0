import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Milliseconds } from '@lockstep/process'
import type { StoreOutcome } from '../../../store/client/outcome.ts'
import type { AnswerTo, ReadOp } from '../../../store/operation.ts'
import { valueBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import type { Caller } from './channel.ts'
import { FairQueue } from './fair-queue.ts'
import { storeOutcomeOf } from './outcomes.ts'

/** The time budget for reads per turn of the event loop, which Raft's heartbeats need too. */
const turnMs: Milliseconds = 10
/** The approximate encoding speed of responses. */
const bytesPerMs = 100_000

/** Serves reads from this node's store. Under load, connections are scheduled round-robin. */
export class ReadScheduler {
  readonly #store: Store
  readonly #queue = new FairQueue(1)
  #spentMs: Milliseconds = 0

  constructor(store: Store) {
    this.#store = store
  }

  query<Op extends ReadOp>(op: Op, caller: Caller): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    return this.run(caller, () => {
      const value = op.type === 'txn' ? this.#store.queryForGateway(op) : this.#store.query(op)
      this.#spentMs += valueBytes(value) / bytesPerMs
      return storeOutcomeOf(op, { type: 'ok', value })
    })
  }

  /** Runs work for a read immediately, unless this turn's budget is used up. */
  async run<Result>({ client }: Caller, work: () => Result): Promise<Result> {
    const turn = this.#queue.acquire(client)
    if (turn !== undefined) await turn
    if (this.#spentMs > turnMs) {
      await nextTurn()
      this.#spentMs = 0
    }
    const startedAt = performance.now()
    try {
      return work()
    } finally {
      this.#spentMs += performance.now() - startedAt
      this.#queue.release()
    }
  }
}
