/** The figures of a run, from its history and its trace. Simulated time has network and disks in it, but no CPU. */
import type { Fact, Milliseconds } from '@lockstep/process'
import type { Run } from '../execution.ts'
import { faultReport } from '../faults/report.ts'
import type { Lab } from '../lab/lab.ts'
import { type CountedEvents, EventCounts } from './event-counts.ts'
import { longestOutage, type Outage } from './outage.ts'
import { type OperationFigures, operationFigures, type Sample, samplesOf } from './samples.ts'

/** How often something happened in the measured period. */
export interface Cost {
  readonly count: number
  /** For each operation that was answered in that period; `null` if none was. */
  readonly perOperation: number | null
}

/** The operations that ended in one interval of a run. */
export interface Interval extends OperationFigures {
  readonly fromMs: Milliseconds
  readonly answersPerSecond: number
}

/** A fault that took effect. `toMs` is `null` if it never ended. */
export interface FaultSpan {
  readonly fromMs: Milliseconds
  readonly toMs: Milliseconds | null
  readonly fact: Fact
}

/** What a run's clients saw, and what it cost. The final reads are no part of it. */
export interface Figures {
  /** The measured period: that of the load, or else from the first request to the last response. */
  readonly fromMs: Milliseconds
  readonly toMs: Milliseconds
  readonly total: OperationFigures
  /** By the name of the operation, such as `put`. */
  readonly operations: Readonly<Record<string, OperationFigures>>
  /** The answers that came after the period, when the load had ended. They are in no rate, cost or chart. */
  readonly lateAnswers: number
  readonly answersPerSecond: number
  readonly longestOutage: Outage | null
  /** How often another election was won after the run's first; `null` in a lab without leaders. */
  readonly leaderChanges: number | null
  /** Heartbeats and the clients' own messages are included. */
  readonly messages: Cost & { readonly types: Readonly<Record<string, Cost>> }
  readonly syncs: Cost
  readonly intervalMs: Milliseconds
  readonly intervals: readonly Interval[]
  readonly faults: readonly FaultSpan[]
}

const intervalsMax = 60

/** Computes the figures of a run whose trace has kept its rows. */
export function figuresOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  run: Run<Config, Op, Value>,
): Figures {
  const samples = samplesOf(lab, run, run.scenario.work.timeoutMs)
  const [from, to] = periodOf(run, samples)
  const counts = new EventCounts(lab.form?.leaderMark)
  for (const event of run.trace.events()) {
    if (event.at > to) break
    counts.add(event, event.at >= from)
  }
  const faults = (run.faults ?? [])
    .filter(({ hasEffect, refusal }) => hasEffect && refusal === undefined)
    .map(({ at, end, fault }) => ({
      fromMs: at / 1000,
      toMs: end === undefined ? null : end.at / 1000,
      fact: faultReport(fault),
    }))
  return figuresFrom({ samples, from, to, counts: counts.snapshot(), faults })
}

/** What was measured in a run, simulated or live. The period is in microseconds. */
interface Measured {
  readonly samples: readonly Sample[]
  readonly from: number
  readonly to: number
  readonly counts: CountedEvents
  readonly intervalMsMin?: Milliseconds
  readonly faults: readonly FaultSpan[]
}

export function figuresFrom(measured: Measured): Figures {
  const { samples, from, to, counts, faults } = measured
  const answered = samples.filter((one) => one.outcome === 'answered' && one.end <= to).length
  const cost = (count: number): Cost => ({
    count,
    perOperation: answered === 0 ? null : rounded(count / answered),
  })
  const { types, syncs, elections } = counts
  const messages = [...types.values()].reduce((sum, count) => sum + count, 0)
  const names = [...new Set(samples.map(({ name }) => name))].sort()
  return {
    fromMs: from / 1000,
    toMs: to / 1000,
    total: operationFigures(samples),
    operations: Object.fromEntries(
      names.map((name) => [name, operationFigures(samples.filter((one) => one.name === name))]),
    ),
    lateAnswers: samples.filter((one) => one.outcome === 'answered').length - answered,
    answersPerSecond: perSecond(answered, to - from),
    longestOutage: longestOutage(samples, to),
    leaderChanges: elections === null ? null : Math.max(0, elections - 1),
    messages: {
      ...cost(messages),
      types: Object.fromEntries(
        [...types].sort(([, a], [, b]) => b - a).map(([type, count]) => [type, cost(count)]),
      ),
    },
    syncs: cost(syncs),
    ...intervalsOf(measured),
    faults,
  }
}

function periodOf(
  { scenario: { load, healMs }, end: runEnd }: Run<unknown>,
  samples: readonly Sample[],
): readonly [from: number, to: number] {
  let from = load === undefined ? (samples[0]?.start ?? 0) : load.fromMs * 1000
  let to = load === undefined ? from : healMs * 1000
  for (const { start, end, isOfLoad } of samples) {
    if (isOfLoad) continue
    from = Math.min(from, start)
    to = Math.max(to, end)
  }
  if (samples.length === 0 && load === undefined) to = healMs * 1000
  // A run may have been cut short at its limit.
  return [Math.min(from, runEnd), Math.min(to, runEnd)]
}

function intervalsOf({
  samples,
  from,
  to,
  intervalMsMin = 1,
}: Measured): Pick<Figures, 'intervalMs' | 'intervals'> {
  const intervalMs = roundStep(Math.max(intervalMsMin, (to - from) / 1000 / intervalsMax))
  const width = intervalMs * 1000
  const groups = Array.from(
    { length: Math.max(1, Math.ceil((to - from) / width)) },
    (): Sample[] => [],
  )
  for (const sample of samples) {
    const index = Math.min(groups.length - 1, Math.floor((sample.end - from) / width))
    if (sample.end <= to) groups[index]?.push(sample)
  }
  const intervals = groups.map((group, index) => {
    const figures = operationFigures(group)
    const fromMs = (from + index * width) / 1000
    return { fromMs, answersPerSecond: perSecond(figures.answered, width), ...figures }
  })
  return { intervalMs, intervals }
}

/** The smallest of 1, 2, 5, 10, 20 and so on that is not below a number. */
function roundStep(least: number): number {
  for (let power = 1; ; power *= 10) {
    const step = [power, 2 * power, 5 * power].find((one) => one >= least)
    if (step !== undefined) return step
  }
}

function perSecond(count: number, microseconds: number): number {
  return microseconds === 0 ? 0 : rounded((count * 1e6) / microseconds)
}

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000
}
