import { assert, type NodeId } from '@lockstep/process'
import { Backlog } from './backlog.ts'
import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { NodeParts } from './node-parts.ts'
import type { Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { NonTxnOutcome } from './non-txn-outcomes.ts'
import { PauseDetector } from './pause-detector.ts'
import type { Now, Primary } from './state-machine.ts'
import type { Storage } from './storage.ts'
import type { Origin } from './txn.ts'
import type { Zxid } from './zxid.ts'

/** The outcome of a request that did not become a transaction, and its origin server. */
export interface AddressedOutcome {
  readonly server: NodeId
  readonly outcome: NonTxnOutcome
}

/**
 * Turns operations into proposals, on the leader.
 *
 * The number of uncommitted proposals is limited. Further operations wait in FIFO order, so no client
 * starves. Urgent ones bypass the limit, and the machine's own due operations precede the ordinary ones.
 */
export class Proposer {
  readonly #context: NodeContext
  readonly #config: ZabConfig
  readonly #rules: Rules
  readonly #storage: Storage
  readonly #replica: Replica
  readonly #backlog: Backlog
  readonly #pauses: PauseDetector
  #outcomes: AddressedOutcome[] = []
  /** The next zxid; `undefined` while no epoch has a counter left for it. */
  #next: Zxid | undefined
  #primary: Primary | undefined
  /** The index up to which everything is committed. */
  #committed = 0
  /** Whether the machine may have operations that are due. */
  #isDue = false

  constructor(parts: NodeParts) {
    this.#context = parts.context
    this.#config = parts.config
    this.#rules = parts.rules
    this.#storage = parts.storage
    this.#replica = parts.replica
    this.#backlog = new Backlog(parts.config)
    this.#pauses = new PauseDetector(parts.config.tickMs)
  }

  /** Whether another zxid is available. */
  get hasZxid(): boolean {
    return this.#next !== undefined
  }

  /** How many operations wait. */
  get queued(): number {
    return this.#backlog.size
  }

  /** A quorum has entered an epoch, from which the next zxids come. */
  enter(epoch: number, committed: number): void {
    this.#committed = committed
    this.#next = this.#rules.nextZxid({ epoch, counter: 0 }, this.#config.counterMax)
  }

  /** Proposes an operation now or later. Returns false if its origin server's backlog is full. */
  take(op: unknown, origin: Origin): boolean {
    const isUrgent = this.#replica.isUrgent(op)
    if (isUrgent ? this.hasZxid : this.queued === 0 && this.#hasRoom) {
      this.#propose(op, origin)
      return true
    }
    if (!this.#backlog.add(op, origin, isUrgent)) return false
    if (this.queued === 1) this.#context.mark('began to queue requests')
    return true
  }

  /** Proposes an empty transaction. Requires `hasZxid`. */
  proposeEmpty(): void {
    this.#append(null, null)
  }

  /** Time has passed, so the machine may have due operations. */
  tick(): void {
    this.#pauses.tick(this.#context.elapsed())
    this.#isDue = true
    this.advance(this.#committed)
  }

  /** Proposes queued operations, as far as the new commit index makes room. */
  advance(committed: number): void {
    assert(committed >= this.#committed, 'what a leader has committed stays committed')
    this.#committed = committed
    while (this.#backlog.hasUrgent && this.hasZxid) this.#proposeOldest()
    if (this.#isDue && this.#hasRoom) this.#proposeDue()
    while (this.queued > 0 && this.#hasRoom) this.#proposeOldest()
  }

  /** Rejects all queued operations. Their clients can retry at the next leader. */
  end(): void {
    while (this.queued > 0) {
      const { server, request } = this.#backlog.shift().origin
      this.#outcomes.push({
        server,
        outcome: { type: 'Declined', request, code: 'not-serving' },
      })
    }
  }

  /** The outcomes without a transaction since the last call. */
  takeOutcomes(): readonly AddressedOutcome[] {
    const outcomes = this.#outcomes
    if (outcomes.length > 0) this.#outcomes = []
    return outcomes
  }

  get #hasRoom(): boolean {
    const { history } = this.#storage
    const { pendingMax, pendingBytesMax } = this.#config
    return (
      this.hasZxid &&
      history.last.index - this.#committed < pendingMax &&
      history.bytesAfter(this.#committed) < pendingBytesMax
    )
  }

  #proposeOldest(): void {
    const { op, origin } = this.#backlog.shift()
    this.#propose(op, origin)
  }

  #proposeDue(): void {
    for (const op of this.#ensurePrimary()?.due?.(this.#now) ?? []) {
      if (!this.#hasRoom) return
      this.#propose(op, { server: this.#context.id, request: 0 })
    }
    this.#isDue = false
  }

  #propose(op: unknown, origin: Origin): void {
    const primary = this.#ensurePrimary()
    const change = primary === undefined ? op : primary.prepare(op, this.#zxid, this.#now)
    if (change !== undefined) return this.#append(change, origin)
    const { server, request } = origin
    const after = this.#storage.history.last.zxid
    this.#outcomes.push({ server, outcome: { type: 'Unchanged', request, after } })
  }

  #append(op: unknown, origin: Origin | null): void {
    const zxid = this.#zxid
    assert(zxid.epoch >= this.#storage.currentEpoch, 'a leader proposes in no earlier epoch')
    this.#storage.append({ type: 'txn', zxid, op, origin })
    this.#next = this.#rules.nextZxid(zxid, this.#config.counterMax)
  }

  get #zxid(): Zxid {
    assert(this.#next !== undefined, 'only a leader with a free zxid proposes')
    return this.#next
  }

  /** The machine's primary. All transactions of earlier leaders must be applied by now. */
  #ensurePrimary(): Primary | undefined {
    this.#primary ??= this.#replica.lead(this.#now)
    return this.#primary
  }

  get #now(): Now {
    const elapsed = this.#context.elapsed()
    return { wall: this.#context.wall(), elapsed, stalledMs: this.#pauses.upTo(elapsed) }
  }
}
