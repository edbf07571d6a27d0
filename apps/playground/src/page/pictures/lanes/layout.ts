import type { NodeId } from '@lockstep/process'
import { type PictureInput, type TimeWindow, windowAt } from '../picture-input.ts'
import { type ParticipantInfo, participantInfoOf } from '../participant-info.ts'
import { type Interval, intervalsOf } from './intervals.ts'

/** A bar's height, without and with its spacing. */
export const barPx = 22
export const trackPx = 25

/** One participant's lane. */
export interface Lane extends ParticipantInfo {
  readonly top: number
  readonly bottom: number
  readonly intervals: readonly Interval[]
}

/** The geometry of the lanes and the time axis, in pixels. */
export interface LanesLayout {
  readonly input: PictureInput
  readonly window: TimeWindow
  readonly lanes: readonly Lane[]
  readonly left: number
  readonly right: number
  readonly height: number
  /** The spacing between lanes. */
  readonly gap: number
  /** Whether names are drawn above their lanes instead of beside them. */
  readonly isNarrow: boolean
  /** Maps a time to x, clamped to the window. */
  readonly x: (at: number) => number
  readonly laneOf: (id: NodeId) => Lane | undefined
}

const namesPx = 132
const rulerPx = 58
const footPx = 22
const gapPx = { min: 34, max: 120 } as const
const narrowPx = 560
/** A narrower drawing shows only a part of the window, so that its labels still have room. */
const wholePx = 520

export function layoutOf(input: PictureInput, width: number, height: number): LanesLayout {
  const isNarrow = width < narrowPx
  const [left, right] = [isNarrow ? 8 : namesPx, width - 8]
  const window = windowAt(input, Math.min(1, (right - left) / wholePx))
  const [from, to] = window
  // The heights count what is still to come in the window, so that no lane moves while the run plays.
  const whole = { ...input, moment: { row: input.run.rowAt(to), at: to } }
  const heights = input.cast.map((id) => {
    const tracks = intervalsOf(whole, id, from).map(({ track }) => track)
    return barPx + trackPx * Math.max(0, ...tracks)
  })
  const spare = height - rulerPx - footPx - heights.reduce((sum, one) => sum + one, 0)
  const gap = Math.max(gapPx.min, Math.min(gapPx.max, spare / Math.max(1, heights.length - 1)))
  let next = rulerPx
  const lanes = input.cast.map((id, i): Lane => {
    const [top, bottom] = [next, next + (heights[i] ?? barPx)]
    next = bottom + gap
    return { ...participantInfoOf(input, id), top, bottom, intervals: intervalsOf(input, id, from) }
  })
  return {
    input,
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
