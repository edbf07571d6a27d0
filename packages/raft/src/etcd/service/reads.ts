import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { RunningNode } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import type { StoreOutcome } from '../../store/client/refused.ts'
import { wholeRange } from '../../store/client/whole-range.ts'
import type { StoreNode } from '../../store/node.ts'
import type { AnswerTo, RangeOp, RangeResult, ReadOp } from '../../store/operation.ts'
import { heldKvBytes, valueBytes } from '../../store/size.ts'
import { etcdError, invalid } from '../wire/status.ts'
import { answerIn } from './outcomes.ts'

const askAgainMs: Milliseconds = 20
/** Reads may take so much of one turn of the event loop. Raft's heartbeats need the loop too. */
const turnMs: Milliseconds = 10
/** About how many bytes of an answer are encoded in a millisecond. */
const bytesPerMs = 100_000
/** A response is encoded in one piece, which must not take as long as an election timeout. */
const rangeBytesMax = 64 * 1024 * 1024

/** Answers reads from the store of this node. */
export class Reads {
  readonly #host: RunningNode
  readonly #node: StoreNode
  #spentMs: Milliseconds = 0
  #resting: Promise<void> | undefined
  #isClosed = false

  constructor(host: RunningNode, node: StoreNode) {
    this.#host = host
    this.#node = node
  }

  /**
   * Resolves once this node has applied all that is committed now, which makes the next read
   * linearizable (thesis §6.4).
   */
  async catchUp(timeoutMs: Milliseconds): Promise<void> {
    const deadline = performance.now() + timeoutMs
    while (!(await this.#confirmed(deadline - performance.now()))) {
      if (this.#isClosed) throw etcdError('closed')
      if (performance.now() + askAgainMs >= deadline) throw etcdError('timeout')
      await sleep(askAgainMs)
    }
  }

  /** Answers a read at once, unless reads have used up this turn. */
  async query<Op extends ReadOp>(op: Op): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    while (this.#spentMs > turnMs) await (this.#resting ??= this.#rest())
    const began = performance.now()
    const value = this.#node.store.query(op)
    this.#spentMs += performance.now() - began + valueBytes(value) / bytesPerMs
    return answerIn(op, { type: 'ok', value })
  }

  /** Reads a whole range, in parts of one revision. */
  range(op: RangeOp): Promise<StoreOutcome<RangeResult>> {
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

  close(): void {
    this.#isClosed = true
  }

  #confirmed(timeoutMs: Milliseconds): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, Math.max(0, timeoutMs), false).unref()
      const reader = (mayRead: boolean): void => {
        clearTimeout(timer)
        resolve(mayRead)
      }
      this.#host.step(() => {
        if (!this.#node.raft.read(reader)) reader(false)
      })
    })
  }

  async #rest(): Promise<void> {
    await nextTurn()
    this.#spentMs = 0
    this.#resting = undefined
  }
}
