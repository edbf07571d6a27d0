import type { NodeId } from '@lockstep/process'
import type { Judge } from '../../lab/lab.ts'
import { type InvokedOperation, operationsIn, unexpectedType, verdicts } from './operations.ts'

/** Adds a positive `amount` at a node. Without one it reads the counter there. */
export interface CounterOperation {
  readonly node: NodeId
  readonly amount?: number
}

const sumOf = (adds: readonly InvokedOperation<CounterOperation>[]): number =>
  adds.reduce((sum, { op }) => sum + (op.amount ?? 0), 0)

/** Larger or fractional amounts are checked only against their bounds. */
const sumMax = 100_000

/** Whether a count is the sum of all `certain` additions and of some of the other `requested` ones. */
function isSum(
  count: number,
  certain: readonly InvokedOperation<CounterOperation>[],
  requested: readonly InvokedOperation<CounterOperation>[],
): boolean {
  const amounts = requested.map(({ op }) => op.amount ?? 0)
  if (sumOf(requested) > sumMax || !amounts.every((one) => Number.isInteger(one) && one >= 0))
    return true
  const ids = new Set(certain.map(({ id }) => id))
  // A bit set: bit n is 1 if n is a possible sum.
  let sums = 1n << BigInt(sumOf(certain))
  for (const { id, op } of requested) if (!ids.has(id)) sums |= sums << BigInt(op.amount ?? 0)
  return Number.isInteger(count) && count >= 0 && ((sums >> BigInt(count)) & 1n) === 1n
}

/** A read returns the sum of all additions that its own node has acknowledged, and of some of the others. */
export const counterBounds: Judge<CounterOperation, unknown> = {
  name: 'bounds',
  judge(history) {
    const { invoked, completed } = operationsIn(history)
    const reads = completed.filter(({ op }) => op.amount === undefined)
    if (reads.length === 0) return undefined
    const mismatch = unexpectedType('bounds', reads, 'number')
    if (mismatch !== undefined) return mismatch
    for (const read of reads) {
      const { node } = read.op
      const own = completed.filter(
        ({ op, responseIndex }) => op.node === node && responseIndex < read.invokeIndex,
      )
      const requested = invoked.filter(({ invokeIndex }) => invokeIndex < read.responseIndex)
      const [least, most, value] = [sumOf(own), sumOf(requested), Number(read.value)]
      if (!(value >= least && value <= most)) {
        const fact = { say: 'out-of-bounds', node, value, least, most }
        return verdicts.violated('bounds', fact, [read.id])
      }
      if (isSum(value, own, requested)) continue
      return verdicts.violated('bounds', { say: 'count-impossible', node, value }, [read.id])
    }
    return verdicts.holds({ say: 'within-bounds', count: reads.length })
  },
}

/** After the quiet phase all nodes return the same count, which includes every acknowledged addition. */
export const counterConvergence: Judge<CounterOperation, unknown> = {
  name: 'convergence',
  needsFinalReads: true,
  judge(history) {
    const { invoked, completed } = operationsIn(history)
    const reads = completed.filter(({ op, isFinal }) => isFinal && op.amount === undefined)
    const [first] = reads
    if (first === undefined) return undefined
    const typeMismatch = unexpectedType('convergence', reads, 'number')
    if (typeMismatch !== undefined) return typeMismatch
    const acknowledged = completed.filter(({ responseIndex }) => responseIndex < first.invokeIndex)
    const least = sumOf(acknowledged)
    const [node, value] = [first.op.node, Number(first.value)]
    if (value < least) {
      const fact = { say: 'count-short', node, value, least }
      return verdicts.violated('convergence', fact, [first.id])
    }
    if (!isSum(value, acknowledged, invoked)) {
      return verdicts.violated('convergence', { say: 'count-impossible', node, value }, [first.id])
    }
    const mismatch = reads.find((read) => read.value !== value)
    if (mismatch === undefined) return verdicts.holds({ say: 'converged', value })
    const fact = {
      say: 'diverged',
      node,
      value,
      peer: mismatch.op.node,
      other: Number(mismatch.value),
    }
    return verdicts.violated('convergence', fact, [first.id, mismatch.id])
  },
}

/**
 * Each operation adds 1 to a single counter and returns the new count. With `uniqueAnswers`, this is the
 * linearizability of such a counter, so it finds a request that was executed twice.
 */
export const countedOnce: Judge<{ readonly node: NodeId }, number> = {
  name: 'bounds',
  judge(history) {
    const { invoked, completed } = operationsIn(history)
    if (completed.length === 0) return undefined
    const mismatch = unexpectedType('bounds', completed, 'number')
    if (mismatch !== undefined) return mismatch
    for (const one of completed) {
      const { op, value } = one
      const earlier = completed.filter(({ responseIndex }) => responseIndex < one.invokeIndex)
      const least = 1 + Math.max(0, ...earlier.map((other) => other.value))
      const most = invoked.filter(({ invokeIndex }) => invokeIndex < one.responseIndex).length
      if (Number.isInteger(value) && value >= least && value <= most) continue
      const fact = { say: 'out-of-bounds', node: op.node, value, least, most }
      return verdicts.violated('bounds', fact, [one.id])
    }
    return verdicts.holds({ say: 'within-bounds', count: completed.length })
  },
}
