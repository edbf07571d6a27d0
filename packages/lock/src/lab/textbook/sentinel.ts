import {
  type Context,
  type Message,
  type Milliseconds,
  type NodeId,
  type Process,
  ProcessPort,
  type RecoveredState,
} from '@lockstep/process'
import { type Command, type CommandReply, replyTo } from './commands.ts'

/** Sentinel's displayed state. */
export interface SentinelView {
  readonly is: 'sentinel'
  /** Whether the master has missed a `PING`. */
  readonly suspects: boolean
  readonly master: NodeId
}

/** At the pace of a lesson, the master is down after it has missed this many `PING`s in a row. */
const missedMax = 3

/** `SENTINEL_PING_PERIOD`, and the period of `INFO` while the master is down. */
const periodMs: Milliseconds = 1_000

/** A replica that is silent for longer is not promoted. */
const replicaSilenceMsMax: Milliseconds = 5 * periodMs

/**
 * Each state of a failover takes a tick of Sentinel's timer: from the quorum's reply to ODOWN, which asks for votes,
 * then elected, the replica selected, and `REPLICAOF NO ONE` sent.
 */
const ticksToPromotion = 3

/** Watches a master, promotes its replica if it stays silent, and tells clients which one is the master. */
export class Sentinel implements Process<Message, NodeId, never> {
  readonly leavesPromises = true
  readonly #context: Context<Message, NodeId, never>
  readonly #port: ProcessPort
  readonly #downAfterMs: Milliseconds
  readonly #pace: 'lesson' | 'redis'
  readonly #failoverTimeoutMs: Milliseconds
  readonly #pingMs: Milliseconds
  #master: NodeId
  #replica: NodeId
  #missed = 0
  /** For each server, when the oldest `PING` was sent that it has not answered. */
  readonly #pendingSinceMs = new Map<NodeId, Milliseconds>()
  #nextPingMs = 0
  #nextFailoverMs = 0

  /**
   * The times are Sentinel's `down-after-milliseconds` and `failover-timeout`. With both, it runs at Redis's pace, with
   * the periods of `sentinel.c`.
   */
  constructor(
    context: Context<Message, NodeId, never>,
    master: NodeId,
    replica: NodeId,
    downAfterMs: Milliseconds,
    failoverTimeoutMs?: Milliseconds,
  ) {
    const pace = failoverTimeoutMs === undefined ? 'lesson' : 'redis'
    this.#context = context
    this.#port = new ProcessPort(context)
    this.#downAfterMs = downAfterMs
    this.#pace = pace
    this.#failoverTimeoutMs = failoverTimeoutMs ?? 0
    this.#pingMs = pace === 'redis' ? Math.min(downAfterMs, periodMs) : downAfterMs / missedMax
    this.#master = master
    this.#replica = replica
  }

  start({ entries }: RecoveredState<NodeId, never>): void {
    if (entries.at(-1) === this.#replica) this.#swap()
    void (this.#pace === 'redis' ? this.#cron() : this.#monitor())
  }

  receive(from: NodeId, message: Message): void {
    if (this.#port.received(from, message) || message.type !== 'GetMaster') return
    this.#context.sendOnceSynced(from, replyTo(message as Command, this.#master))
  }

  timeout(timer: string): void {
    this.#port.timedOut(timer)
  }

  /** It reconnects at its next tick, with a `PING`. */
  hungUp(peer: NodeId): void {
    this.#port.hungUp(peer)
    if (!this.#pendingSinceMs.has(peer)) this.#nextPingMs = 0
  }

  view(): SentinelView {
    const suspects = this.#missed > 0 || this.#silenceOf(this.#master) > this.#pingMs
    return { is: 'sentinel', suspects, master: this.#master }
  }

  async #monitor(): Promise<void> {
    for (;;) {
      const ping = (server: NodeId) => this.#call(server, { type: 'Ping' })
      const [master, replica] = await Promise.all([
        ping(this.#master),
        ping(this.#replica),
        this.#port.sleep(this.#pingMs),
      ])
      this.#missed = master === undefined ? this.#missed + 1 : 0
      if (this.#missed >= missedMax && replica !== undefined) {
        this.#context.mark('found the master down')
        if (await this.#promote()) this.#switchMaster()
      } else await this.#restoreRoles(master, replica)
    }
  }

  async #cron(): Promise<void> {
    this.#nextPingMs = this.#port.elapsed() + this.#pingMs * this.#port.random('phase')
    for (;;) {
      await this.#tick()
      const isDown = this.#silenceOf(this.#master) > this.#downAfterMs
      if (isDown && this.#port.elapsed() >= this.#nextFailoverMs) await this.#failOver()
      if (this.#port.elapsed() < this.#nextPingMs) continue
      this.#nextPingMs = this.#port.elapsed() + this.#pingMs
      void this.#pingBoth()
    }
  }

  async #pingBoth(): Promise<void> {
    const master = this.#master
    const ping = async (server: NodeId): Promise<string | undefined> => {
      if (!this.#pendingSinceMs.has(server)) this.#pendingSinceMs.set(server, this.#port.elapsed())
      const role = await this.#call(server, { type: 'Ping' })
      if (role !== undefined) this.#pendingSinceMs.delete(server)
      return role
    }
    const roles = await Promise.all([ping(master), ping(this.#replica)])
    if (master === this.#master) await this.#restoreRoles(...roles)
  }

  /** Clients learn of the new master only when an `INFO` has shown its role. The first one leaves at ODOWN. */
  async #failOver(): Promise<void> {
    this.#context.mark('found the master down')
    await this.#tick()
    const info = this.#port.sleep(periodMs)
    for (let tick = 0; tick < ticksToPromotion; tick++) await this.#tick()
    if (this.#silenceOf(this.#replica) > Math.min(this.#downAfterMs, replicaSilenceMsMax)) {
      this.#context.mark('aborted a failover')
      this.#nextFailoverMs = this.#port.elapsed() + 2 * this.#failoverTimeoutMs
      return
    }
    const isPromoted = await this.#promote()
    await info
    await this.#tick()
    if (isPromoted && (await this.#call(this.#replica, { type: 'Ping' })) === 'master')
      this.#switchMaster()
  }

  /** Sentinel draws its timer's frequency from 10 to 19 Hz at each tick. */
  #tick(): Promise<void> {
    return this.#port.sleep(Math.floor(1_000 / (10 + Math.floor(10 * this.#port.random('hz')))))
  }

  #silenceOf(server: NodeId): Milliseconds {
    const now = this.#port.elapsed()
    return now - (this.#pendingSinceMs.get(server) ?? now)
  }

  /** A restarted server reverts to its initial role. */
  async #restoreRoles(master: string | undefined, replica: string | undefined): Promise<void> {
    if (master === 'replica') await this.#call(this.#master, { type: 'ReplicaOf' })
    else if (master === 'master' && replica === 'master')
      await this.#call(this.#replica, { type: 'ReplicaOf', master: this.#master })
  }

  async #promote(): Promise<boolean> {
    return (await this.#call(this.#replica, { type: 'ReplicaOf' })) !== undefined
  }

  #switchMaster(): void {
    this.#swap()
    this.#missed = 0
    this.#context.append(this.#master)
  }

  #swap(): void {
    const old = this.#master
    this.#master = this.#replica
    this.#replica = old
  }

  async #call(server: NodeId, command: Command): Promise<string | undefined> {
    const timeoutMs = this.#pace === 'redis' ? Math.max(this.#downAfterMs, periodMs) : this.#pingMs
    return ((await this.#port.call(server, command, timeoutMs)) as CommandReply | undefined)?.text
  }
}
