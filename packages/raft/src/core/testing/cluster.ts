import type { Message, Milliseconds, NodeId } from '@lockstep/process'
import type { ClientReply, ClientResult } from '../messages.ts'
import type { RaftNode } from '../node.ts'
import type { WalEntry } from '../persistent-state.ts'
import { type DrivenNode, Host, type HostOptions, type Sent, type Timer } from './host.ts'
import { lineOf, Transcript } from './transcript.ts'

/** How the nodes of a cluster are built. */
export interface ClusterOptions<Node extends DrivenNode = RaftNode> extends HostOptions<Node> {
  /** The number of initial voters, counted from n1; all by default. The others wait until they are added. */
  readonly voters?: number
}

/** Selects in-flight messages. */
export type Match = (sent: Sent) => boolean

const every: Match = () => true

/**
 * Several nodes and the links between them, driven by a test.
 *
 * A message stays in flight until the test delivers or drops it. Delivery goes in rounds: first all messages
 * that the nodes sent, in the order of the nodes, then the messages that followed from them. So a script has
 * exactly one outcome.
 */
export class Cluster<Node extends DrivenNode = RaftNode> {
  readonly hosts: ReadonlyMap<NodeId, Host<Node>>
  /** The responses to clients. */
  readonly replies: ClientReply[] = []
  /** The events so far. */
  readonly transcript: Transcript
  #inFlight: Sent[] = []
  #isLost: Match = () => false
  #requests = 0

  /** Starts nodes n1, n2, ..., one for each disk (see `diskOf`). */
  constructor(disks: readonly (readonly WalEntry[])[], options: ClusterOptions<Node> = {}) {
    this.transcript = options.transcript ?? new Transcript()
    const ids = disks.map((_, i) => `n${i + 1}`)
    const given = { ...options, transcript: this.transcript }
    const initialVoters = ids.slice(0, options.voters)
    this.hosts = new Map(
      ids.map((id, i) => {
        const nodes = initialVoters.includes(id) ? initialVoters : []
        return [id, new Host(id, nodes, { ...given, disk: disks[i] ?? [] })]
      }),
    )
  }

  /**
   * The node with this name.
   *
   * @throws {Error} when there is none.
   */
  at(id: NodeId): Host<Node> {
    const host = this.hosts.get(id)
    if (host === undefined) throw new Error(`no node ${id}`)
    return host
  }

  /** A node's state as plain data. */
  inspect(id: NodeId): ReturnType<Node['view']> {
    return this.at(id).inspect()
  }

  /** The in-flight messages, oldest first. */
  get onTheirWay(): readonly Sent[] {
    for (const host of this.hosts.values()) this.#inFlight.push(...host.take())
    return this.#inFlight
  }

  /** Starts an election at a node, and delivers until nothing is in flight. */
  campaign(id: NodeId): void {
    this.fire(id, 'election')
  }

  /** Fires a leader's heartbeat timer, and delivers until nothing is in flight. */
  beat(id: NodeId): void {
    this.fire(id, 'heartbeat')
  }

  /** Fires a timer, and delivers until nothing is in flight. */
  fire(id: NodeId, timer: Timer): void {
    this.at(id).fire(timer)
    this.deliver()
  }

  /** Adds one entry to the log of a leader, and delivers: a new client opens a session there. */
  propose(id: NodeId): void {
    const request = ++this.#requests
    this.ask(id, `client ${request}`, { type: 'OpenSession', id: request } as Message)
    this.deliver()
  }

  /**
   * A new client opens a session at a node and proposes a command there. Returns the response; `undefined` if
   * there was none.
   */
  apply(id: NodeId, command: unknown): ClientResult | undefined {
    this.propose(id)
    const client = `client ${this.#requests}`
    const opened = this.#resultOf(this.#requests)
    if (opened?.type !== 'opened') return opened
    const request = ++this.#requests
    const session = { client: opened.session, seq: 1, received: 0 }
    this.ask(id, client, { type: 'ClientRequest', id: request, session, op: command } as Message)
    this.deliver()
    return this.#resultOf(request)
  }

  #resultOf(request: number): ClientResult | undefined {
    return this.replies.find(({ re }) => re === request)?.result
  }

  /** A client's request arrives at a node; nothing is delivered. */
  ask(id: NodeId, client: NodeId, request: Message): void {
    this.#arrive(client, id, request)
  }

  /** Delivers the matching messages, and those that follow from them, until there are none. */
  deliver(matches: Match = every): void {
    for (;;) {
      const matching = this.#pull(matches)
      if (matching.length === 0) return
      for (const sent of matching) this.#deliver(sent)
    }
  }

  /** Delivers the matching messages that are in flight now, and none that follow. */
  deliverOnce(matches: Match = every): void {
    for (const sent of this.#pull(matches)) this.#deliver(sent)
  }

  /** Drops the matching in-flight messages. Returns how many. */
  drop(matches: Match = every): number {
    const lost = this.#pull(matches)
    for (const sent of lost) this.#lose(sent)
    return lost.length
  }

  /** From now on, drops every matching message instead of delivering it. */
  cut(isLost: Match): void {
    this.#isLost = isLost
  }

  /** Cuts these nodes off from the others, not from each other. */
  isolate(...ids: NodeId[]): void {
    this.cut(({ from, to }) => ids.includes(from) !== ids.includes(to))
  }

  /** Stops dropping messages. */
  heal(): void {
    this.cut(() => false)
  }

  /** Crashes a node: it loses its memory, and all that was not synced. */
  crash(id: NodeId): void {
    this.at(id).crash()
  }

  /** Asks a node to stop, delivers until nothing is in flight, and ends the node if it has finished by then. */
  stop(id: NodeId): void {
    this.at(id).stop()
    this.deliver()
  }

  /** Replaces a node's disk by an empty one, and starts the node again. */
  wipe(id: NodeId): void {
    this.at(id).wipe()
  }

  /** Starts a node again from its disk. A running node crashes first. */
  restart(id: NodeId): void {
    this.at(id).restart()
  }

  /** Moves every clock. No timer fires. */
  pass(ms: Milliseconds): void {
    for (const host of this.hosts.values()) host.now += ms
  }

  /**
   * Lets time pass: timers fire when they are due, in their order. Messages take no time.
   *
   * Clocks that a test moved apart stay apart.
   */
  tick(ms: Milliseconds): void {
    let left = ms
    for (;;) {
      const due = this.#nextDue()
      if (due === undefined || due.inMs > left) break
      this.pass(due.inMs)
      left -= due.inMs
      this.fire(due.id, due.timer)
    }
    this.pass(left)
  }

  #nextDue(): { readonly id: NodeId; readonly timer: Timer; readonly inMs: number } | undefined {
    let soonest: { id: NodeId; timer: Timer; inMs: number } | undefined
    for (const { id, now, nextTimer } of this.hosts.values()) {
      if (nextTimer === undefined) continue
      const inMs = Math.max(0, nextTimer.at - now)
      if (soonest === undefined || inMs < soonest.inMs) {
        soonest = { id, timer: nextTimer.timer, inMs }
      }
    }
    return soonest
  }

  /** Removes and returns the matching in-flight messages. */
  #pull(matches: Match): Sent[] {
    const all = this.onTheirWay
    const matching = all.filter(matches)
    this.#inFlight = all.filter((sent) => !matching.includes(sent))
    return matching
  }

  #deliver(sent: Sent): void {
    const { from, to, message } = sent
    if (message.type === 'ClientReply') {
      this.transcript.note(() => `${from} > ${to}: ${lineOf(message)}`)
      this.replies.push(message)
    } else if (this.#isLost(sent) || this.hosts.get(to)?.isUp !== true) this.#lose(sent)
    else this.#arrive(from, to, message)
  }

  #arrive(from: NodeId, to: NodeId, message: Message): void {
    this.transcript.note(() => `${from} > ${to}: ${lineOf(message)}`)
    this.at(to).receive(from, message)
  }

  #lose({ from, to, message }: Sent): void {
    this.transcript.note(() => `${from} > ${to}: ${lineOf(message)} (lost)`)
  }
}
