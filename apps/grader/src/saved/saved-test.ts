import type { TestResult } from '@lockstep/maelstrom'
import type { NodeId, TraceEvent, Verdict } from '@lockstep/process'
import { clippedToFit } from '@lockstep/process/internal'
import type { Lab } from '@lockstep/sim'
import {
  chunksOf,
  describeStep,
  historyCards,
  type OperationCard,
  SummaryTracker,
  vocabularyOf,
} from '@lockstep/sim/internal'
import * as v from 'valibot'
import type { Recording } from '../grading/recording.ts'
import { factSchema } from '../grading/report-schema.ts'
import { excerptOf } from './excerpt.ts'
import type { SavedRun } from './saved-run.ts'

/** The maximum number of messages, operations and log lines. Each takes about 600 bytes of the file. */
const keptMax = 20_000
const evidenceMax = 10
/** With more clients, lanes show only those of the evidence. */
const clientsShownMax = 6
const participantsShownMax = 64

/** Converts a `testProgram` run for the page. It cannot be replayed, so the recording is built from its trace. */
export function savedTest({ lab, run }: NonNullable<TestResult['simulation']>): SavedRun {
  const verdict = shortened(run.verdict)
  const evidence = (verdict.is === 'violated' ? verdict.operations : undefined) ?? []
  const { events, isWhole } = excerptOf(run.trace, evidence, keptMax)
  const active = new Set(events.flatMap(({ kind, node }) => (kind === 'send' ? [node] : [])))
  const servers = lab
    .processes(run.scenario)
    .filter(({ is, id }) => is === 'node' || (is === 'service' && active.has(id)))
  const [nodes, clients] = [servers.map(({ id }) => id), run.clients.filter((id) => active.has(id))]
  const invoked = new Set(events.flatMap(({ kind, value }) => (kind === 'invoke' ? [value] : [])))
  const operations = historyCards(
    run.history.filter(({ id }) => invoked.has(id)),
    lab.views,
  )
  const shown = operations.filter(({ id }) => evidence.includes(id))
  const summaries = new SummaryTracker(lab.views)
  for (const { id, is } of servers) summaries.observe(id, { role: is }, 0)
  const recording: Recording = {
    lab: lab.name,
    seed: run.scenario.seed,
    epoch: lab.views.legend.epoch,
    nodes,
    clients,
    speech: vocabularyOf(lab, run.scenario, [...nodes, ...clients]),
    rows: chunksOf(lab.views, events),
    changes: summaries.take(0),
    operations,
    verdicts: [verdict],
    steps: events.at(-1)?.step ?? 0,
    told: describeSteps(lab, events),
    cast: castOf(nodes, clients, shown),
    windowMs: windowOf(operations, shown),
  }
  return { title: lab.title, verdict, recording, output: [], isExcerpt: !isWhole }
}

/** Trims evidence to its first and last operations. Drops the step, which is the checker's, and an oversized fact. */
function shortened({ fact, ...verdict }: Verdict): Verdict {
  const text = clippedToFit(verdict.text, 2_000)
  const fits = fact !== undefined && text === verdict.text && v.is(factSchema, fact)
  const message = { text, ...(fits && { fact }) }
  if (verdict.is !== 'violated') return { ...verdict, ...message }
  const { is, by, operations: all = [] } = verdict
  const operations = [
    ...new Set([...all.slice(0, evidenceMax / 2), ...all.slice(-evidenceMax / 2)]),
  ]
  return { is, by, ...message, operations }
}

function describeSteps(lab: Lab, events: readonly TraceEvent[]): Recording['told'] {
  const firsts = events.filter(({ row, step }) => step !== events[row - 1]?.step)
  return firsts.map(({ row }, at) => [
    row,
    describeStep(lab, events.slice(row, firsts[at + 1]?.row)),
  ])
}

function castOf(
  nodes: readonly NodeId[],
  clients: readonly NodeId[],
  evidence: readonly OperationCard[],
): readonly NodeId[] {
  const isShown = (id: NodeId): boolean =>
    clients.length <= clientsShownMax || evidence.some(({ client }) => client === id)
  return [...clients.filter(isShown), ...nodes].slice(0, participantsShownMax)
}

/** A window of about eight operations that ends just after the evidence, or else after the last operation. */
function windowOf(
  operations: readonly OperationCard[],
  evidence: readonly OperationCard[],
): readonly [fromMs: number, toMs: number] {
  const gaps = operations
    .slice(1)
    .map(({ invokedAt }, at) => invokedAt - (operations[at]?.invokedAt ?? 0))
  const medianGap = gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? 0
  const lengthMs = Math.min(2_000, Math.max(10, (8 * medianGap) / 1_000))
  const last = evidence.length > 0 ? evidence : operations.slice(-1)
  const ends = last.map(({ invokedAt, endedAt = invokedAt }) => endedAt / 1_000)
  const fromMs = Math.max(0, Math.max(0, ...ends) - 0.8 * lengthMs)
  return [fromMs, fromMs + lengthMs]
}
