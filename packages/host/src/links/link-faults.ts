import { type Milliseconds, type NodeId, unreachable } from '@lockstep/process'
import type { NodeFault } from '../node-fault.ts'

/** The faults that a message meets on one link. */
export interface LinkFault {
  readonly cut: boolean
  /** A delay on top of the real one. */
  readonly slowMs: Milliseconds
  /** The share of messages that are lost, from 0 to 1. */
  readonly lossShare: number
}

const none: LinkFault = { cut: false, slowMs: 0, lossShare: 0 }

/**
 * The faults on the links of one node.
 *
 * Every node may be told of every fault, and each node applies its own part. The sender slows a
 * link between nodes and loses its messages. The receiver does this for a link from a client. Both
 * ends hold a cut.
 */
export class LinkFaults {
  readonly #self: NodeId
  readonly #outgoing = new Map<NodeId, LinkFault>()
  readonly #incoming = new Map<NodeId, LinkFault>()
  /** True if an isolation or a partition separates this node from the other one. */
  #isApart: ((id: NodeId) => boolean) | undefined

  constructor(self: NodeId) {
    this.#self = self
  }

  /** The faults for messages to that node, or `undefined` if there are none. */
  outgoing(to: NodeId): LinkFault | undefined {
    return this.#outgoing.get(to) ?? this.#apart(to)
  }

  /** The faults for messages from that node, or `undefined` if there are none. */
  incoming(from: NodeId): LinkFault | undefined {
    return this.#incoming.get(from) ?? this.#apart(from)
  }

  /**
   * The faults in both directions between this node and each of the others. The order is always the
   * same.
   */
  seen(others: readonly NodeId[]): readonly (LinkFault & { from: NodeId; to: NodeId })[] {
    return others.flatMap((other) => [
      { ...none, ...this.outgoing(other), from: this.#self, to: other },
      { ...none, ...this.incoming(other), from: other, to: this.#self },
    ])
  }

  /** Applies a fault. Faults that do not act on single messages are ignored. */
  apply(fault: NodeFault): void {
    switch (fault.do) {
      case 'cut':
      case 'mend':
        this.#change(fault.from, fault.to, { cut: fault.do === 'cut' })
        if (fault.both === true) this.#change(fault.to, fault.from, { cut: fault.do === 'cut' })
        break
      case 'slow':
        this.#change(fault.from, fault.to, { slowMs: fault.by })
        break
      case 'lose':
        this.#change(fault.from, fault.to, { lossShare: fault.share })
        break
      case 'isolate':
        if (fault.node === this.#self) this.#part(() => true)
        else {
          this.#change(this.#self, fault.node, { cut: true })
          this.#change(fault.node, this.#self, { cut: true })
        }
        break
      case 'partition': {
        const mine = fault.groups.find((group) => group.includes(this.#self))
        const others = new Set(fault.groups.filter((group) => group !== mine).flat())
        if (mine !== undefined) this.#part((id) => others.has(id))
        break
      }
      case 'heal':
        this.#outgoing.clear()
        this.#incoming.clear()
        this.#isApart = undefined
        break
      case 'silence':
      case 'clock':
      case 'stall':
        break
      default:
        unreachable(fault)
    }
  }

  #change(from: NodeId, to: NodeId, change: Partial<LinkFault>): void {
    if (from === this.#self) this.#outgoing.set(to, { ...none, ...this.outgoing(to), ...change })
    if (to === this.#self) this.#incoming.set(from, { ...none, ...this.incoming(from), ...change })
  }

  #part(isApart: (id: NodeId) => boolean): void {
    this.#isApart = isApart
    for (const links of [this.#outgoing, this.#incoming])
      for (const [id, fault] of links) if (isApart(id)) links.set(id, { ...fault, cut: true })
  }

  #apart(id: NodeId): LinkFault | undefined {
    return this.#isApart?.(id) === true ? { ...none, cut: true } : undefined
  }
}
