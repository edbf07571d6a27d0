import { assert, type Context, type NodeId } from '@lockstep/process'
import type { MarkContext } from '../marks.ts'
import type { ReadIndex, ReadIndexResult } from '../messages.ts'
import type { NodeParts } from '../node-parts.ts'
import type { NodeState } from '../node-state.ts'
import type { Replica } from '../replica.ts'
import type { Reader } from './reads.ts'
import type { Rules } from '../rules.ts'
import type { LogIndex } from '../term.ts'

type Runtime = Pick<
  Context<ReadIndex>,
  'id' | 'incarnation' | 'random' | 'send' | 'setTimer' | 'clearTimer'
> &
  MarkContext

interface PendingRead {
  /** The last entry that this node must apply before it serves these reads. */
  readonly index: LogIndex
  readonly readers: readonly Reader[]
}

/** The timer that resends a `ReadIndex` request. */
export const readIndexTimer = 'read index'

/** An older leader would reject a request with `confirms`. */
const confirmsLogVersion = 6

/** The upper bound of an incarnation's random first batch number. */
const firstBatchMax = 2 ** 40

/**
 * Follower reads (thesis §6.4). The follower gets the commit index from its leader, applies all entries up to
 * it, and reads its own state. So a read costs the leader a single number.
 *
 * One `ReadIndex` request is in flight at a time, for all reads that arrived before it was sent. Later reads
 * wait for the next request, because the current response may predate them.
 */
export class ForwardedReads {
  readonly #context: Runtime
  readonly #rules: Rules
  readonly #state: NodeState
  readonly #replica: Pick<Replica, 'logVersion'>
  /** The timeout after which a request is resent. */
  readonly #retryMs: number
  /** The number of the last request, or 0 before the first. */
  #batch = 0
  /** The recipient of the in-flight request. */
  #leader: NodeId | undefined
  /** The reads that the in-flight request serves, if any. */
  #inFlight: Reader[] = []
  /** The reads that arrived after it was sent. */
  #next: Reader[] = []
  /** The reads that only wait for entries to be applied, in the order of the indices. */
  #waiting: PendingRead[] = []

  constructor({ context, rules, state, replica, config }: NodeParts) {
    this.#context = context
    this.#rules = rules
    this.#state = state
    this.#replica = replica
    this.#retryMs = config.electionTimeoutMinMs
  }

  /** Adds a read. Returns `false` when no leader is known. */
  add(reader: Reader): boolean {
    if (this.#state.leader === undefined) return false
    this.#next.push(reader)
    if (this.#inFlight.length === 0) this.#begin()
    return true
  }

  /** The leader sent its commit index. */
  onResponse({ term, incarnation, batch, index }: ReadIndexResult): void {
    if (term !== this.#state.term || incarnation !== this.#context.incarnation) return
    if (batch !== this.#batch || this.#inFlight.length === 0) return
    const readers = this.#inFlight
    this.#inFlight = []
    this.#context.clearTimer(readIndexTimer)
    this.#waiting.push({ index, readers })
    const { applied } = this.#state
    if (applied < index) this.#context.mark('let a forwarded read wait', { index, applied })
    if (this.#next.length > 0) this.#begin()
  }

  /** Serves the reads whose index is applied, and fails those whose leader has changed. */
  flush(): void {
    if (this.#inFlight.length > 0 && this.#leader !== this.#state.leader) this.#failAll()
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

  /** Resends the request, since it or its response may be lost. */
  timedOut(): void {
    if (this.#inFlight.length > 0 && this.#leader === this.#state.leader) this.#send()
  }

  /** The leader has changed, so no response will come. */
  #failAll(): void {
    const readers = [...this.#inFlight, ...this.#next]
    this.#inFlight = []
    this.#next = []
    this.#context.clearTimer(readIndexTimer)
    for (const reader of readers) reader(false)
  }

  #begin(): void {
    // Incarnation numbers restart after disk loss. If batch numbers repeated too, a late response to the lost
    // incarnation could serve a later read.
    this.#batch ||= Math.floor(this.#context.random('read batch') * firstBatchMax)
    this.#batch++
    this.#inFlight = this.#next
    this.#next = []
    this.#send()
  }

  #send(): void {
    const { leader, term, log } = this.#state
    this.#leader = leader
    assert(leader !== undefined, 'a ReadIndex request has a leader to go to')
    const { incarnation } = this.#context
    this.#context.setTimer(readIndexTimer, this.#retryMs)
    const request = { type: 'ReadIndex', term, incarnation, batch: this.#batch } as const
    const confirms =
      this.#replica.logVersion >= confirmsLogVersion && this.#rules.mayConfirm(term, term, log.last)
    this.#context.send(leader, confirms ? { ...request, confirms } : request)
  }
}
