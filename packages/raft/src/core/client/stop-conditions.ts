import type { NodeId, Port, Signal } from '@lockstep/process'
import { refusalsBy } from '@lockstep/process/replication'
import type { KnownNodes } from './known-nodes.ts'
import { type Failure, type FailureCode, stoppedBy, type StopReason } from './outcome.ts'

/** The failure codes that the client retries until the deadline. */
export const transientCodes: readonly string[] = ['not-leader', 'dropped', 'overloaded', 'timeout']

/** Detects when retrying is pointless, and gives the reason. */
export class StopConditions {
  readonly #port: Port
  readonly #nodes: KnownNodes
  readonly #signal: Pick<Signal, 'aborted'> | undefined

  /** `signal` is that of the whole client. */
  constructor(port: Port, nodes: KnownNodes, signal: Pick<Signal, 'aborted'> | undefined) {
    this.#port = port
    this.#nodes = nodes
    this.#signal = signal
  }

  /** The reason to stop a call with this signal now; `undefined` if it may continue. */
  to(signal: Signal | undefined): StopReason | undefined {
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

  /** Adds the cause to a failure, if the client knows more than that no response came. */
  explained<Code extends string>(
    failure: Failure<Code>,
    signal: Signal | undefined,
  ): Failure<Code | FailureCode> {
    if (!transientCodes.includes(failure.code)) return failure
    const reason = this.to(signal)
    if (reason !== undefined) return stoppedBy(reason, failure.type === 'unknown')
    return {
      ...failure,
      text: [failure.text, ...refusalsBy(this.#nodes.all, this.#port)].join('; '),
    }
  }
}
