import type { NodeId, TimedFault } from '@lockstep/process'
import { nodeIds } from '@lockstep/sim'
import { crashAt, instantMs, lost, mayCrash, withFaults, withRequest } from './edits.ts'
import { messageMs, type Script, type Workload } from './workload.ts'

const delayMs = 2
/** When the replies of an exchange are let through. It allows for a message and a few syncs. */
const returnMs = 5
const turnMs = 12
/** Longer than a resend, the timeout of a `call`, and a usual first backoff. */
const pauseMs = 330

/**
 * Builds a scenario in which all links between nodes hold their messages back, and open for one exchange at a
 * time. Every round of an operation thus gets a quorum of its own, whatever the answer's timing is.
 */
export class Interleaving {
  readonly nodes: readonly NodeId[]
  readonly #workload: Workload
  #script: Script
  #nowMs = 100
  /** Since when each link holds its messages back, by `from>to`. */
  readonly #heldMs = new Map<string, number>()
  /** When each node last had an exchange. */
  readonly #turnsMs = new Map<NodeId, number>()

  constructor(workload: Workload, size: number, seed: number) {
    const { empty } = workload
    this.#workload = workload
    this.nodes = nodeIds(size)
    this.#script = {
      ...empty,
      seed,
      nodes: size,
      net: { ...empty.net, delayMinMs: delayMs },
      disk: { ...empty.disk, syncMinMs: 0.5, loseAll: seed % 4 === 0 ? 0 : 1 },
    }
  }

  request(type: string, node: NodeId): void {
    this.#script = withRequest(this.#workload, this.#script, [type, node, this.#nowMs + messageMs])
    this.#nowMs += turnMs
  }

  /** The messages of `node` reach some peers, and their replies return. With `loses`, those to the others are lost. */
  exchange(node: NodeId, reached: readonly NodeId[], loses: boolean): void {
    const atMs = this.#nowMs
    const sinceMs = this.#turnsMs.get(node) ?? 0
    for (const to of this.peersOf(node)) {
      if (reached.includes(to)) {
        this.#open(node, to, atMs)
        this.#open(to, node, atMs + returnMs)
      } else if (loses) this.#add(lost({ node, to, atMs: sinceMs }, atMs - sinceMs))
    }
    this.#turnsMs.set(node, atMs + instantMs)
    this.#nowMs += turnMs
  }

  /** The sync that `node` begins in the next exchange outlasts it, and this many further ones. */
  stall(node: NodeId, turns: number): void {
    const by = (turns + 1) * turnMs - 2
    this.#add({ do: 'stall', node, by, at: this.#nowMs, for: returnMs + 1 })
  }

  /** The node crashes and restarts after the next exchange, and this many further ones. */
  crash(node: NodeId, turns: number): void {
    if (!this.#workload.hasCrashes || !mayCrash(this.#script, node)) return
    this.#add(crashAt(node, this.#nowMs + (turns + 1) * turnMs - 3, 1))
  }

  pause(): void {
    this.#nowMs += pauseMs
  }

  /** Opens all links for good. */
  finish(): Script {
    for (const from of this.nodes)
      for (const to of this.peersOf(from)) this.#open(from, to, this.#nowMs)
    return this.#script
  }

  peersOf(node: NodeId): readonly NodeId[] {
    return this.nodes.filter((id) => id !== node)
  }

  #open(from: NodeId, to: NodeId, atMs: number): void {
    const at = this.#heldMs.get(`${from}>${to}`) ?? 0
    this.#add({ do: 'hold', from, to, at, for: atMs - at })
    this.#heldMs.set(`${from}>${to}`, atMs + instantMs)
  }

  #add(fault: TimedFault): void {
    this.#script = withFaults(this.#script, fault)
  }
}
