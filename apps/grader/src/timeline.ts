/** The part of a failing run that explains its verdict: the verdict's operations, and the faults up to them. */
import type { Fact, TraceKind } from '@lockstep/process'
import type { OperationCard } from '@lockstep/sim/internal'
import type { Recording } from './grading/recording.ts'
import type { Report } from './grading/report.ts'

/** An event of a run. `sayNote` formats its fact. */
export interface TimelineEvent {
  /** In microseconds since the run began. */
  readonly at: number
  readonly fact: Fact
}

/** A run with at most this many operations before its verdict shows them all. */
const operationsMax = 6
const faultsMax = 12
const linksMax = 6
const searchStepsMax = 40
/** Their rows have the value 0 when the fault ends. */
const valued: readonly TraceKind[] = ['slow', 'lose', 'stall']
const ofLinks: readonly TraceKind[] = ['cut', 'mend', 'slow', 'lose', 'hold', 'release']
const ofNodes: readonly TraceKind[] = [
  'crash',
  'start',
  'stop',
  'pause',
  'resume',
  'stall',
  'clock',
]

/** The operations that a report's verdict rests on, the faults before their end, and the blamed call of a rule. */
export function timelineOf(
  report: Pick<Report, 'recording' | 'verdict' | 'note' | 'isFoundBySearch'>,
): readonly TimelineEvent[] {
  const { recording, verdict, note } = report
  if (recording === undefined || (verdict === undefined && note?.step === undefined)) return []
  if (report.isFoundBySearch === true) return stepsUpTo(recording, note?.step ?? 0)
  const violation = verdict?.is === 'violated' ? verdict : undefined
  const named = recording.operations.filter(({ id }) => violation?.operations?.includes(id))
  const blamedAt = timeOf(recording, note?.step)
  const ends = [
    ...named.map(endOf),
    blamedAt ?? [],
    timeOf(recording, violation?.step) ?? [],
  ].flat()
  const endAt = ends.length > 0 ? Math.max(...ends) : Number.POSITIVE_INFINITY
  const earlier = recording.operations.filter(({ invokedAt }) => invokedAt < endAt)
  // A lost value is missed by a read, but it was promised to another operation.
  const value = violation?.fact?.['value']
  const about = earlier.filter(
    ({ asked }) => typeof value === 'string' && asked.split(/\W+/).includes(value),
  )
  const shown =
    earlier.length <= operationsMax
      ? earlier
      : [...about.slice(0, 2), ...named.slice(-operationsMax)]
  const call =
    note?.fact.say === 'returned' && blamedAt !== undefined
      ? [{ at: blamedAt, fact: note.fact }]
      : []
  const faults = faultsOf(recording, endAt)
  return [...lastOf(faults), ...[...new Set(shown)].flatMap(eventsOf), ...call].toSorted(
    (one, other) => one.at - other.at,
  )
}

/** A search finds a shortest run, so every step of it matters. Its requests are no operations of the history. */
function stepsUpTo({ rows, told }: Recording, last: number): readonly TimelineEvent[] {
  const [steps, times] = [rows.flatMap(({ step }) => step), rows.flatMap(({ at }) => at)]
  return told
    .filter(([row]) => (steps[row] ?? 0) <= last)
    .slice(-searchStepsMax)
    .map(([row, { text }]) => ({ at: times[row] ?? 0, fact: { say: 'event-step', text } }))
}

function endOf({ invokedAt, endedAt = invokedAt }: OperationCard): number {
  return endedAt
}

function timeOf({ rows }: Recording, wanted: number | undefined): number | undefined {
  for (const { step, at } of rows)
    if (wanted !== undefined && step.includes(wanted)) return at[step.indexOf(wanted)]
  return undefined
}

function eventsOf({
  client,
  asked,
  text,
  invokedAt,
  endedAt,
  outcome,
}: OperationCard): TimelineEvent[] {
  const request = { at: invokedAt, fact: { say: 'event-invoke', client, operation: asked } }
  if (endedAt === undefined || outcome === 'invoke') return [request]
  return [request, { at: endedAt, fact: { say: `event-${outcome}`, client, operation: text } }]
}

/** The last faults, and crashes before any other kind. */
function lastOf(faults: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const isCrash = ({ fact }: TimelineEvent): number => Number(fact.say.startsWith('event-crash'))
  const kept = new Set(
    faults.toSorted((one, other) => isCrash(one) - isCrash(other)).slice(-faultsMax),
  )
  const omitted = faults.filter((one) => !kept.has(one))
  const [first] = omitted
  const gap = first ? [{ at: first.at, fact: { say: 'event-omitted', count: omitted.length } }] : []
  return [...gap, ...faults.filter((one) => kept.has(one))]
}

/** The faults up to `endAt`. Those of one kind and one instant make one event. */
function faultsOf({ rows }: Recording, endAt: number): readonly TimelineEvent[] {
  const groups = new Map<string, { at: number; say: string; value: number; names: string[] }>()
  let phaseAt = 0
  for (const chunk of rows) {
    for (const [row, kind] of chunk.kind.entries()) {
      const [at = 0, value = 0] = [chunk.at[row], chunk.value[row]]
      if (kind === 'phase') phaseAt = at
      // The heal ends the usual drift of every clock, which was no fault.
      if (kind === 'clock' && at > 0 && at === phaseAt) continue
      const isLink = ofLinks.includes(kind)
      if (at > endAt || !(isLink || ofNodes.includes(kind)) || (kind === 'start' && at === 0))
        continue
      const [node, peer] = [chunk.node[row], chunk.peer[row]].map((index) => chunk.ids[index ?? -1])
      const say = sayOf(kind, value)
      const key = `${at} ${say} ${kind === 'start' ? 0 : value}`
      const group = groups.get(key) ?? { at, say, value, names: [] }
      group.names.push(isLink ? `${node}→${peer}` : `${node}`)
      groups.set(key, group)
    }
  }
  return Array.from(groups.values(), ({ at, say, value, names }) => {
    const who = names.slice(0, linksMax).join(', ') + (names.length > linksMax ? ', …' : '')
    return { at, fact: { say, who, count: value, ms: Math.round(value / 1_000) } }
  })
}

function sayOf(kind: TraceKind, value: number): string {
  if (kind === 'crash' && value > 0) return 'event-crash-losing'
  return valued.includes(kind) && value === 0 ? `event-${kind}-ends` : `event-${kind}`
}
