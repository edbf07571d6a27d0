/**
 * ZAB, the atomic broadcast of ZooKeeper: what a server does with each message, timer and sync. The
 * phases have files of their own: `election.ts`, `leading.ts` and `following.ts`. They return whether
 * the server can go on, and `Zab` acts on it. No part calls back.
 *
 * The problem: a primary turns the operations of clients into transactions, and every backup applies
 * them in the order of the primary, although servers crash and messages get lost. A new primary first
 * has everything that earlier ones committed. So a transaction can build on the one before it.
 *
 * The source: Junqueira, Reed and Serafini, 'Zab: High-performance broadcast for primary-backup
 * systems', 2011. As in ZooKeeper, the election finds the server with the latest history, so that
 * history is the leader's own and travels in one direction only.
 */
import {
  assert,
  type Milliseconds,
  type NodeId,
  type RecoveredState,
  Refusal,
} from '@lockstep/process'
import { Leaps } from '@lockstep/process/replication'
import { Channel } from './channel.ts'
import { Compaction } from './compaction.ts'
import { areSameVoters, isMember, type ZabConfig, type ZabOptions } from './config.ts'
import { decideTimer, Election, voteTimer } from './election.ts'
import { Following } from './following.ts'
import { ensembleOf } from './founding.ts'
import { type Ending, Leading, type Parts } from './leading.ts'
import type { Link, Linked, Notification, RefusalCode, Standing, Vote } from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { Delivered, Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { Settlement } from './settled.ts'
import { type DiskRecord, type SavedSnapshot, Storage } from './storage.ts'

/** The timer of all channels. */
const tickTimer = 'tick'

/** The timer of a server that has more to apply than one turn may take. */
const applyTimer = 'apply'

/** How many numbers for channels one incarnation of a server has. */
const channelsMax = 2 ** 32

/** One server of the ensemble: it turns operations into one order that all servers share. */
export class Zab {
  readonly storage: Storage
  readonly election: Election
  readonly #context: NodeContext
  readonly #config: ZabConfig & ZabOptions
  readonly #rules: Rules
  readonly #replica: Replica
  readonly #leaps: Leaps
  readonly #compaction: Compaction
  /** What the server does with others; `undefined` while it looks for a leader. */
  #work: Leading | Following | undefined
  /** The first packets of servers that chose this one before it knew that it won. */
  readonly #early = new Map<NodeId, Linked>()
  #needsSnapshot = false
  #channels: number
  #delivered: Delivered[] = []
  #isRetired = false
  #gaveUp: Ending

  constructor(
    context: NodeContext,
    config: ZabConfig & ZabOptions,
    rules: Rules,
    replica: Replica,
  ) {
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#replica = replica
    this.#leaps = new Leaps(context, rules)
    this.storage = new Storage(context, config.voters)
    this.#compaction = new Compaction(context, config, { storage: this.storage, replica })
    this.election = new Election(context, config, rules)
    // After the loss of a disk the incarnations begin anew, so each one begins at a place of its own.
    const first = Math.floor((context.random('channels') * channelsMax) / 2)
    this.#channels = context.incarnation * channelsMax + first
  }

  get standing(): Standing {
    if (this.#work instanceof Leading) return 'leading'
    if (this.#work === undefined) return 'looking'
    return this.#isVoter ? 'following' : 'observing'
  }

  /** What this server leads; `undefined` if it does not lead. */
  get leading(): Leading | undefined {
    return this.#work instanceof Leading ? this.#work : undefined
  }

  /** The leader that this server follows. */
  get following(): NodeId | undefined {
    return this.#work instanceof Following ? this.#work.channel.peer : undefined
  }

  /** Why this server failed as a leader, if that is the last thing that it tried. */
  get gaveUp(): Ending {
    return this.#gaveUp
  }

  /** Whether clients may use this server: it has a leader, and the leader's history. */
  get isServing(): boolean {
    return this.#replica.applied.index >= (this.#work?.beginning ?? Number.POSITIVE_INFINITY)
  }

  /** How long this server may have been out of touch with its ensemble, although it still serves. */
  get unheardMs(): Milliseconds {
    return this.#work?.unheardMs ?? 0
  }

  /** The index up to which everything is committed, as far as this server knows. */
  get committed(): number {
    return Math.max(this.#work?.committed ?? 0, this.#replica.applied.index)
  }

  // Called by the world

  start(saved: RecoveredState<DiskRecord, SavedSnapshot>): void {
    this.storage.replay(saved)
    const { voters } = this.storage
    if (!areSameVoters(voters, this.#config.voters)) {
      const text = `this disk belongs to an ensemble of the voters ${voters.join(', ')}. Start the server with these voters.`
      throw new Refusal('other-voters', text)
    }
    if (saved.snapshot !== undefined) this.#replica.restore(saved.snapshot)
    this.#look()
  }

  onNotification(from: NodeId, notification: Notification): void {
    if (this.#work === undefined) this.#decide(this.election.receive(from, notification))
    else if (notification.standing === 'looking') this.election.answer(from, this.standing)
  }

  onLinked(from: NodeId, message: Linked): void {
    const channel = this.#channelOf(from, message)
    if (channel === undefined) return
    const work = this.#work
    if (message.type === 'Closed') return this.hungUp(from)
    for (const packet of channel.receive(message)) {
      if (work === undefined || this.#work !== work) return
      this.#end(work instanceof Leading ? work.receive(from, packet) : work.receive(packet))
    }
  }

  timeout(timer: string): void {
    if (timer === voteTimer || timer === decideTimer) this.#decide(this.election.timedOut(timer))
    if (timer !== tickTimer || this.#work === undefined) return
    this.#context.setTimer(tickTimer, this.#config.tickMs)
    this.#end(this.#work.tick())
  }

  /** The connection to a server closed. Without its leader, this server looks for another one. */
  hungUp(peer: NodeId): void {
    if (this.#work instanceof Leading) this.#work.close(peer)
    else if (this.following === peer) this.#end('its leader hung up')
  }

  /** Sends what waited, and applies what is committed. */
  flush(): void {
    const work = this.#work
    if (work instanceof Following) work.flush()
    else this.#end(work?.flush())
    if (this.#work?.beginning === undefined) return
    this.election.enterEpoch(this.storage.memory)
    const { committed } = this
    const upTo = Math.min(committed, this.#replica.applied.index + this.#config.applyTxns)
    const delivered = this.#replica.deliver(this.storage.history, upTo)
    if (delivered.length === 0) return
    this.#delivered.push(...delivered)
    if (upTo < committed) this.#context.setTimer(applyTimer, 0)
    this.#compaction.applied(delivered.length, this.leading?.sentToAll ?? upTo)
  }

  /** Takes no more operations of clients. Those that it took still end. */
  retire(): void {
    this.#isRetired = true
    this.leading?.retire()
  }

  /** Whether nobody waits for something that only this server can tell. */
  get isDone(): boolean {
    return this.leading?.isDone ?? true
  }

  // Called for the clients of the server

  /** Whether this server takes operations. */
  get isOpen(): boolean {
    return this.isServing && !this.#isRetired
  }

  /**
   * Hands an operation of the machine to the leader, which may be this server. Returns the reason if the
   * server did not take it. The caller bounds how many it has open.
   */
  submit(op: unknown, request: number): RefusalCode | undefined {
    const work = this.#work
    if (work === undefined || !this.isOpen) return 'not-serving'
    if (work instanceof Following) {
      work.forward({ request, op })
      return undefined
    }
    return work.take(op, { server: this.#context.id, request })
  }

  /** What became of requests that are not transactions, since the last call. */
  takeSettled(): readonly Settlement[] {
    return this.#work?.settled.take(this.#replica.applied.zxid) ?? []
  }

  /** The transactions that this server applied since the last call. */
  takeDelivered(): readonly Delivered[] {
    const delivered = this.#delivered
    this.#delivered = []
    return delivered
  }

  // Standings

  get #isVoter(): boolean {
    return this.#config.voters.includes(this.#context.id)
  }

  get #parts(): Parts {
    return { storage: this.storage, replica: this.#replica, leaps: this.#leaps }
  }

  #look(): void {
    const { currentEpoch: epoch, history, memory } = this.storage
    const { zxid } = history.last
    const own: Vote = { leader: this.#context.id, epoch, zxid, founding: ensembleOf(memory) }
    this.#early.clear()
    this.#context.clearTimer(tickTimer)
    this.election.begin(this.#isVoter ? own : null)
  }

  /** The election is over, and this server leads or follows. */
  #decide(leader: NodeId | undefined): void {
    if (leader === undefined || this.#work !== undefined) return
    this.election.end()
    this.#context.mark('chose a leader', { leader, round: this.election.round })
    this.#context.setTimer(tickTimer, this.#config.tickMs)
    if (leader === this.#context.id) {
      this.#work = new Leading(this.#context, this.#config, this.#rules, this.#parts)
      if (this.#isRetired) this.#work.retire()
      // Without others, this server is a majority.
      this.#end(this.#work.begin())
      for (const [from, first] of this.#early) this.onLinked(from, first)
      return
    }
    const channel = this.#open(leader, 0)
    const link = { channel, needsSnapshot: this.#needsSnapshot }
    this.#work = new Following(this.#context, this.#config, this.#rules, this.#parts, link)
  }

  /** Leaves the leader, or stops leading, and looks for a leader again. */
  #end(ending: Ending): void {
    const work = this.#work
    if (ending === undefined || work === undefined) return
    if (work instanceof Following) this.#needsSnapshot = work.needsSnapshot
    this.#gaveUp = work instanceof Leading ? ending : undefined
    const name = work instanceof Leading ? 'stopped leading' : 'left its leader'
    this.#context.mark(name, { reason: ending })
    work.end()
    this.#work = undefined
    this.#look()
  }

  // Channels

  #open(peer: NodeId, theirs: number): Channel {
    const own = ++this.#channels
    assert(own < (this.#context.incarnation + 1) * channelsMax, 'a server has numbers for channels')
    return new Channel(this.#context, this.#config, peer, { own, theirs })
  }

  /** The channel of a message. A first packet opens one if this server leads. */
  #channelOf(from: NodeId, message: Linked): Channel | undefined {
    const { type, link } = message
    const work = this.#work
    const known = work instanceof Leading ? work.channelTo(from) : work?.channel
    if (known !== undefined && known.peer === from && known.isFor(link)) return known
    const isFirst =
      type === 'FollowerInfo' && link.to === 0 && link.number === 1 && isMember(this.#config, from)
    if (isFirst && work instanceof Leading && link.from > (known?.theirs ?? 0)) {
      const channel = this.#open(from, link.from)
      work.open(channel)
      return channel
    }
    if (isFirst && work === undefined) this.#early.set(from, message)
    else if (type !== 'Closed') this.#refuse(from, link)
    return undefined
  }

  #refuse(to: NodeId, { from, to: own }: Link): void {
    const link: Link = { from: own, to: from, number: 0, received: 0 }
    this.#context.send(to, { type: 'Closed', link })
  }
}
