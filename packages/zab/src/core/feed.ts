import { bundled } from '@lockstep/process'
import type { Channel } from './channel.ts'
import type { ZabConfig } from './config.ts'
import type { History, Position } from './history.ts'
import type { Synchronization } from './rules.ts'
import { countWithin, sizeOf } from './size.ts'
import type { MachineState, OutgoingState } from './storage.ts'

/** The epoch of a leader, and how far its history is committed. */
export interface Progress {
  readonly epoch: number
  /** The index of the last committed transaction; `undefined` until a majority belongs to the epoch. */
  readonly committed: number | undefined
}

/** Reads one part ahead, because a packet says whether it is the last one. */
interface UnsentParts {
  next: IteratorResult<unknown>
  readonly rest: Iterator<unknown>
}

/**
 * The packet stream from a leader to one follower: DIFF, TRUNC or SNAP, the missing history, NEWLEADER, and
 * then every proposal and commit.
 *
 * The feed reads the history itself and respects the channel's window, so a slow follower costs its leader no
 * memory.
 */
export class Feed {
  readonly #channel: Channel
  readonly #config: Pick<ZabConfig, 'batchTxns' | 'batchBytesMax'>
  readonly #isVoter: boolean
  /** The unsent parts of a snapshot transfer. */
  #parts: UnsentParts | undefined
  readonly #form: Pick<MachineState, 'isText'> = {}
  readonly #start: Position
  /** The index of the last transaction that was sent. */
  #sent: number
  /** The follower enters the epoch with the history up to here. */
  readonly #target: number
  #isNewLeaderSent = false
  #commitSent: number | undefined
  /** The follower commits up to this index by itself, once it is durable there. */
  #earlyCommit = 0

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
      this.#start = at
      const rest = parts[Symbol.iterator]()
      this.#parts = { next: rest.next(), rest }
    } else {
      this.#start = plan.after
      const { zxid } = plan.after
      channel.send({ type: plan.way === 'diff' ? 'Diff' : 'Trunc', after: zxid })
    }
    this.#sent = this.#start.index
  }

  /** The index of the last transaction that was sent. */
  get sent(): number {
    return this.#sent
  }

  /** The index of the last commit sent to the follower; `undefined` until it is up to date. */
  get commitSent(): number | undefined {
    return this.#commitSent
  }

  /**
   * Sends what the follower does not have yet. Returns false if the history no longer has what comes next:
   * the follower was too slow, and must resynchronize. `acked` is `undefined` until the follower is in the
   * epoch.
   */
  pump(history: History, { epoch, committed }: Progress, acked: number | undefined): boolean {
    const channel = this.#channel
    while (channel.hasRoom && this.#parts !== undefined) this.#sendPart(this.#parts)
    const end = this.#isVoter ? history.last.index : (committed ?? this.#target)
    this.#sendNewLeader(epoch)
    // Proposals would keep the channel of a lagging follower full, and its clients would get no response.
    const isLate = acked !== undefined && this.#sent < (committed ?? 0)
    if (isLate && this.#sent >= history.base.index) this.#sendCommit(history, this.#sent)
    while (channel.hasRoom && this.#parts === undefined && this.#sent < end) {
      if (this.#sent < history.base.index) return false
      this.#sendTxns(history, this.#isNewLeaderSent ? end : this.#target)
      this.#sendNewLeader(epoch)
    }
    if (acked === undefined || committed === undefined) return true
    const commit = Math.min(committed, this.#sent)
    if (this.#commitSent !== undefined && commit <= Math.min(this.#earlyCommit, acked))
      this.#commitSent = commit
    this.#sendCommit(history, commit)
    return true
  }

  /** Lets the follower commit up to a position once it has synced it. Its sync must complete the quorum. */
  allowEarlyCommit({ index, zxid }: Position): void {
    const isNew = this.#commitSent !== undefined && this.#earlyCommit < index && index <= this.#sent
    if (!isNew || !this.#channel.hasRoom) return
    this.#channel.send({ type: 'CommitOnceSynced', zxid })
    this.#earlyCommit = index
  }

  #sendPart(unsent: UnsentParts): void {
    const parts = unsent.next.done === true ? [] : [unsent.next.value]
    unsent.next = unsent.rest.next()
    const isLast = unsent.next.done === true
    const bytes = sizeOf(parts)
    this.#channel.send({ type: 'Snap', at: this.#start, parts, ...this.#form, isLast }, bytes)
    if (isLast) this.#parts = undefined
  }

  #sendTxns(history: History, upTo: number): void {
    const max = Math.min(this.#config.batchTxns, upTo - this.#sent)
    const sent = this.#sent
    const next = history.after(sent, max)
    const count = countWithin(next, this.#config.batchBytesMax, (_, i) =>
      history.bytesBetween(sent + i, sent + i + 1),
    )
    const txns = bundled(next.slice(0, count))
    const bytes = history.bytesBetween(sent, sent + count)
    const isInform = this.#commitSent !== undefined && !this.#isVoter
    this.#channel.send({ type: isInform ? 'Inform' : 'Proposal', txns }, bytes)
    this.#sent += txns.length
    if (isInform) this.#commitSent = this.#sent
  }

  /** Sends NEWLEADER, once the follower was sent the epoch's initial history. */
  #sendNewLeader(epoch: number): void {
    const isReady = this.#parts === undefined && this.#sent >= this.#target
    if (this.#isNewLeaderSent || !isReady || !this.#channel.hasRoom) return
    this.#channel.send({ type: 'NewLeader', epoch })
    this.#isNewLeaderSent = true
  }

  #sendCommit(history: History, committed: number): void {
    if (!this.#channel.hasRoom || (this.#commitSent ?? -1) >= committed) return
    const { zxid } = history.place(committed)
    this.#channel.send({ type: this.#commitSent === undefined ? 'UpToDate' : 'Commit', zxid })
    this.#commitSent = committed
  }
}
