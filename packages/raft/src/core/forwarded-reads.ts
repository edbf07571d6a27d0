import { assert, type Context, type NodeId } from '@lockstep/process'
import type { Marking } from './marks.ts'
import type { ReadIndex, ReadIndexResult } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { Reader } from './reads.ts'
import type { Rules } from './rules.ts'
import type { LogIndex } from './term.ts'

type Out = Pick<
  Context<ReadIndex>,
  'id' | 'incarnation' | 'random' | 'send' | 'setTimer' | 'clearTimer'
> &
  Marking

interface Waiting {
  /** The last entry that this node must apply before it answers. */
  readonly index: LogIndex
  readonly readers: readonly Reader[]
}

/** The timer after which a follower asks its leader again. */
export const readIndexTimer = 'read index'

/** The numbers of one incarnation's questions begin below this. */
const firstBatchMax = 2 ** 40

/**
 * Reads that a follower answers itself (thesis §6.4). The follower asks its leader for the commit
 * index, applies all entries up to it, and reads its own state. So a read costs the leader a single
 * number.
 *
 * There is one open question at a time, for all reads that came before it left. Later reads wait
 * for the next question, because the current answer may be older than they are.
 */
export class ForwardedReads {
  readonly #context: Out
  readonly #rules: Rules
  readonly #state: NodeState
  readonly #againMs: number
  /** The number of the last question, or 0 before the first. */
  #batch = 0
  /** The leader that got the open question. */
  #leader: NodeId | undefined
  /** The reads that the open question serves; empty without a question. */
  #asked: Reader[] = []
  /** The reads that came after the question. */
  #next: Reader[] = []
  /** The reads that only wait for entries to be applied, in the order of the indices. */
  #waiting: Waiting[] = []

  /** `againMs`: how long an answer may take before the leader is asked again. */
  constructor(context: Out, rules: Rules, state: NodeState, againMs: number) {
    this.#context = context
    this.#rules = rules
    this.#state = state
    this.#againMs = againMs
  }

  /** Adds a read. Returns `false` when no leader is known. */
  ask(reader: Reader): boolean {
    if (this.#state.leader === undefined) return false
    this.#next.push(reader)
    if (this.#asked.length === 0) this.#begin()
    return true
  }

  /** The leader sent its commit index. */
  answered({ term, incarnation, batch, index }: ReadIndexResult): void {
    if (term !== this.#state.term || incarnation !== this.#context.incarnation) return
    if (batch !== this.#batch || this.#asked.length === 0) return
    const readers = this.#asked
    this.#asked = []
    this.#context.clearTimer(readIndexTimer)
    this.#waiting.push({ index, readers })
    const { applied } = this.#state
    if (applied < index) this.#context.mark('let a forwarded read wait', { index, applied })
    if (this.#next.length > 0) this.#begin()
  }

  /**
   * Answers the reads for which this node has applied enough, and those whose leader is no longer
   * followed.
   */
  flush(): void {
    if (this.#asked.length > 0 && this.#leader !== this.#state.leader) this.#lose()
    const { applied } = this.#state
    for (let first = this.#waiting[0]; first !== undefined; first = this.#waiting[0]) {
      if (!this.#rules.mayAnswerForwarded(applied, first.index)) return
      this.#waiting.shift()
      this.#context.mark('answered forwarded reads', {
        index: first.index,
        reads: first.readers.length,
      })
      for (const reader of first.readers) reader(true)
    }
  }

  /** No answer came: question or answer may be lost. */
  timedOut(): void {
    if (this.#asked.length > 0 && this.#leader === this.#state.leader) this.#send()
  }

  /** Another node leads, or none does: the last leader will not answer. */
  #lose(): void {
    const left = [...this.#asked, ...this.#next]
    this.#asked = []
    this.#next = []
    this.#context.clearTimer(readIndexTimer)
    for (const reader of left) reader(false)
  }

  #begin(): void {
    // After the loss of a disk the incarnations begin anew. With the same numbers again, a late answer to a
    // question of the lost life would serve a later read.
    this.#batch ||= Math.floor(this.#context.random('read batch') * firstBatchMax)
    this.#batch++
    this.#asked = this.#next
    this.#next = []
    this.#send()
  }

  #send(): void {
    const { leader, term } = this.#state
    this.#leader = leader
    assert(leader !== undefined, 'a question about reads has a leader to go to')
    const { incarnation } = this.#context
    this.#context.setTimer(readIndexTimer, this.#againMs)
    this.#context.send(leader, { type: 'ReadIndex', term, incarnation, batch: this.#batch })
  }
}
