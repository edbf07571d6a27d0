import type { NodeId } from '@lockstep/process'
import type { Judge } from '../../lab/lab.ts'
import { holds, type Invoked, operationsIn, violated } from './operations.ts'

/** Adds a positive `amount` at a node. Without one it reads the counter there. */
export interface CounterOperation {
  readonly node: NodeId
  readonly amount?: number
}

const sumOf = (adds: readonly Invoked<CounterOperation>[]): number =>
  adds.reduce((sum, { op }) => sum + (op.amount ?? 0), 0)

/** A read returns at least what its own node has acknowledged, and at most all that clients have asked to add. */
export const counterBounds: Judge<CounterOperation, unknown> = {
  name: 'bounds',
  judge(history) {
    const { invoked, answered } = operationsIn(history)
    const reads = answered.filter(({ op }) => op.amount === undefined)
    for (const read of reads) {
      const { node } = read.op
      const least = sumOf(
        answered.filter(({ op, ended }) => op.node === node && ended < read.began),
      )
      const most = sumOf(invoked.filter(({ began }) => began < read.ended))
      const value = Number(read.value)
      if (value >= least && value <= most) continue
      return violated('bounds', { say: 'out-of-bounds', node, value, least, most }, read)
    }
    return holds({ say: 'within-bounds', count: reads.length })
  },
}

/** After the quiet phase all nodes return the same count, which includes every acknowledged addition. */
export const counterConvergence: Judge<CounterOperation, unknown> = {
  name: 'convergence',
  judge(history) {
    const { answered } = operationsIn(history)
    const reads = answered.filter(({ op, isFinal }) => isFinal && op.amount === undefined)
    const [first] = reads
    if (first === undefined) return undefined
    const least = sumOf(answered.filter(({ ended }) => ended < first.began))
    const [node, value] = [first.op.node, Number(first.value)]
    if (value < least) {
      return violated('convergence', { say: 'count-short', node, value, least }, first)
    }
    const odd = reads.find((read) => read.value !== value)
    if (odd === undefined) return holds({ say: 'converged', value })
    const fact = { say: 'diverged', node, value, peer: odd.op.node, other: Number(odd.value) }
    return violated('convergence', fact, first, odd)
  },
}

/**
 * Each operation adds 1 to a single counter and returns the new count. With `uniqueAnswers`, this is the
 * linearizability of such a counter, so it finds a request that was executed twice.
 */
export const countedOnce: Judge<{ readonly node: NodeId }, number> = {
  name: 'bounds',
  judge(history) {
    const { invoked, answered } = operationsIn(history)
    for (const one of answered) {
      const { op, value } = one
      const earlier = answered.filter(({ ended }) => ended < one.began)
      const least = 1 + Math.max(0, ...earlier.map((other) => other.value))
      const most = invoked.filter(({ began }) => began < one.ended).length
      if (value >= least && value <= most) continue
      return violated('bounds', { say: 'out-of-bounds', node: op.node, value, least, most }, one)
    }
    return holds({ say: 'within-bounds', count: answered.length })
  },
}
