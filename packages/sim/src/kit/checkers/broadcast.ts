import type { History, NodeId } from '@lockstep/process'
import type { Judge } from '../../lab/lab.ts'
import {
  type CompletedOperation,
  type InvokedOperation,
  operationsIn,
  unexpectedType,
  verdicts,
} from './operations.ts'

/** Broadcasts a unique `value` from a node. Without one it reads the list of values that the node has delivered. */
export interface BroadcastOperation {
  readonly node: NodeId
  readonly value?: string
}

type Read = CompletedOperation<BroadcastOperation, readonly string[]>

function splitHistory(history: History<BroadcastOperation>): {
  readonly sent: ReadonlyMap<string | undefined, InvokedOperation<BroadcastOperation>>
  readonly acknowledged: readonly CompletedOperation<BroadcastOperation, unknown>[]
  readonly reads: readonly Read[]
} {
  const { invoked, completed } = operationsIn(history)
  return {
    // If a value was broadcast more than once, the first request counts.
    sent: new Map(
      invoked
        .toReversed()
        .flatMap((one) => (one.op.value === undefined ? [] : [[one.op.value, one]])),
    ),
    acknowledged: completed.filter(({ op }) => op.value !== undefined),
    reads: completed.filter((one): one is Read => one.op.value === undefined),
  }
}

/** A node delivers only values that were broadcast, and each at most once. */
export const deliveryIntegrity: Judge<BroadcastOperation, unknown> = {
  name: 'integrity',
  judge(history) {
    const { sent, reads } = splitHistory(history)
    if (reads.length === 0) return undefined
    const typeMismatch = unexpectedType('integrity', reads, 'string[]')
    if (typeMismatch !== undefined) return typeMismatch
    for (const read of reads) {
      for (const [at, value] of read.value.entries()) {
        const isSent = (sent.get(value)?.invokeIndex ?? read.responseIndex) < read.responseIndex
        if (isSent && read.value.indexOf(value) === at) continue
        const say = isSent ? 'delivered-twice' : 'never-broadcast'
        return verdicts.violated('integrity', { say, node: read.op.node, value }, [read.id])
      }
    }
    return verdicts.holds({ say: 'deliveries-true', count: reads.length })
  },
}

/** After the quiet phase every node has each value that was acknowledged, or that any node has delivered. */
export const eventualDelivery: Judge<BroadcastOperation, unknown> = {
  name: 'delivery',
  needsFinalReads: true,
  judge(history) {
    const { acknowledged, reads } = splitHistory(history)
    const finals = reads.filter(({ isFinal }) => isFinal)
    const from = finals[0]?.invokeIndex
    if (from === undefined) return undefined
    const typeMismatch = unexpectedType('delivery', reads, 'string[]')
    if (typeMismatch !== undefined) return typeMismatch
    const due = new Set([
      ...acknowledged.flatMap(({ op, responseIndex }) =>
        responseIndex < from ? (op.value ?? []) : [],
      ),
      ...reads.flatMap(({ value, isFinal, responseIndex }) =>
        isFinal || responseIndex < from ? value : [],
      ),
    ])
    for (const read of finals) {
      const value = [...due].find((one) => !read.value.includes(one))
      if (value === undefined) continue
      const fact = { say: 'never-delivered', node: read.op.node, value }
      return verdicts.violated('delivery', fact, [read.id])
    }
    return verdicts.holds({ say: 'all-delivered', count: due.size })
  },
}

/**
 * Every node delivers a value after its causes, and never changes the order of what it has delivered. The causes
 * of a value are those that its node had acknowledged, or had returned to a reader, before it was broadcast.
 */
export const causalOrder: Judge<BroadcastOperation, unknown> = {
  name: 'causal order',
  judge(history) {
    const { sent, acknowledged, reads } = splitHistory(history)
    if (reads.length === 0) return undefined
    const typeMismatch = unexpectedType('causal order', reads, 'string[]')
    if (typeMismatch !== undefined) return typeMismatch
    const before = <One extends CompletedOperation<BroadcastOperation, unknown>>(
      all: readonly One[],
      { op, invokeIndex }: InvokedOperation<BroadcastOperation>,
    ): readonly One[] =>
      all.filter((one) => one.op.node === op.node && one.responseIndex < invokeIndex)
    const causes = new Map(
      Array.from(sent, ([value, post]) => [
        value,
        new Set([
          ...before(acknowledged, post).flatMap(({ op }) => op.value ?? []),
          ...before(reads, post).flatMap((read) => read.value),
        ]),
      ]),
    )
    for (const read of reads) {
      const { node } = read.op
      const earlier = new Set<string>()
      for (const value of read.value) {
        const cause = [...(causes.get(value) ?? [])].find((one) => !earlier.has(one))
        earlier.add(value)
        if (cause === undefined) continue
        const fact = { say: 'before-its-cause', node, value, cause }
        return verdicts.violated('causal order', fact, [read.id])
      }
      const reordered = before(reads, read).find(({ value }) =>
        value.some((one, at) => read.value[at] !== one),
      )
      if (reordered !== undefined) {
        const fact = { say: 'order-changed', node }
        return verdicts.violated('causal order', fact, [reordered.id, read.id])
      }
    }
    return verdicts.holds({ say: 'causally-ordered', count: reads.length })
  },
}
