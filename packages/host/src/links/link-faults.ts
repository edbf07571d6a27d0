import { type Milliseconds, type NodeId, unreachable } from '@lockstep/process'
import type { NodeFault } from '../node-fault.ts'

export interface LinkFault {
  readonly cut: boolean
  /** A delay on top of the real one. */
  readonly slowMs: Milliseconds
  /** The loss rate, from 0 to 1. */
  readonly lossShare: number
}

const none: LinkFault = { cut: false, slowMs: 0, lossShare: 0 }

/**
 * The faults on one node's links.
 *
 * Faults may be broadcast to all nodes, and each applies its own share. Between nodes, the sender applies
 * delay and loss; on a link from a client, the receiver does. Both ends enforce a cut.
 */
export class LinkFaults {
  readonly #self: NodeId
  readonly #outgoing = new Map<NodeId, LinkFault>()
  readonly #incoming = new Map<NodeId, LinkFault>()
  /** True if an isolation or a partition separates this node from the other one. */
  #isPartitioned: ((id: NodeId) => boolean) | undefined

  constructor(self: NodeId) {
    this.#self = self
  }

  /** The faults for messages to that node, or `undefined` if there are none. */
  outgoing(to: NodeId): LinkFault | undefined {
    return this.#outgoing.get(to) ?? this.#partitionFault(to)
  }

  /** The faults for messages from that node, or `undefined` if there are none. */
  incoming(from: NodeId): LinkFault | undefined {
    return this.#incoming.get(from) ?? this.#partitionFault(from)
  }

  /**
   * The faults in both directions between this node and each of the others. The order is always the
   * same.
   */
  linksWith(others: readonly NodeId[]): readonly (LinkFault & { from: NodeId; to: NodeId })[] {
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
        if (fault.node === this.#self) this.#partition(() => true)
        else {
          this.#change(this.#self, fault.node, { cut: true })
          this.#change(fault.node, this.#self, { cut: true })
        }
        break
      case 'partition': {
        const mine = fault.groups.find((group) => group.includes(this.#self))
        const others = new Set(fault.groups.filter((group) => group !== mine).flat())
        if (mine !== undefined) this.#partition((id) => others.has(id))
        break
      }
      case 'heal':
        this.#outgoing.clear()
        this.#incoming.clear()
        this.#isPartitioned = undefined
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

  #partition(isPartitioned: (id: NodeId) => boolean): void {
    this.#isPartitioned = isPartitioned
    for (const links of [this.#outgoing, this.#incoming])
      for (const [id, fault] of links) if (isPartitioned(id)) links.set(id, { ...fault, cut: true })
  }

  #partitionFault(id: NodeId): LinkFault | undefined {
    return this.#isPartitioned?.(id) === true ? { ...none, cut: true } : undefined
  }
}
