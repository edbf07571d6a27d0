import {
  type Message,
  type Milliseconds,
  type Port,
  type Signal,
  unlessAborted,
} from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import type { KnownNodes } from './known-nodes.ts'
import type { Asking } from './leader-search.ts'
import type { Answer } from './outcome.ts'

/**
 * Asks questions that every node may answer. It begins with a random node, and then asks the others
 * in their order.
 */
export class AnyNode {
  readonly #port: Port
  readonly #nodes: KnownNodes
  readonly #asking: Asking

  constructor(port: Port, nodes: KnownNodes, asking: Asking) {
    this.#port = port
    this.#nodes = nodes
    this.#asking = asking
  }

  /**
   * Asks one node after another until one answers, the deadline comes, or there is an obstacle.
   * The question changes nothing.
   */
  async ask(request: Message, deadline: Milliseconds, signal?: Signal): Promise<Answer> {
    const { attemptTimeoutMs, backoffMs, obstacles } = this.#asking
    let target = Math.floor(this.#port.random('any node') * this.#nodes.members.length)
    const backoff = new Backoff(this.#port, backoffMs, deadline)
    for (let maybe = false; ; maybe = true) {
      const left = deadline - this.#port.elapsed()
      if (!(left > 0) || obstacles.to(signal) !== undefined) return { result: undefined, maybe }
      const node = inTurn(this.#nodes.members, target)
      const called = this.#port.call(node, request, Math.min(left, attemptTimeoutMs))
      const reply = await unlessAborted(called, signal)
      const result = reply === undefined ? undefined : this.#asking.resultIn(reply)
      if (result?.type === 'applied' || result?.type === 'malformed')
        return { result, maybe: false }
      // A removed node answers too, but only ever with a refusal.
      this.#nodes.silent()
      target++
      await backoff.after(result?.type, signal)
    }
  }
}
