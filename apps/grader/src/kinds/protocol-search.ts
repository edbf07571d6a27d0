import type { HistoryEvent, Message, NodeId, Process } from '@lockstep/process'
import type { Exploring, Judge, NodeOperation } from '@lockstep/sim'

/** A protocol's search space: every interleaving of these operations, within these fault bounds. */
export interface ProtocolSearch<Op> {
  /** Each has a client of its own, which sends it up to `attempts` times. */
  readonly operations: readonly (readonly [op: Op, attempts: number])[]
  /** `crashes`, `cuts` and `stalls` as in `lockstep explore`, and `timeouts` for the timers that fire. */
  readonly bounds: Readonly<Record<string, number>>
}

interface RpcMessage extends Message {
  readonly id?: number
  readonly re?: number
  readonly body?: unknown
}

/** Builds a search that records the client history and runs the checkers after every reply. */
export function searchOf<Op extends NodeOperation>(
  { operations, bounds }: ProtocolSearch<Op>,
  judges: readonly Judge<Op, never>[],
  nodeOf: (process: Process) => NodeId | undefined,
): Exploring {
  const requests = operations.map(([{ type, node, ...body }], id) => ({
    node,
    name: `${type} ${id}`,
    counts: `operation ${id}`,
    message: { type, id, body },
  }))
  const attempts = operations.map(([, count], id) => [`operation ${id}`, count] as const)
  return {
    bounds: { timeouts: 0, ...bounds, ...Object.fromEntries(attempts) },
    requests: (process) => requests.filter(({ node }) => node === nodeOf(process)),
    timer: () => ({ counts: 'timeouts' }),
    look: () => null,
    judge({ request, replies }, past) {
      const history = [...((past.get('history') ?? []) as readonly HistoryEvent<Op, never>[])]
      const has = (type: string, id: number): boolean =>
        history.some((event) => event.type === type && event.id === id)
      const { id = -1 } = (request ?? {}) as RpcMessage
      const [op] = operations[id] ?? []
      if (op !== undefined && !has('invoke', id)) {
        history.push({ type: 'invoke', at: history.length, client: `c${id}`, id, op })
      }
      for (const { re = -1, body } of replies as readonly RpcMessage[]) {
        if (has('ok', re)) continue
        const value = body as never
        history.push({ type: 'ok', at: history.length, client: `c${re}`, id: re, value })
      }
      past.set('history', history)
      const verdicts = replies.length === 0 ? [] : judges.map((one) => one.judge(history))
      const broken = verdicts.find((verdict) => verdict?.is === 'violated')
      if (broken === undefined) return undefined
      const { by: invariant, text, fact } = broken
      return { invariant, text, ...(fact && { fact }) }
    },
  }
}
