/** The figures of one run, and its faults that did nothing, as text. */
import {
  type Cost,
  type Figures,
  isProfile,
  type Lab,
  type Outage,
  type Run,
  type Scenario,
  Speaker,
} from '@lockstep/sim'
import { skippedReport } from '@lockstep/sim/internal'
import { table } from './terminal/output.ts'

export const figuresNote =
  'Percentiles are of the answered operations. Simulated time has network and disks in it, but no CPU.'

/** A listed fault that was skipped or refused. */
export interface SkippedFault {
  /** Its position in the scenario's list. */
  readonly index: number
  readonly atMs: number
  readonly text: string
}

export function figureLines(figures: Figures): string[] {
  const { fromMs, toMs, answersPerSecond, longestOutage, leaderChanges, messages, syncs } = figures
  const operations = Object.entries(figures.operations).map(([name, one]) => [
    name,
    ...[one.count, one.answered, one.failed, one.unanswered, one.p50Ms, one.p99Ms].map(figureText),
  ])
  const head = ['operation', 'count', 'answered', 'failed', 'unanswered', 'p50 ms', 'p99 ms']
  const unit = messages.perOperation === null ? 'in all' : 'per answered operation'
  const types = Object.entries(messages.types).map(([type, cost]) => [`  ${type}`, costText(cost)])
  return [
    `${figureText(answersPerSecond)} answers per second, from ${figureText(fromMs)} to ${figureText(toMs)} ms`,
    ...(operations.length === 0 ? [] : table([head, ...operations])),
    ...(figures.lateAnswers === 0
      ? []
      : [`answers after the load, which are in no rate: ${figures.lateAnswers}`]),
    ...(longestOutage === null ? [] : [`longest outage: ${outageText(longestOutage)}`]),
    ...(leaderChanges === null ? [] : [`leader changes: ${leaderChanges}`]),
    `disk syncs ${unit}: ${costText(syncs)}`,
    `messages ${unit}: ${costText(messages)}`,
    ...table(types),
    figuresNote,
  ]
}

/** A figure with at most two decimals, or with two digits if it is below 1. */
export function figureText(value: number | null): string {
  if (value === null) return '-'
  return String(Number(value < 1 ? value.toPrecision(2) : value.toFixed(2)))
}

/** The faults of a written list that did nothing. Drawn faults often miss, and nobody has asked for them. */
export function skippedFaults(lab: Lab, scenario: Scenario, result: Run): readonly SkippedFault[] {
  if (isProfile(scenario.faults)) return []
  const speaker = new Speaker({ sentences: lab.words.en.sentences ?? {} })
  return (result.faults ?? []).flatMap((injected) => {
    const fact = skippedReport(injected)
    const { index, at } = injected
    return fact === undefined ? [] : [{ index, atMs: at / 1000, text: speaker.say(fact) }]
  })
}

function costText({ count, perOperation }: Cost): string {
  return figureText(perOperation ?? count)
}

function outageText({ fromMs, ms, hasEnded }: Outage): string {
  const span = `${figureText(ms)} ms, from ${figureText(fromMs)} ms`
  return hasEnded ? span : `at least ${span}; it never ended`
}
