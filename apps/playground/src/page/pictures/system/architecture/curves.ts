/** The lines between cards, as quadratic Bézier curves. */
import type { Point, Rect } from '../../../stage/geometry.ts'

export type Curve = readonly [from: Point, control: Point, to: Point]

/** How far the ends of a line may lie from the middle of a card's edge, as a share of its height. */
const spread = 0.25

/** A straight line between two columns. Within a column it is an arc, on the side that faces the middle of the box. */
export function curveBetween(from: Rect, to: Rect, boxWidth: number): Curve {
  const endOn = (card: Rect, other: Rect, isRight: boolean): Point => {
    const [own, reach] = [card.y + card.height / 2, card.height * spread]
    const lean = (other.y + other.height / 2 - own) / 8
    const y = own + Math.max(-reach, Math.min(reach, lean))
    return { x: card.x + (isRight ? card.width : 0), y }
  }
  if (from.x !== to.x) {
    const [start, end] = [endOn(from, to, from.x < to.x), endOn(to, from, to.x < from.x)]
    return [start, between(start, end, 0.5), end]
  }
  const isRight = from.x + from.width / 2 <= boxWidth / 2
  const [start, end] = [endOn(from, to, isRight), endOn(to, from, isRight)]
  const bulge = Math.min(boxWidth / 10, 24 + Math.abs(end.y - start.y) / 4)
  return [start, { x: start.x + (isRight ? bulge : -bulge), y: (start.y + end.y) / 2 }, end]
}

/** The beginning of a curve, by de Casteljau's algorithm. `share` is from 0 to 1. */
export function partOf([from, control, to]: Curve, share: number): Curve {
  const near = between(from, control, share)
  return [from, near, between(near, between(control, to, share), share)]
}

/** As the attribute `d` of an SVG path. */
export function pathOf([from, control, to]: Curve): string {
  return `M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}`
}

function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share }
}
