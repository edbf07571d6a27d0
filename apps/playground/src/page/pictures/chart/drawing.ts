import { texts } from '../../texts.ts'
import { type Caption, Captions, widthOf } from '../../parts/captions.ts'
import { repeated } from '../history.ts'
import { type PictureInput, type TimeWindow, windowAt } from '../picture-input.ts'
import { ticksBetween } from '../ticks.ts'
import { dotsOf, type Point, type Series, seriesOf, trueTime } from './series.ts'

/** Values over time, in pixels. */
export interface ChartDrawing {
  readonly window: TimeWindow
  readonly x: (at: number) => number
  readonly levels: readonly { readonly y: number; readonly text: string }[]
  readonly lines: readonly ChartLine[]
  readonly dots: readonly ChartMark[]
  readonly captions: readonly Caption[]
}

interface ChartLine {
  readonly path: string
  readonly look: 'reading' | 'true-time' | 'wrong'
  readonly colour?: number | undefined
}

interface ChartMark {
  readonly x: number
  readonly y: number
  readonly colour: number | undefined
  readonly isWrong: boolean
}

/** The plot's margins. */
export const marginsPx = { left: 64, right: 12, top: 24, bottom: 12 } as const
/** A smaller difference between two clock readings counts as drift, not as a jump. */
const jumpMsMin = 2

export function drawChart(input: PictureInput, width: number, height: number): ChartDrawing {
  const window = windowAt(input)
  const [from, to] = window
  const { left, right, top, bottom } = marginsPx
  const truth = input.cast.flatMap((id) => trueTime(input, id) ?? []).at(0)
  const [min, max] = rangeOf(input, window, truth === undefined ? [] : window.map(truth))
  const x = (at: number): number => left + ((width - left - right) * (at - from)) / (to - from)
  const y = (value: number): number => top + ((height - top - bottom) * (max - value)) / (max - min)
  const pathOf = (points: readonly Point[]): string =>
    `M${points.map(([at, value]) => `${x(at)} ${y(value)}`).join('L')}`
  const captions = new Captions(left, width)
  const label = ([at, value]: Point, caption: Omit<Caption, 'x' | 'y'>): void => {
    const lefts = [x(at) + 8, x(at) - widthOf(caption.text) - 8]
    captions.place(
      caption,
      [12, -12, 26, -26].flatMap((by) => lefts.map((one) => [one, y(value) + by] as const)),
    )
  }
  const series = input.cast.flatMap((id) => seriesOf(input, id, from))
  const lines: ChartLine[] = series.map(({ points, colour }) => ({
    path: pathOf(points),
    look: 'reading',
    colour,
  }))
  const dots = input.cast.flatMap((id) => dotsOf(input, id, from))
  const duplicates = repeated(dots.map(({ unique }) => unique))
  for (const unique of duplicates) {
    const points = dots
      .filter((dot) => dot.unique === unique)
      .map(({ at, value }): Point => [at, value])
    lines.push({ path: pathOf(points), look: 'wrong' })
    if (lines.length === series.length + 1)
      label(points[0] as Point, { text: texts.pictures.twice, look: 'wrong' })
  }
  for (const one of series)
    for (const [point, text] of notesOf(one))
      label(point, { text, look: 'message', colour: one.colour })
  if (truth !== undefined) {
    lines.unshift({ path: pathOf(window.map((at) => [at, truth(at)])), look: 'true-time' })
    label([to, truth(to)], { text: texts.pictures.trueTime, look: 'note' })
  }
  return {
    window,
    x,
    levels: ticksBetween(min, max, height / 50).map((value) => ({
      y: y(value),
      text: texts.count(value),
    })),
    lines,
    dots: dots.map(({ at, value, colour, unique }) => ({
      x: x(at),
      y: y(value),
      colour,
      isWrong: duplicates.has(unique),
    })),
    captions: captions.all,
  }
}

/** The value range over the whole window, so that the scale is stable during playback. */
function rangeOf(
  input: PictureInput,
  [from, to]: TimeWindow,
  more: readonly number[],
): readonly [number, number] {
  const whole = { ...input, moment: { row: input.run.rowAt(to), at: to } }
  const values = input.cast.flatMap((id) => [
    ...seriesOf(whole, id, from).flatMap(({ points }) => points.map(([, value]) => value)),
    ...dotsOf(whole, id, from).map(({ value }) => value),
  ])
  const sorted = [...values, ...more].sort((a, b) => a - b)
  const [min, max] = [sorted[0] ?? 0, sorted.at(-1) ?? 0]
  const margin = Math.max(1, (max - min) * 0.06)
  return [min - margin, max + margin]
}

/** The name of a line at its end, and the size of each jump of a clock. */
function notesOf({ name, points, isClock }: Series): readonly (readonly [Point, string])[] {
  const last = points.at(-1)
  if (last === undefined) return []
  if (isClock !== true) return [[last, `${name}: ${texts.count(last[1])}`]]
  const jumps = points.flatMap(([at, value], i) => {
    const [beforeAt, before] = points[i - 1] ?? [at, value]
    const isJump = beforeAt === at && Math.abs(value - before) >= jumpMsMin
    const middle: Point = [at, (value + before) / 2]
    return isJump ? [[middle, texts.pictures.faults.clock((value - before) * 1000)] as const] : []
  })
  return [...jumps, [last, name]]
}
