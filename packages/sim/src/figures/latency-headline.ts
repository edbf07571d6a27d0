/**
 * The answer of a run without an outage. Among fast reads and slow writes, chance decides on which of them the median
 * of all falls, so these sentences go by operation.
 */
import type { Fact, Milliseconds } from '@lockstep/process'
import type { PhaseFigures, SiteFigures } from './breakdown.ts'
import type { OperationFigures } from './samples.ts'
import { roughly, timeFact } from './sentences.ts'

/** The median of fewer answers changes by chance. */
export const comparedAnswersMin = 30
/** Two medians are said to be the same if they differ by less. */
const noticeableFactor = 1.2

export function steadyState(figures: SiteFigures): Fact {
  return {
    say: 'figures.steady',
    time: mediansOf(figures),
    rate: roughly(figures.answersPerSecond),
  }
}

/** The median that changed most with the faults; `undefined` if there are too few answers to tell. */
export function latencyChange({ phases: { before, during } }: SiteFigures): Fact | undefined {
  if (before === undefined || during === undefined) return undefined
  const names = Object.keys(before.operations)
  const [change] = names
    .flatMap((operation) => {
      const [from, to] = [before, during].map(({ operations }) => medianOf(operations[operation]))
      return from && to ? [{ operation, from, to, factor: Math.max(from / to, to / from) }] : []
    })
    .sort((a, b) => b.factor - a.factor)
  if (change === undefined) return undefined
  const { operation, from, to, factor } = change
  if (factor < noticeableFactor) return { say: 'figures.unchanged', time: mediansOf(during) }
  const times = { from: timeFact({ ms: from }), to: timeFact({ ms: to }) }
  return names.length === 1
    ? { say: 'figures.changed', ...times }
    : { say: 'figures.changed-operation', operation, ...times }
}

/** The median of all operations, or those of the fastest and the slowest if they differ. */
function mediansOf({ total, operations }: PhaseFigures): Fact {
  const medians = Object.entries(operations)
    .flatMap(([name, figures]) => {
      const ms = medianOf(figures)
      return ms === undefined ? [] : [{ name, ms }]
    })
    .sort((a, b) => a.ms - b.ms)
  const [fast, slow] = [medians[0], medians.at(-1)]
  if (fast === undefined || slow === undefined || slow.ms <= noticeableFactor * fast.ms)
    return timeFact({ ms: total.p50Ms ?? 0 })
  const times = { fastTime: timeFact(fast), slowTime: timeFact(slow) }
  return { say: 'figures.two-medians', fast: fast.name, slow: slow.name, ...times }
}

function medianOf(figures: OperationFigures | undefined): Milliseconds | undefined {
  const { answered = 0, p50Ms } = figures ?? {}
  return answered < comparedAnswersMin ? undefined : (p50Ms ?? undefined)
}
