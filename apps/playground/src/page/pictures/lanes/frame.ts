import type { NodeId } from '@lockstep/process'
import { type Shot, type TimeWindow, windowAt } from '../shot.ts'
import { type Standing, standingOf } from '../standing.ts'
import { type Stretch, stretchesOf } from './stretches.ts'

/** The height of a bar, and of a track with the room between two bars. */
export const barPx = 22
export const trackPx = 25

/** One participant's place in the drawing. */
export interface Lane extends Standing {
  readonly top: number
  readonly bottom: number
  readonly stretches: readonly Stretch[]
}

/** Where lanes and times lie in a drawing. All in pixels. */
export interface Frame {
  readonly shot: Shot
  readonly window: TimeWindow
  readonly lanes: readonly Lane[]
  readonly left: number
  readonly right: number
  readonly height: number
  /** The room between two lanes. */
  readonly gap: number
  /** Whether the names stand above their lanes, and not beside them. */
  readonly isNarrow: boolean
  /** The place of a time. Times outside of the window lie at its edges. */
  readonly x: (at: number) => number
  readonly laneOf: (id: NodeId) => Lane | undefined
}

const namesPx = 132
const rulerPx = 58
const footPx = 22
const gapPx = { least: 34, most: 120 } as const
const narrowPx = 560
/** A narrower drawing shows only a part of the window, so that its labels still have room. */
const wholePx = 520

export function frameOf(shot: Shot, width: number, height: number): Frame {
  const isNarrow = width < narrowPx
  const [left, right] = [isNarrow ? 8 : namesPx, width - 8]
  const window = windowAt(shot, Math.min(1, (right - left) / wholePx))
  const [from, to] = window
  // The heights count what is still to come in the window, so that no lane moves while the run plays.
  const whole = { ...shot, moment: { row: shot.run.rowAt(to), at: to } }
  const heights = shot.cast.map((id) => {
    const tracks = stretchesOf(whole, id, from).map(({ track }) => track)
    return barPx + trackPx * Math.max(0, ...tracks)
  })
  const spare = height - rulerPx - footPx - heights.reduce((sum, one) => sum + one, 0)
  const gap = Math.max(gapPx.least, Math.min(gapPx.most, spare / Math.max(1, heights.length - 1)))
  let next = rulerPx
  const lanes = shot.cast.map((id, i): Lane => {
    const [top, bottom] = [next, next + (heights[i] ?? barPx)]
    next = bottom + gap
    return { ...standingOf(shot, id), top, bottom, stretches: stretchesOf(shot, id, from) }
  })
  return {
    shot,
    window,
    lanes,
    left,
    right,
    height: next - gap + footPx,
    gap,
    isNarrow,
    x: (at) => left + (right - left) * Math.max(0, Math.min(1, (at - from) / (to - from))),
    laneOf: (id) => lanes.find((lane) => lane.id === id),
  }
}
