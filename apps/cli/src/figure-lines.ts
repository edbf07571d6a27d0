/** The figures of one run, and its faults that did nothing, as text. */
import type { Fact } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import {
  type Cost,
  type Figures,
  isProfile,
  type Lab,
  type Outage,
  type Scenario,
  type SiteFigures,
  Speaker,
} from '@lockstep/sim'
import {
  type Caveats,
  faultPhases,
  englishOf,
  figureSentences,
  notesOn,
  presetOf,
  worstFailover,
} from '@lockstep/sim/internal'
import { table } from './terminal/output.ts'

/** What the percentiles of a run or a variation describe. */
export function figuresNote(timedAnswer: string | undefined): string {
  const timed = timedAnswer === undefined ? 'answered operations' : `answer '${timedAnswer}'`
  return `Percentiles are of the ${timed}. Simulated time includes the network and disks, but no CPU.`
}

/** A listed fault that was skipped or refused. */
export interface SkippedFault {
  /** Its position in the scenario's list. */
  readonly index: number
  readonly atMs: number
  readonly text: string
}

/** The answer of a run, what it rests on, and what a reader must know beside it. */
export function answerLines(lab: Lab, figures: Figures): string[] {
  const { headline = [], basis = [] } = figures
  // The report lists the skipped faults beside its verdict.
  const facts = [headline, basis, notesOn({ ...figures, skippedFaults: [] })].flat()
  return facts.map((fact) => say(lab, fact).replace(/\.?$/, '.'))
}

export function figureLines(figures: Figures): string[] {
  const { fromMs, toMs, answersPerSecond, longestOutage, leaderChanges, messages, syncs } = figures
  const { pool } = figures
  const operations = Object.entries(figures.operations).map(([name, one]) => [
    name,
    ...[one.count, one.answered, one.failed, one.unanswered, one.p50Ms, one.p99Ms].map(figureText),
    outageText(figures.outages?.[name] ?? null),
  ])
  const head = [
    'operation',
    'count',
    'answered',
    'failed',
    'unanswered',
    'p50 ms',
    'p99 ms',
    'outage ms',
  ]
  const unit = messages.perOperation === null ? 'in all' : 'per answered operation'
  const types = Object.entries(messages.types).map(([type, cost]) => [`  ${type}`, costText(cost)])
  return [
    `${figureText(answersPerSecond)} answers per second, from ${figureText(fromMs)} to ${figureText(toMs)} ms`,
    ...(operations.length === 0 ? [] : table([head, ...operations])),
    ...(figures.lateAnswers === 0
      ? []
      : [`answers after the load, not counted in the throughput: ${figures.lateAnswers}`]),
    ...kindLines(figures),
    ...splitLines(figures),
    ...(pool === undefined
      ? []
      : [
          `wait for a free client, within the latencies: p50 ${figureText(pool.p50Ms)} ms, p99 ${figureText(pool.p99Ms)} ms`,
        ]),
    ...(longestOutage === null ? [] : [`longest outage: ${spanText(longestOutage)}`]),
    ...failoverLines(figures),
    ...(leaderChanges === null ? [] : [`leader changes: ${leaderChanges}`]),
    `disk syncs ${unit}: ${costText(syncs)}`,
    `messages ${unit}: ${costText(messages)}`,
    ...table(types),
  ]
}

/** A figure with at most two decimals, or with two digits if it is below 1. */
export function figureText(value: number | null): string {
  if (value === null) return '-'
  return String(Number(value < 1 ? value.toPrecision(2) : value.toFixed(2)))
}

/** The faults of a written list that did nothing. Drawn faults often miss, and nobody has asked for them. */
export function skippedFaults(
  lab: Lab,
  scenario: Scenario,
  figures: Figures,
): readonly SkippedFault[] {
  if (isProfile(scenario.faults)) return []
  return (figures.skippedFaults ?? []).map(({ fact, ...place }) => ({
    ...place,
    text: say(lab, fact),
  }))
}

/** What a median or a verdict over several runs would hide. */
export function caveatTexts({
  withSkippedFaults,
  withUnmodelled = 0,
  withoutSuccess,
}: Caveats): string[] {
  return [
    ...(withUnmodelled === 0
      ? []
      : [`a model, not measured, in ${counted(withUnmodelled, 'run')}`]),
    ...(withSkippedFaults === 0
      ? []
      : [`a fault was skipped in ${counted(withSkippedFaults, 'run')}`]),
    ...(withoutSuccess === 0
      ? []
      : [`no operation succeeded in ${counted(withoutSuccess, 'run')}`]),
  ]
}

/** Which system a scenario behaves like, and what is not modelled. */
export function presetLines(lab: Lab, scenario: Scenario): string[] {
  const { label, unmodelled = {} } = presetOf(lab, scenario) ?? {}
  if (label === undefined) return []
  return [label, ...Object.values(unmodelled).map((text) => `not modelled: ${text}`)]
}

function costText({ count, perOperation }: Cost): string {
  return figureText(perOperation ?? count)
}

function say({ words }: Lab, fact: Fact): string {
  return new Speaker({ sentences: { ...words.en.sentences, ...figureSentences.en } }).say(fact)
}

function kindLines({ answers = [] }: Figures): string[] {
  const rows = answers.map((kind) => [
    kind.outcome,
    ...[kind.count, kind.p50Ms].map(figureText),
    englishOf(kind),
  ])
  return rows.length === 0 ? [] : table([['outcome', 'count', 'p50 ms', 'kind or reason'], ...rows])
}

/** The medians by site and by phase, if the run has several of either. */
function splitLines(figures: Figures): string[] {
  const { phases = {}, outages = {} } = figures
  const shown = faultPhases.filter((phase) => phase in phases)
  const sites = Object.entries(figures.sites ?? {})
  if (sites.length < 2 && shown.length === 0) return []
  const groups: readonly (readonly [string, SiteFigures])[] =
    sites.length < 2 ? [['all', { ...figures, phases, outages }]] : sites
  const rows = groups.flatMap(([site, own]) =>
    Object.entries(own.operations).map(([name, { p50Ms }]) => [
      site,
      name,
      ...[p50Ms, ...shown.map((phase) => own.phases[phase]?.operations[name]?.p50Ms ?? null)].map(
        figureText,
      ),
      outageText(own.outages[name] ?? null),
    ]),
  )
  const rates = shown.map(
    (phase) => `${figureText(phases[phase]?.answersPerSecond ?? null)} ${phase}`,
  )
  return [
    ...table([['clients', 'operation', 'p50 ms', ...shown, 'outage ms'], ...rows]),
    ...(shown.length === 0 ? [] : [`answers per second: ${rates.join(', ')} the faults`]),
  ]
}

function failoverLines({ failovers }: Figures): string[] {
  const failover = worstFailover(failovers)
  if (failover === undefined) return []
  const { leaderless, detectionMs, electionMs, retryMs } = failover
  const unended = (isOpen: boolean): string => (isOpen && !leaderless.hasEnded ? 'at least ' : '')
  const parts = [
    `detection ${unended(electionMs === null)}${figureText(detectionMs)} ms`,
    ...(electionMs === null ? [] : [`election ${unended(true)}${figureText(electionMs)} ms`]),
    ...(retryMs === null ? [] : [`then the clients' retry ${figureText(retryMs)} ms`]),
  ]
  return [`without a leader: ${spanText(leaderless)}`, `  ${parts.join(', ')}`]
}

function outageText(outage: Outage | null): string {
  return `${outage?.hasEnded === false ? 'at least ' : ''}${figureText(outage?.ms ?? null)}`
}

function spanText({ fromMs, ms, hasEnded }: Outage): string {
  const span = `${figureText(ms)} ms, from ${figureText(fromMs)} ms`
  return hasEnded ? span : `at least ${span}; it never ended`
}
