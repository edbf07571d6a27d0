import {
  type Message,
  type Milliseconds,
  type NodeId,
  type Port,
  type Reply,
  type Signal,
  unlessAborted,
} from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import type { ClientResult } from '../messages.ts'
import type { KnownNodes } from './known-nodes.ts'
import type { Obstacles } from './obstacles.ts'
import type { Answer } from './outcome.ts'

/** How patiently nodes are asked, and how their answers are read. */
export interface Asking {
  readonly attemptTimeoutMs: Milliseconds
  readonly backoffMs: Milliseconds
  readonly obstacles: Obstacles
  /** The result that a reply carries; `undefined` when no client understands it. */
  resultIn(reply: Reply): ClientResult | undefined
}

const hintsMax = 2

/**
 * Asks the nodes of a cluster until one gives a final answer. It begins with the leader if that is
 * known.
 *
 * Several requests may be open at a time. If one of them finds the leader, the others use it too.
 */
export class LeaderSearch {
  readonly #port: Port
  readonly #nodes: KnownNodes
  readonly #asking: Asking
  /** The node that is asked next. A hint may name a node that joined after the client began. */
  #target: NodeId
  /**
   * The last node that was asked in turn, without a hint. So outdated hints cannot keep the other
   * nodes from their turn.
   */
  #turn: number

  constructor(port: Port, nodes: KnownNodes, asking: Asking) {
    this.#port = port
    this.#nodes = nodes
    this.#asking = asking
    this.#turn = Math.floor(port.random('first node') * nodes.all.length)
    this.#target = inTurn(nodes.all, this.#turn)
  }

  /**
   * Asks one node after another until an answer is final, the deadline comes, or there is an
   * obstacle. An overloaded leader is asked again, after growing pauses. A function can make each
   * copy of the request anew.
   */
  async ask(
    asked: Message | (() => Message),
    deadline: Milliseconds,
    signal?: Signal,
  ): Promise<Answer> {
    const { obstacles } = this.#asking
    let maybe = false
    let hints = 0
    let patience = this.#asking.attemptTimeoutMs
    let result: ClientResult | undefined
    const backoff = new Backoff(this.#port, this.#asking.backoffMs, deadline)
    for (;;) {
      const begun = this.#port.elapsed()
      const left = deadline - begun
      if (!(left > 0) || obstacles.to(signal) !== undefined) return { result, maybe }
      const target = this.#target
      const request = typeof asked === 'function' ? asked() : asked
      const called = this.#port.call(target, request, Math.min(left, patience))
      const reply = await unlessAborted(called, signal)
      // The node is not to blame, so the other requests stay with it.
      if (reply === undefined && signal?.aborted === true) return { result: undefined, maybe: true }
      result = reply === undefined ? undefined : this.#asking.resultIn(reply)
      if (result?.type === 'applied') return { result, maybe }
      if (result?.type === 'not-leader') {
        if (result.leader !== null && result.address !== undefined)
          this.#port.locate?.(result.leader, result.address)
        if (hints < hintsMax && this.#follow(result.leader, target)) {
          hints++
          continue
        }
      } else if (result?.type === 'transferring' && request.type !== 'TransferLeadership') {
        this.#follow(result.to, target)
        await backoff.after(result.type, signal)
        continue
      } else if (result?.type === 'overloaded') {
        await backoff.after(result.type, signal)
        continue
      } else if (result === undefined) {
        maybe ||= !obstacles.isRefusedBy(target)
        // If the connection broke at once, the patience was not too short.
        if (this.#port.elapsed() - begun >= patience / 2) patience *= 2
      } else if (result.type === 'deposed') maybe = true
      else return { result, maybe }
      hints = 0
      if (this.#target === target) {
        this.#target = inTurn(this.#nodes.all, ++this.#turn)
      }
      await backoff.after(result?.type, signal)
    }
  }

  /** Turns to the node that another one named as leader. Returns whether that is a new one. */
  #follow(leader: NodeId | null, asked: NodeId): boolean {
    if (this.#target !== asked) return true
    if (leader === null || leader === asked) return false
    this.#target = leader
    this.#nodes.named(leader)
    return true
  }
}
