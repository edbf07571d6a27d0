import type { Size } from '../parts/size.ts'

/** All lengths are CSS pixels. */
export interface Point {
  readonly x: number
  readonly y: number
}

export interface Rect extends Point, Size {}

export interface Segment {
  readonly from: Point
  readonly to: Point
}

export function centreOf({ x, y, width, height }: Rect): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

export function lengthOf({ from, to }: Segment): number {
  return Math.hypot(to.x - from.x, to.y - from.y)
}

/** The direction of a segment, in degrees. */
export function headingOf({ from, to }: Segment): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
}

/** The point at a fraction of a segment, and `asidePx` to the right of it. */
export function pointOn(segment: Segment, fraction: number, asidePx = 0): Point {
  const { from, to } = segment
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const aside = asidePx / (lengthOf(segment) || 1)
  return { x: from.x + fraction * dx - aside * dy, y: from.y + fraction * dy + aside * dx }
}

/** The distance of a point from the line through a segment. It is positive on the right. */
export function offsetFrom(line: Segment, { x, y }: Point): number {
  const { from, to } = line
  return ((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)) / (lengthOf(line) || 1)
}

/** The fraction of a segment at which it crosses a line, if it does. */
export function crossingOf({ from, to }: Segment, line: Segment): number | undefined {
  const [before, after] = [offsetFrom(line, from), offsetFrom(line, to)]
  return before * after < 0 ? before / (before - after) : undefined
}

export function overlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

/** A rectangle that is smaller on each side. A negative `by` makes it larger. */
export function inset({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x + by, y: y + by, width: width - 2 * by, height: height - 2 * by }
}

/** The SVG path of a segment. */
export function pathOf({ from, to }: Segment): string {
  return `M${from.x} ${from.y}L${to.x} ${to.y}`
}

/** The style that puts an absolutely positioned element on a rectangle. */
export function styleOf({ x, y, width, height }: Rect): Record<string, string> {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
}
