import { assert, type NodeId } from '@lockstep/process'
import { Backlog } from './backlog.ts'
import type { ZabConfig } from './config.ts'
import type { NodeContext } from './node-context.ts'
import type { Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { Settlement } from './settled.ts'
import { Stalls } from './stalls.ts'
import type { Now, Primary } from './state-machine.ts'
import type { Storage } from './storage.ts'
import type { Origin } from './txn.ts'
import type { Zxid } from './zxid.ts'

/** The answer to a request that is not a transaction, and the server that waits for it. */
export interface Addressed {
  readonly server: NodeId
  readonly settlement: Settlement
}

/**
 * How a leader turns operations into transactions.
 *
 * Only so many transactions may wait for a majority. Further operations wait in the order of their
 * arrival, so no client starves. Urgent ones need no room, and what is due goes before all that do.
 */
export class Ordering {
  readonly #context: NodeContext
  readonly #config: ZabConfig
  readonly #rules: Rules
  readonly #storage: Storage
  readonly #replica: Replica
  readonly #backlog: Backlog
  readonly #stalls: Stalls
  #answers: Addressed[] = []
  /** The name of the next transaction; `undefined` while no epoch has a number for it. */
  #next: Zxid | undefined
  #primary: Primary | undefined
  /** The index up to which everything is committed. */
  #committed = 0
  /** Whether the machine may have operations that are due. */
  #isDue = false

  constructor(
    context: NodeContext,
    config: ZabConfig,
    rules: Rules,
    { storage, replica }: { readonly storage: Storage; readonly replica: Replica },
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#storage = storage
    this.#replica = replica
    this.#backlog = new Backlog(config)
    this.#stalls = new Stalls(config.tickMs)
  }

  /** Whether there is a name for another transaction. */
  get hasNumber(): boolean {
    return this.#next !== undefined
  }

  /** How many operations wait. */
  get queued(): number {
    return this.#backlog.size
  }

  /** A majority has entered an epoch, whose numbers the next transactions get. */
  enter(epoch: number, committed: number): void {
    this.#committed = committed
    this.#next = this.#rules.nextZxid({ epoch, counter: 0 }, this.#config.counterMax)
  }

  /** Orders an operation of the machine now or later. Returns false if too much of its server waits. */
  take(op: unknown, origin: Origin): boolean {
    const isUrgent = this.#replica.isUrgent(op)
    if (isUrgent ? this.hasNumber : this.queued === 0 && this.#hasRoom) {
      this.#propose(op, origin)
      return true
    }
    if (!this.#backlog.add(op, origin, isUrgent)) return false
    if (this.queued === 1) this.#context.mark('began to queue requests')
    return true
  }

  /** Orders a transaction of the leader itself; `hasNumber`. */
  proposeEmpty(): void {
    this.#append(null, null)
  }

  /** Time has passed, so something may be due without a client. */
  tick(): void {
    this.#stalls.tick(this.#context.elapsed())
    this.#isDue = true
    this.advance(this.#committed)
  }

  /** Orders what waits, as far as there is room now that everything up to an index is committed. */
  advance(committed: number): void {
    assert(committed >= this.#committed, 'what a leader has committed stays committed')
    this.#committed = committed
    while (this.#backlog.hasUrgent && this.hasNumber) this.#proposeOldest()
    if (this.#isDue && this.#hasRoom) this.#proposeDue()
    while (this.queued > 0 && this.#hasRoom) this.#proposeOldest()
  }

  /** Refuses everything that waits. Its clients can go to the next leader. */
  end(): void {
    while (this.queued > 0) {
      const { server, request } = this.#backlog.shift().origin
      this.#answers.push({ server, settlement: { type: 'Declined', request, code: 'not-serving' } })
    }
  }

  /** The answers without a transaction since the last call. */
  takeAnswers(): readonly Addressed[] {
    const answers = this.#answers
    if (answers.length > 0) this.#answers = []
    return answers
  }

  get #hasRoom(): boolean {
    const { history } = this.#storage
    const { pendingMax, pendingBytesMax } = this.#config
    return (
      this.hasNumber &&
      history.last.index - this.#committed < pendingMax &&
      history.bytesAfter(this.#committed) < pendingBytesMax
    )
  }

  #proposeOldest(): void {
    const { op, origin } = this.#backlog.shift()
    this.#propose(op, origin)
  }

  #proposeDue(): void {
    for (const op of this.#lead()?.due?.(this.#now) ?? []) {
      if (!this.#hasRoom) return
      this.#propose(op, { server: this.#context.id, request: 0 })
    }
    this.#isDue = false
  }

  #propose(op: unknown, origin: Origin): void {
    const primary = this.#lead()
    const change = primary === undefined ? op : primary.prepare(op, this.#zxid, this.#now)
    if (change !== undefined) return this.#append(change, origin)
    const { server, request } = origin
    const after = this.#storage.history.last.zxid
    this.#answers.push({ server, settlement: { type: 'Unchanged', request, after } })
  }

  #append(op: unknown, origin: Origin | null): void {
    const zxid = this.#zxid
    assert(zxid.epoch >= this.#storage.currentEpoch, 'a leader proposes in no earlier epoch')
    this.#storage.append({ type: 'txn', zxid, op, origin })
    this.#next = this.#rules.nextZxid(zxid, this.#config.counterMax)
  }

  get #zxid(): Zxid {
    assert(this.#next !== undefined, 'only a leader with a number proposes')
    return this.#next
  }

  /** The machine as a primary. It must have everything of earlier leaders by now. */
  #lead(): Primary | undefined {
    this.#primary ??= this.#replica.lead(this.#now)
    return this.#primary
  }

  get #now(): Now {
    const elapsed = this.#context.elapsed()
    return { wall: this.#context.wall(), elapsed, stalledMs: this.#stalls.upTo(elapsed) }
  }
}
