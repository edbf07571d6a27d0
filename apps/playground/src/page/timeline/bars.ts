import type { OperationCard } from '../../session/protocol.ts'
import type { Finding } from '../run/findings.ts'
import type { Run } from '../run/run.ts'
import { translateOperation } from '../translate-run.ts'
import type { RowLayout } from './lanes.ts'
import { type Scale, toX } from './scale.ts'

/** An operation as a bar in the lane of its client, from invocation to completion. */
export interface Bar {
  readonly operation: OperationCard
  /** In the language of the page. */
  readonly text: string
  readonly x1: number
  readonly x2: number
  /** The top of the bar. */
  readonly y: number
  readonly height: number
  /** The violations that the operation belongs to. */
  readonly findings: readonly Finding[]
}

const heightMax = 18
const heightMin = 4
const gapPx = 2
/** A quick operation must be visible too, and easy to hit. */
const widthMin = 3

/** The operations in a window. If operations of a lane overlap, their bars are stacked. */
export function barsIn(
  run: Run,
  scale: Scale,
  rows: RowLayout,
  findings: readonly Finding[],
): readonly Bar[] {
  const bars: Bar[] = []
  for (const [lane, operations] of byLane(run, rows)) {
    const levels = levelsOf(operations)
    const levelsMax = Math.max(1, Math.floor(rows.laneHeight / (heightMin + gapPx)))
    const count = Math.min(levelsMax, 1 + levels.reduce((most, level) => Math.max(most, level), 0))
    const room = (rows.laneHeight - gapPx) / count
    const height = Math.max(heightMin, Math.min(heightMax, room - gapPx))
    const top = lane - (count * (height + gapPx) - gapPx) / 2
    operations.forEach((operation, i) => {
      const x1 = toX(scale, operation.invokedAt)
      const x2 = Math.max(x1 + widthMin, toX(scale, endOf(operation, run.trace.end)))
      if (x2 < scale.left || x1 > scale.left + scale.width) return
      const y = top + ((levels[i] ?? 0) % count) * (height + gapPx)
      const related = findings.filter((finding) =>
        finding.operations.some(({ id }) => id === operation.id),
      )
      const text = translateOperation(run, operation)
      bars.push({ operation, text, x1, x2, y, height, findings: related })
    })
  }
  return bars
}

/** The bar at a point. Bars that belong to a violation are found first, because they lie on top. */
export function barAt(bars: readonly Bar[], x: number, y: number): Bar | undefined {
  const hit = bars.filter(
    (bar) => x >= bar.x1 - 1 && x <= bar.x2 + 1 && y >= bar.y && y <= bar.y + bar.height,
  )
  return hit.find(({ findings }) => findings.length > 0) ?? hit.at(-1)
}

function byLane(run: Run, rows: RowLayout): ReadonlyMap<number, readonly OperationCard[]> {
  const lanes = new Map<number, OperationCard[]>()
  for (const operation of run.operations) {
    const lane = rows.lanes.get(run.clientOf(operation.client))
    if (lane === undefined) continue
    const known = lanes.get(lane)
    if (known === undefined) lanes.set(lane, [operation])
    else known.push(operation)
  }
  return lanes
}

/** The first level that is free when an operation begins. */
function levelsOf(operations: readonly OperationCard[]): readonly number[] {
  const ends: number[] = []
  return operations.map((operation) => {
    const free = ends.findIndex((end) => end <= operation.invokedAt)
    const level = free < 0 ? ends.length : free
    ends[level] = endOf(operation, Number.POSITIVE_INFINITY)
    return level
  })
}

function endOf({ endedAt }: OperationCard, open: number): number {
  return endedAt ?? open
}
