import type { Latencies, TestResult } from '@lockstep/maelstrom'
import { counted } from '@lockstep/process/internal'
import { verdictText } from '../terminal/expectation.ts'
import { shellWord } from '../terminal/shell-word.ts'

/** A test's seed and output files. */
export interface RunArtifacts {
  readonly seed: number
  /** The directory of the nodes' logs, if they wrote any. */
  readonly logs: string | undefined
  /** The file of a run that did not pass. */
  readonly run: string | undefined
}

/** Scripts written for Maelstrom may look for these last lines. */
const conclusions = {
  holds: 'Everything looks good!',
  violated: 'Analysis invalid!',
  unknown: 'The result is unknown.',
} as const

/** The human-readable report. */
export function reportLines(
  { verdict, figures, lagMs, notes }: TestResult,
  { seed, logs, run }: RunArtifacts,
): readonly string[] {
  const { operations, serverMessages, messagesPerOperation, latencies, stableLatencies } = figures
  const { all, ok, fail, info } = operations
  const rows: readonly (readonly [string, string | undefined])[] = [
    ['Verdict', verdict.is === 'violated' ? verdictText(verdict) : verdict.is],
    ['', verdict.text],
    ['Operations', `${all}: ${ok} ok, ${fail} failed, ${info} unknown`],
    [
      'Messages',
      `${messagesPerOperation.toFixed(2)} per operation (${counted(serverMessages, 'message')} between servers)`,
    ],
    ['Latency', latencies && quantiles(latencies)],
    ['Stable latency', stableLatencies && quantiles(stableLatencies)],
    ['Run', `seed ${seed}; the runner lagged by at most ${Math.ceil(lagMs)} ms`],
    ...notes.map((text) => ['Note', text] as const),
    ['Logs', logs],
    ['Watch', run && `lockstep play ${shellWord(run)}`],
  ]
  const lines = rows.flatMap(([name, text]) => (text === undefined ? [] : [name.padEnd(16) + text]))
  return [...lines, '', conclusions[verdict.is]]
}

function quantiles({ medianMs, p95Ms, p99Ms, maxMs }: Latencies): string {
  const shown = (ms: number): string => `${ms.toFixed(ms < 10 ? 1 : 0)} ms`
  return `median ${shown(medianMs)}, 95% ${shown(p95Ms)}, 99% ${shown(p99Ms)}, maximum ${shown(maxMs)}`
}
