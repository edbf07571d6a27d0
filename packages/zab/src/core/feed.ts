import { bundled } from '@lockstep/process'
import type { Channel } from './channel.ts'
import type { ZabConfig } from './config.ts'
import type { History, Place } from './history.ts'
import type { Synchronization } from './rules.ts'
import { countWithin, sizeOf } from './size.ts'
import type { MachineState, OutgoingState } from './storage.ts'

/** The epoch of a leader, and how far its history is committed. */
export interface Progress {
  readonly epoch: number
  /** The index of the last committed transaction; `undefined` until a majority belongs to the epoch. */
  readonly committed: number | undefined
}

/** One part is made ahead, because a packet says whether it is the last one. */
interface UnsentParts {
  next: IteratorResult<unknown>
  readonly rest: Iterator<unknown>
}

/**
 * What one follower gets from its leader, in this order: the way to the leader's history, the
 * history, the order to enter the epoch, and then every proposal and commit.
 *
 * The feed reads the history itself and sends only as much as the channel takes. So a slow follower
 * costs its leader no memory.
 */
export class Feed {
  readonly #channel: Channel
  readonly #config: Pick<ZabConfig, 'batchTxns' | 'batchBytesMax'>
  readonly #isVoter: boolean
  /** The unsent parts of a snapshot on its way. */
  #parts: UnsentParts | undefined
  readonly #form: Pick<MachineState, 'isText'> = {}
  readonly #begin: Place
  /** The index of the last transaction that was sent. */
  #sent: number
  /** The follower enters the epoch with the history up to here. */
  readonly #target: number
  #isInvited = false
  /** The last commit that the follower heard of; `undefined` until it is up to date. */
  #told: number | undefined
  /** The follower commits up to this index by itself, once its disk has that. */
  #entrusted = 0

  constructor(
    channel: Channel,
    config: Pick<ZabConfig, 'batchTxns' | 'batchBytesMax'>,
    follower: { readonly isVoter: boolean; readonly target: number },
    plan: Synchronization,
    state: () => OutgoingState,
  ) {
    this.#channel = channel
    this.#config = config
    this.#isVoter = follower.isVoter
    this.#target = follower.target
    if (plan.way === 'snap') {
      const { at, parts, ...form } = state()
      this.#form = form
      this.#begin = at
      const rest = parts[Symbol.iterator]()
      this.#parts = { next: rest.next(), rest }
    } else {
      this.#begin = plan.after
      const { zxid } = plan.after
      channel.send({ type: plan.way === 'diff' ? 'Diff' : 'Trunc', after: zxid })
    }
    this.#sent = this.#begin.index
  }

  /** The index of the last transaction that was sent. */
  get sent(): number {
    return this.#sent
  }

  /** The index of the last commit that the follower heard of; `undefined` until it is up to date. */
  get told(): number | undefined {
    return this.#told
  }

  /**
   * Sends what the follower does not have yet. Returns false if the history has lost what comes next:
   * the follower was too slow, and must begin anew. `acked` is `undefined` until the follower is in the epoch.
   */
  pump(history: History, { epoch, committed }: Progress, acked: number | undefined): boolean {
    const channel = this.#channel
    while (channel.hasRoom && this.#parts !== undefined) this.#sendPart(this.#parts)
    const end = this.#isVoter ? history.last.index : (committed ?? this.#target)
    this.#invite(epoch)
    // Proposals would keep the channel of a late follower full, and its clients would get no answer.
    const isLate = acked !== undefined && this.#sent < (committed ?? 0)
    if (isLate && this.#sent >= history.base.index) this.#tell(history, this.#sent)
    while (channel.hasRoom && this.#parts === undefined && this.#sent < end) {
      if (this.#sent < history.base.index) return false
      this.#sendTxns(history, this.#isInvited ? end : this.#target)
      this.#invite(epoch)
    }
    if (acked === undefined || committed === undefined) return true
    const news = Math.min(committed, this.#sent)
    if (this.#told !== undefined && news <= Math.min(this.#entrusted, acked)) this.#told = news
    this.#tell(history, news)
    return true
  }

  /** Lets the follower commit up to a place by itself. Only its own disk must be missing in a majority. */
  entrust({ index, zxid }: Place): void {
    const isNew = this.#told !== undefined && this.#entrusted < index && index <= this.#sent
    if (!isNew || !this.#channel.hasRoom) return
    this.#channel.send({ type: 'CommitOnceSynced', zxid })
    this.#entrusted = index
  }

  #sendPart(unsent: UnsentParts): void {
    const parts = unsent.next.done === true ? [] : [unsent.next.value]
    unsent.next = unsent.rest.next()
    const isLast = unsent.next.done === true
    const bytes = sizeOf(parts)
    this.#channel.send({ type: 'Snap', at: this.#begin, parts, ...this.#form, isLast }, bytes)
    if (isLast) this.#parts = undefined
  }

  #sendTxns(history: History, upTo: number): void {
    const most = Math.min(this.#config.batchTxns, upTo - this.#sent)
    const sent = this.#sent
    const next = history.after(sent, most)
    const count = countWithin(next, this.#config.batchBytesMax, (_, i) =>
      history.bytesBetween(sent + i, sent + i + 1),
    )
    const txns = bundled(next.slice(0, count))
    const bytes = history.bytesBetween(sent, sent + count)
    const isNews = this.#told !== undefined && !this.#isVoter
    this.#channel.send({ type: isNews ? 'Inform' : 'Proposal', txns }, bytes)
    this.#sent += txns.length
    if (isNews) this.#told = this.#sent
  }

  /** Tells the follower to enter the epoch, once it has the history with which the epoch begins. */
  #invite(epoch: number): void {
    const isReady = this.#parts === undefined && this.#sent >= this.#target
    if (this.#isInvited || !isReady || !this.#channel.hasRoom) return
    this.#channel.send({ type: 'NewLeader', epoch })
    this.#isInvited = true
  }

  #tell(history: History, committed: number): void {
    if (!this.#channel.hasRoom || (this.#told ?? -1) >= committed) return
    const { zxid } = history.place(committed)
    this.#channel.send({ type: this.#told === undefined ? 'UpToDate' : 'Commit', zxid })
    this.#told = committed
  }
}
