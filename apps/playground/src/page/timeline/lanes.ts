import type { NodeId } from '@lockstep/process'
import { texts } from '../texts.ts'
import type { Finding } from '../run/findings.ts'
import type { Run } from '../run/run.ts'
import { roleSpans, type Role } from '../run/roles.ts'
import { type LinkSpan, linkSpans, type Span, spans } from '../run/spans.ts'
import { participantName } from '../translate-run.ts'

/** The timeline's content other than messages, computed once per change of the run. */
export interface TimelineContent {
  readonly lanes: readonly { readonly id: NodeId; readonly roles: readonly Span<Role>[] }[]
  readonly phases: readonly Span<string>[]
  readonly cuts: readonly LinkSpan[]
  readonly marks: readonly number[]
  readonly violations: readonly number[]
  /** The clients that did something. */
  readonly clients: readonly NodeId[]
  /** A participant's name in the page's current language. */
  readonly nameOf: (id: NodeId) => string
}

/** Collects the timeline's content. Times are in microseconds. */
export function contentOf(run: Run, findings: readonly Finding[]): TimelineContent {
  const time = (row: number): number => run.trace.at[row] ?? 0
  return {
    lanes: run.everyNode.map((id) => ({ id, roles: roleSpans(run, id) })),
    phases: spans(run, run.states.phases.all.get('phase')),
    cuts: linkSpans(run, ['cut', 'held']),
    marks: run.marks.map(time),
    violations: [...run.violations, ...findings.map(({ row }) => row)].map(time),
    clients: clientsOf(run),
    nameOf: (id) => participantName(run, id),
  }
}

function clientsOf(run: Run): readonly NodeId[] {
  const { clients } = run.header
  return clients.filter((id) => run.active.has(id) || run.operationsBy(id).all.length > 0)
}

/** The vertical positions of the timeline's rows, in pixels. */
export interface RowLayout {
  readonly axis: number
  readonly phases: number
  readonly cuts: readonly number[]
  readonly lanes: ReadonlyMap<NodeId, number>
  readonly names: readonly (readonly [name: string, y: number])[]
  readonly laneHeight: number
  readonly marks: number
  readonly bottom: number
}

const axisHeight = 20
const phasesHeight = 14
export const cutHeight = 16
const cutLevelsMax = 4
const marksHeight = 18
const clientLanesMax = 6

/**
 * Spreads the lanes over the height that axis, phases, cuts and marks leave. If there are many
 * clients, they share a lane.
 */
export function rowsOf(
  height: number,
  nodes: readonly NodeId[],
  clients: readonly NodeId[],
  content: TimelineContent,
): RowLayout {
  const shared = clients.length > clientLanesMax
  const names = [
    ...nodes.map(content.nameOf),
    ...(shared ? [texts.line.clients] : clients.map(content.nameOf)),
  ]
  const levels = Math.min(cutLevelsMax, 1 + Math.max(-1, ...content.cuts.map(({ level }) => level)))
  const cuts = axisHeight + phasesHeight
  const top = cuts + levels * cutHeight + 2
  const room = Math.max(0, height - top - marksHeight)
  const gap = room / Math.max(1, names.length)
  const marks = height - marksHeight / 2 - 1
  const laneAt = (i: number): number => top + gap * (i + 0.5)
  return {
    axis: axisHeight / 2,
    phases: axisHeight + phasesHeight / 2,
    cuts: Array.from({ length: levels }, (_, level) => cuts + (level + 0.5) * cutHeight),
    lanes: new Map(
      [...nodes, ...clients].map((id, i) => [id, laneAt(Math.min(i, names.length - 1))]),
    ),
    names: [...names.map((name, i) => [name, laneAt(i)] as const), [texts.line.marks, marks]],
    laneHeight: gap,
    marks,
    bottom: height,
  }
}
