import type { Message, NodeId, RecoveredState } from '@lockstep/process'
import type { ZabOptions } from '../../src/core/config.ts'
import type { ChannelMessage, Packet, ZabMessage } from '../../src/core/messages.ts'
import { broadcast, type ZabNode } from '../../src/core/node.ts'
import type { NodeContext } from '../../src/core/node-context.ts'
import type { StateMachine } from '../../src/core/state-machine.ts'
import type { DiskRecord, SavedSnapshot } from '../../src/core/storage.ts'
import { noZxid } from '../../src/core/zxid.ts'

/** What a peer sends in a channel of its own. */
type Said = Packet | { readonly type: 'Ping' }

/** Keeps the operations that it got. */
class Pile implements StateMachine {
  readonly operations: unknown[] = []
  bytes = 0

  apply(operation: unknown): number {
    return this.operations.push(operation)
  }
  query(): number {
    return this.operations.length
  }
  snapshot(): readonly unknown[] {
    return [...this.operations]
  }
  restore(parts: readonly unknown[]): void {
    this.operations.splice(0, Number.POSITIVE_INFINITY, ...parts)
  }
}

/** The server n1, whose world is in the hand of a test. Its disk syncs at the end of each step. */
export class Driven {
  now = 0
  readonly sent: { readonly to: NodeId; readonly message: ZabMessage }[] = []
  readonly marks: string[] = []
  readonly pile = new Pile()
  /** What clients could see after each turn in which something was applied. */
  readonly turns: { readonly applied: number; readonly isServing: boolean }[] = []
  readonly node: ZabNode
  readonly #timers = new Map<string, number>()
  /** By peer: how many packets it has sent in its channel. */
  readonly #said = new Map<NodeId, number>()
  #end = 0
  #synced = 0

  constructor(
    options: Partial<ZabOptions> = {},
    saved: RecoveredState<DiskRecord, SavedSnapshot> = {
      snapshot: undefined,
      first: 0,
      entries: [],
    },
  ) {
    this.#end = saved.first + saved.entries.length
    const build = broadcast(() => this.pile, { voters: ['n1', 'n2', 'n3'], ...options })
    this.node = build(this.#context)
    this.#step(() => this.node.start(saved))
  }

  get #context(): NodeContext {
    const send = (to: NodeId, message: ZabMessage): void => void this.sent.push({ to, message })
    return {
      id: 'n1',
      incarnation: 1,
      wall: () => this.now,
      elapsed: () => this.now,
      random: () => 0.5,
      send,
      sendOnceSynced: send,
      setTimer: (name, after) => void this.#timers.set(name, this.now + after),
      clearTimer: (name) => void this.#timers.delete(name),
      append: () => this.#end++,
      saveSnapshot: () => {},
      compact: () => {},
      mark: (name) => void this.marks.push(name),
    }
  }

  /** Lets time pass, with everything that happens on the way. */
  pass(ms: number): void {
    const end = this.now + ms
    for (;;) {
      const [next] = [...this.#timers].toSorted(([, a], [, b]) => a - b)
      if (next === undefined || next[1] > end) break
      const [name, at] = next
      this.#timers.delete(name)
      this.now = Math.max(this.now, at)
      this.#step(() => this.node.timeout(name))
    }
    this.now = end
  }

  receive(from: NodeId, message: Message): void {
    this.#step(() => this.node.receive(from, message))
  }

  /** All others vote for n1, which then leads. */
  elect(): void {
    const { round, voters } = this.node.view()
    const vote = { leader: 'n1', epoch: 0, zxid: noZxid, founding: null }
    for (const from of ['n2', 'n3']) {
      const message: ZabMessage = { type: 'Notification', standing: 'looking', round, vote, voters }
      this.receive(from, message)
    }
    this.pass(100)
  }

  /** A peer sends the next packet of its channel to n1. */
  say(from: NodeId, packet: Said): void {
    const number = packet.type === 'Ping' ? 0 : (this.#said.get(from) ?? 0) + 1
    if (number > 0) this.#said.set(from, number)
    const heard = this.heard(from)
    const to = heard.at(-1)?.link.from ?? 0
    const numbers = heard.map(({ link }) => (link.from === to ? link.number : 0))
    const received = Math.max(0, ...numbers)
    const link = { from: 7, to, number, received }
    const message: ChannelMessage = { ...packet, link }
    this.receive(from, message)
  }

  /** The next packet of a peer is the first of a new channel. */
  forget(peer: NodeId): void {
    this.#said.delete(peer)
  }

  /** What a peer got from n1 in its channel. */
  heard(peer: NodeId): readonly ChannelMessage[] {
    return this.sent.flatMap(({ to, message }) =>
      to === peer && 'link' in message ? [message] : [],
    )
  }

  /** Every other voter follows n1, which has just been elected, through all phases. */
  follow(): void {
    for (const peer of ['n2', 'n3']) {
      this.say(peer, { type: 'FollowerInfo', acceptedEpoch: 0, currentEpoch: 0, founding: null })
    }
    const last = noZxid
    for (const peer of ['n2', 'n3']) {
      this.say(peer, { type: 'AckEpoch', currentEpoch: 0, last, needsSnapshot: false })
    }
    for (const peer of ['n2', 'n3']) this.say(peer, { type: 'AckNewLeader', zxid: last })
  }

  #step(step: () => void): void {
    step()
    this.#flush()
    while (this.#synced < this.#end) {
      this.#synced = this.#end
      this.node.synced(this.#end - 1)
      this.#flush()
    }
  }

  #flush(): void {
    const before = this.pile.operations.length
    this.node.flush()
    const applied = this.pile.operations.length
    if (applied > before) this.turns.push({ applied, isServing: this.node.zab.isServing })
  }
}
