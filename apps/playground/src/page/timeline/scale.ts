import { ticksBetween } from '../pictures/ticks.ts'
import { countUpTo } from '../run/changes.ts'

/** A window on a run, with times in microseconds and positions in pixels. */
export interface Scale {
  readonly from: number
  readonly to: number
  readonly left: number
  readonly width: number
}

export function toX(scale: Scale, at: number): number {
  return scale.left + ((at - scale.from) / (scale.to - scale.from || 1)) * scale.width
}

export function toTime(scale: Scale, x: number): number {
  return scale.from + ((x - scale.left) / (scale.width || 1)) * (scale.to - scale.from)
}

const spanMin = 200

/** The window zoomed by a factor around a time, within the whole run. */
export function zoomed(
  window: readonly [from: number, to: number],
  factor: number,
  around: number,
  end: number,
  start = 0,
): readonly [from: number, to: number] {
  const [from, to] = window
  const span = Math.max(spanMin, Math.min(end - start, (to - from) / factor))
  const begin = around - ((around - from) / (to - from || 1)) * span
  return within(begin, span, end, start)
}

/** Clamps a window of a given length to the run. */
export function within(
  from: number,
  span: number,
  end: number,
  start = 0,
): readonly [from: number, to: number] {
  const begin = Math.max(start, Math.min(from, end - span))
  return [begin, begin + span]
}

/** Round times for an axis, about one for each `gapPx`. */
export function ticks(scale: Scale, gapPx: number): readonly number[] {
  return ticksBetween(scale.from, scale.to, Math.min(scale.width / gapPx, scale.to - scale.from))
}

/** The positions of the sorted `times` within the window, at most two for each pixel. */
export function tickPositions(scale: Scale, times: readonly number[]): readonly number[] {
  const positions: number[] = []
  let next = countUpTo(times, toTime(scale, scale.left - 1))
  for (let at = times[next]; at !== undefined && at <= scale.to; at = times[next]) {
    const x = toX(scale, at)
    positions.push(x)
    next = Math.max(next + 1, countUpTo(times, toTime(scale, x + 0.5)))
  }
  return positions
}
