import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Lab } from '../../lab/lab.ts'
import { paced } from '../paced.ts'
import type { Envelope } from './envelope.ts'

/** An operation for an async node. Its other fields are the body of the request. */
export interface NodeOperation {
  readonly type: string
  readonly node: NodeId
}

/** A client's retry policy. */
export interface CallingOptions<Op> {
  /**
   * The node for each attempt, from attempt 0 on, or `undefined` to give up. By default the client retries
   * the operation's node until it responds.
   */
  readonly nodeOf?: (op: Op, attempt: number, nodes: readonly NodeId[]) => NodeId | undefined
  /** The time between two attempts, 300 by default. A late reply to an earlier attempt still counts. */
  readonly attemptMs?: Milliseconds
  /** Whether a reply refuses the request. The request may have had an effect all the same. */
  readonly isRefusal?: (reply: unknown) => boolean
}

/**
 * The client of async nodes. Every attempt has the same body. An operation has the scenario's whole timeout
 * from its start or from the heal, whichever is later, so time lost to faults and queueing does not count.
 */
export function calling<Op extends NodeOperation, Value = unknown>({
  nodeOf = (op) => op.node,
  attemptMs = 300,
  isRefusal = () => false,
}: CallingOptions<Op> = {}): Lab<object, Op, Value>['client'] {
  return paced<object, Op, Value>(async (op, { port, nodes, scenario }) => {
    const { type, node: _node, ...body } = op
    const { timeoutMs } = scenario.work
    const deadline = Math.max(port.elapsed(), scenario.healMs) + timeoutMs
    const request: Envelope = { type, body }
    const replies: unknown[] = []
    let wake = (): void => {}
    for (let attempt = 0; port.elapsed() < deadline; attempt++) {
      const node = nodeOf(op, attempt, nodes)
      if (node === undefined) break
      const isLast = nodeOf(op, attempt + 1, nodes) === undefined
      void port
        .call(node, request, isLast ? timeoutMs : deadline - port.elapsed())
        .then((reply) => {
          if (reply !== undefined) replies.push((reply as unknown as Envelope).body)
          if (isLast || replies.some((value) => !isRefusal(value))) wake()
        })
      await new Promise<void>((again) => {
        wake = again
        if (!isLast) void port.sleep(attemptMs).then(again)
      })
      const at = replies.findIndex((value) => !isRefusal(value))
      if (at >= 0) return { type: 'ok', value: replies[at] as Value }
    }
    return { type: 'info', why: replies.length === 0 ? 'no answer' : 'refused' }
  })
}
