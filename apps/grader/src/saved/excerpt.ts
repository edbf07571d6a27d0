import type { TraceEvent, TraceKind } from '@lockstep/process'
import type { Trace } from '@lockstep/sim'

/** In a real-time run, timer events come from the test runner, not the program. */
const timers: ReadonlySet<TraceKind> = new Set(['arm', 'disarm', 'fire'])
const startKinds: ReadonlySet<TraceKind> = new Set(['send', 'invoke', 'mark'])
const arrivals: ReadonlySet<TraceKind> = new Set(['deliver', 'drop'])
const outcomes: ReadonlySet<TraceKind> = new Set(['ok', 'fail', 'info'])

/** A subset of a trace's events. */
export interface Excerpt {
  /** Rows, causes and steps are renumbered. A delivery has its message as data. */
  readonly events: readonly TraceEvent[]
  readonly isWhole: boolean
}

/**
 * Keeps all faults, and at most `countMax` messages, operations and log lines, each with its delivery or
 * outcome. Those are the ones nearest to the invocations of the `evidence`, or else the last ones.
 */
export function excerptOf(trace: Trace, evidence: readonly number[], countMax: number): Excerpt {
  const startRows: number[] = []
  const anchors: number[] = []
  for (let row = 0; row < trace.length; row++) {
    const { kind, value } = trace.event(row)
    if (kind === 'invoke' && evidence.includes(value)) anchors.push(startRows.length)
    if (startKinds.has(kind)) startRows.push(row)
  }
  if (startRows.length <= countMax)
    return { events: renumbered(trace, new Set(startRows)), isWhole: true }
  if (anchors.length === 0) anchors.push(startRows.length)
  const share = Math.floor(countMax / anchors.length)
  const chosen = anchors.flatMap((anchor) => {
    const from = Math.max(0, Math.min(anchor - Math.floor(share / 2), startRows.length - share))
    return startRows.slice(from, from + share)
  })
  return { events: renumbered(trace, new Set(chosen)), isWhole: false }
}

function renumbered(trace: Trace, chosen: ReadonlySet<number>): readonly TraceEvent[] {
  const events: TraceEvent[] = []
  const rows = new Map<number, number>()
  const operations = new Set<number>()
  const isKept = ({ row, kind, cause, value }: TraceEvent): boolean => {
    if (startKinds.has(kind)) return chosen.has(row)
    if (arrivals.has(kind)) return rows.has(cause)
    return outcomes.has(kind) ? operations.has(value) : !timers.has(kind)
  }
  let [step, before] = [0, '']
  for (let row = 0; row < trace.length; row++) {
    const event = trace.event(row)
    if (!isKept(event)) continue
    const { kind, value } = event
    if (kind === 'invoke') operations.add(value)
    // Log lines get their own step, or they would displace the messages in its description.
    const stepKey = `${event.step} ${event.at} ${kind === 'mark'}`
    if (stepKey !== before) [step, before] = [step + 1, stepKey]
    const cause = rows.get(event.cause) ?? -1
    const data = kind === 'deliver' ? events[cause]?.data : event.data
    rows.set(row, events.length)
    events.push({ ...event, row: events.length, step, cause, data })
  }
  return events
}
