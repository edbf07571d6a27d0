import type { PhaseFigures, SiteFigures } from './breakdown.ts'
import { worstFailover } from './failover.ts'
import type { Figures } from './figures.ts'
import type { Outage } from './outage.ts'

type Metric = readonly [path: string, value: number | null]

/** A cell of a table. `null` is a figure that the run does not have. */
export type Cell = string | number | null

/**
 * The single numbers among a run's figures, by their paths, such as `operations.put.p50Ms`. A time that may have no end,
 * `X.ms`, comes with `X.hasEnded`. If that is 0, the time is a lower bound.
 */
export function metricsOf(figures: Figures): Readonly<Record<string, number | null>> {
  const { answersPerSecond, total, operations, longestOutage, leaderChanges } = figures
  const { messages, syncs, pool } = figures
  const below = (path: string, values: object): [string, number | null][] =>
    Object.entries(values).map(([name, value]) => [`${path}.${name}`, value as number | null])
  return Object.fromEntries([
    ['answersPerSecond', answersPerSecond],
    ...below('total', total),
    ['lateAnswers', figures.lateAnswers],
    ...Object.entries(operations).flatMap(([name, one]) => below(`operations.${name}`, one)),
    ['longestOutage.ms', longestOutage?.ms ?? null],
    ...(leaderChanges === null ? [] : [['leaderChanges', leaderChanges] as const]),
    ['messages.perOperation', messages.perOperation],
    ['syncs.perOperation', syncs.perOperation],
    ...Object.entries(messages.types).map(
      ([type, { perOperation }]) => [`messages.types.${type}.perOperation`, perOperation] as const,
    ),
    ['longestOutage.hasEnded', endOf(longestOutage)],
    ['skippedFaults', figures.skippedFaults?.length ?? 0],
    ['unmodelled', figures.unmodelled?.length ?? 0],
    ...(leaderChanges === null ? [] : failoverMetrics(figures)),
    ...splitMetrics(figures),
    ...Object.entries(figures.sites ?? {}).flatMap(([site, own]) =>
      within(`sites.${site}`, [
        ...latencyMetrics(own),
        ...outageMetrics('longestOutage', own.longestOutage),
        ...splitMetrics(own),
      ]),
    ),
    ...(figures.answers ?? []).flatMap(({ outcome, words, count, p50Ms }) =>
      below(`answers.${outcome}.${words}`, { count, p50Ms }),
    ),
    ...(figures.safeguards ?? []).map(({ mark, count }) => [`safeguards.${mark}`, count] as const),
    ...(pool ? below('pool', { p50Ms: pool.p50Ms, p99Ms: pool.p99Ms, unsent: pool.unsent }) : []),
  ])
}

/** Whether a metric is a time that had not ended when its run did. */
export function isLowerBound(
  metrics: Readonly<Record<string, number | null>>,
  path: string,
): boolean {
  return path.endsWith('.ms') && metrics[path.replace(/ms$/, 'hasEnded')] === 0
}

function within(prefix: string, metrics: readonly Metric[]): readonly Metric[] {
  return metrics.map(([path, value]) => [`${prefix}.${path}`, value])
}

function endOf(outage: Outage | null | undefined): number | null {
  return outage ? Number(outage.hasEnded) : null
}

function outageMetrics(path: string, outage: Outage | null | undefined): readonly Metric[] {
  return within(path, [
    ['ms', outage?.ms ?? null],
    ['hasEnded', endOf(outage)],
  ])
}

function latencyMetrics({ answersPerSecond, total, operations }: PhaseFigures): readonly Metric[] {
  return [
    ['answersPerSecond', answersPerSecond],
    ['total.p50Ms', total.p50Ms],
    ['total.p99Ms', total.p99Ms],
    ...Object.entries(operations).map(
      ([name, one]) => [`operations.${name}.p50Ms`, one.p50Ms] as const,
    ),
  ]
}

function splitMetrics({
  outages = {},
  phases = {},
}: Partial<Pick<SiteFigures, 'outages' | 'phases'>>): readonly Metric[] {
  return [
    ...Object.entries(outages).flatMap(([name, one]) => outageMetrics(`outages.${name}`, one)),
    ...Object.entries(phases).flatMap(([phase, one]) =>
      within(`phases.${phase}`, latencyMetrics(one)),
    ),
  ]
}

/** The parts of a failover that never ended would be lower bounds too, so they are left out. */
function failoverMetrics({ failovers }: Figures): readonly Metric[] {
  const worst = worstFailover(failovers)
  const ended = worst?.leaderless.hasEnded === true ? worst : undefined
  return [
    ...outageMetrics('leaderless', worst?.leaderless),
    ...(['detectionMs', 'electionMs', 'retryMs'] as const).map(
      (part) => [`failover.${part}`, ended?.[part] ?? null] as const,
    ),
  ]
}

/** Records as CSV (RFC 4180), with a column for every key that one of them has. */
export function csvOf(records: readonly Readonly<Record<string, Cell>>[]): string {
  const columns = [...new Set(records.flatMap((record) => Object.keys(record)))]
  const lines = [columns, ...records.map((record) => columns.map((name) => record[name] ?? null))]
  return lines.map((cells) => `${cells.map(quoted).join(',')}\r\n`).join('')
}

function quoted(cell: Cell): string {
  if (typeof cell !== 'string') return String(cell ?? '')
  // Prevents CSV injection: a spreadsheet evaluates a cell that starts like a formula.
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
