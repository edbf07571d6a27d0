import type { NodeId, Port, Signal } from '@lockstep/process'
import { refusalsBy } from '@lockstep/process/replication'
import type { KnownNodes } from './known-nodes.ts'
import { type Failure, type FailureCode, hindered, type Obstacle } from './outcome.ts'

/** The codes of calls that the client repeats until their time is over. */
export const passingCodes: readonly string[] = ['not-leader', 'dropped', 'overloaded', 'timeout']

/** Knows when more attempts are in vain, and says why. */
export class Obstacles {
  readonly #port: Port
  readonly #nodes: KnownNodes
  readonly #signal: Pick<Signal, 'aborted'> | undefined

  /** `signal` is that of the whole client. */
  constructor(port: Port, nodes: KnownNodes, signal: Pick<Signal, 'aborted'> | undefined) {
    this.#port = port
    this.#nodes = nodes
    this.#signal = signal
  }

  /** What ends a call with this signal now; `undefined` if the call may go on. */
  to(signal: Signal | undefined): Obstacle | undefined {
    if (signal?.aborted === true || this.#signal?.aborted === true)
      return { code: 'aborted', text: 'the call was aborted' }
    if (this.#port.isClosed === true) return { code: 'closed', text: 'the client is closed' }
    for (const node of this.#nodes.all) if (!this.isRefusedBy(node)) return undefined
    return { code: 'refused', text: refusalsBy(this.#nodes.all, this.#port).join('; ') }
  }

  /** Whether a node refuses the connection, so that no request reaches it. */
  isRefusedBy(node: NodeId): boolean {
    return this.#port.refusalBy?.(node) !== undefined
  }

  /** The failure of a call with its cause, if the client knows more than that no answer came. */
  explained<Code extends string>(
    failure: Failure<Code>,
    signal: Signal | undefined,
  ): Failure<Code | FailureCode> {
    if (!passingCodes.includes(failure.code)) return failure
    const obstacle = this.to(signal)
    if (obstacle !== undefined) return hindered(obstacle, failure.type === 'unknown')
    return {
      ...failure,
      text: [failure.text, ...refusalsBy(this.#nodes.all, this.#port)].join('; '),
    }
  }
}
