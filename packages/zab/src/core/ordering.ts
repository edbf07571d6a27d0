import type { Milliseconds, NodeId } from '@lockstep/process'
import { Backlog } from './backlog.ts'
import type { ZabConfig } from './config.ts'
import type { Parts } from './leading.ts'
import type { RefusalCode } from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { Rules } from './rules.ts'
import type { Settlement } from './settled.ts'
import type { Now, Primary } from './state-machine.ts'
import type { Origin } from './txn.ts'
import type { Zxid } from './zxid.ts'

/** The answer to a request that is not a transaction, and the server that waits for it. */
export interface Addressed {
  readonly server: NodeId
  readonly settlement: Settlement
}

/**
 * How the leader of one epoch turns operations into transactions.
 *
 * Only so many transactions may wait for a majority. Further operations wait in the order of their
 * arrival, so no client starves. Urgent ones never wait, and what is due goes before those that do.
 */
export class Ordering {
  readonly #context: NodeContext
  readonly #config: ZabConfig
  readonly #rules: Rules
  readonly #parts: Omit<Parts, 'leaps'>
  readonly #backlog: Backlog
  #answers: Addressed[] = []
  /** The last name that this leader gave to a transaction. */
  #last: Zxid
  #primary: Primary | undefined
  /** The index up to which everything is committed. */
  #committed: number
  /** Whether the machine may have operations that are due. */
  #isDue = false
  #exhaustedAt: Milliseconds | undefined

  constructor(
    context: NodeContext,
    config: ZabConfig,
    rules: Rules,
    parts: Omit<Parts, 'leaps'>,
    epoch: number,
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#parts = parts
    this.#backlog = new Backlog(config)
    this.#last = { epoch, counter: 0 }
    this.#committed = parts.replica.applied.index
  }

  /** When the epoch first had no number for an operation; `undefined` until then. */
  get exhaustedAt(): Milliseconds | undefined {
    return this.#exhaustedAt
  }

  /** How many operations wait for room. */
  get queued(): number {
    return this.#backlog.size
  }

  /** Orders an operation of the machine now or later. Returns the reason if it never will. */
  take(op: unknown, origin: Origin): RefusalCode | undefined {
    if ((this.queued === 0 && this.#hasRoom) || this.#parts.replica.isUrgent(op)) {
      return this.#propose(op, origin) ? undefined : 'not-serving'
    }
    if (!this.#backlog.add(op, origin)) return 'overloaded'
    if (this.queued === 1) this.#context.mark('began to queue requests')
    return undefined
  }

  /** Orders a transaction of the leader itself. Returns false if the epoch has no number for it. */
  proposeEmpty(): boolean {
    const zxid = this.#rules.nextZxid(this.#last, this.#config.counterMax)
    if (zxid !== undefined) this.#append(zxid, null, null)
    return zxid !== undefined
  }

  /** Time has passed, so something may be due without a client. */
  tick(): void {
    this.#isDue = true
    this.advance(this.#committed)
  }

  /** Orders what waits, as far as there is room now that everything up to an index is committed. */
  advance(committed: number): void {
    this.#committed = committed
    if (this.#isDue && this.#hasRoom) this.#isDue = !this.#proposeDue()
    while (this.queued > 0 && this.#hasRoom) {
      const { op, origin } = this.#backlog.shift()
      if (!this.#propose(op, origin)) this.#decline(origin)
    }
  }

  /** Refuses everything that waits. Its clients can go to the next leader. */
  end(): void {
    while (this.queued > 0) this.#decline(this.#backlog.shift().origin)
  }

  /** The answers without a transaction since the last call. */
  takeAnswers(): readonly Addressed[] {
    const answers = this.#answers
    if (answers.length > 0) this.#answers = []
    return answers
  }

  get #hasRoom(): boolean {
    const { history } = this.#parts.storage
    const { pendingMax, pendingBytesMax } = this.#config
    return (
      history.last.index - this.#committed < pendingMax &&
      history.bytesAfter(this.#committed) < pendingBytesMax
    )
  }

  /** Returns false if some of what is due found no room. */
  #proposeDue(): boolean {
    const origin = { server: this.#context.id, request: 0 }
    const due = this.#lead()?.due?.(this.#now) ?? []
    return due.every((op) => this.#hasRoom && this.#propose(op, origin))
  }

  /** Returns false if the epoch has no number for the operation. */
  #propose(op: unknown, origin: Origin): boolean {
    const zxid = this.#rules.nextZxid(this.#last, this.#config.counterMax)
    if (zxid === undefined) {
      this.#exhaustedAt ??= this.#context.elapsed()
      return false
    }
    const primary = this.#lead()
    const change = primary === undefined ? op : primary.prepare(op, zxid, this.#now)
    if (change !== undefined) this.#append(zxid, change, origin)
    else {
      const { server, request } = origin
      const after = this.#parts.storage.history.last.zxid
      this.#answers.push({ server, settlement: { type: 'Unchanged', request, after } })
    }
    return true
  }

  #append(zxid: Zxid, op: unknown, origin: Origin | null): void {
    this.#last = zxid
    this.#parts.storage.append({ type: 'txn', zxid, op, origin })
  }

  #decline({ server, request }: Origin): void {
    this.#answers.push({ server, settlement: { type: 'Declined', request, code: 'not-serving' } })
  }

  /** The machine as a primary. It must have everything of earlier leaders by now. */
  #lead(): Primary | undefined {
    this.#primary ??= this.#parts.replica.lead(this.#now)
    return this.#primary
  }

  get #now(): Now {
    return { wall: this.#context.wall(), elapsed: this.#context.elapsed() }
  }
}
