/** Routes arrows through the gaps between the cards of tiers. */
import type { Point, Rect } from '../../../stage/geometry.ts'

/** Tiers stand side by side, or on a narrow screen one below the other. */
export type Arrangement = 'columns' | 'rows'

/** How far from a card's corner an arrow stays. */
const insetPx = 16
/** How far an arrow keeps from the cards that it passes, and from an arrow in the other direction. */
const clearPx = 14

/** The corners of an arrow from the edge of one card to the edge of another. It avoids the cards between two of one tier. */
export function routeOf(
  from: Rect,
  to: Rect,
  cards: readonly Rect[],
  arrangement: Arrangement,
): readonly Point[] {
  if (arrangement === 'rows')
    return routeOf(mirrored(from), mirrored(to), cards.map(mirrored), 'columns').map(
      ({ x, y }) => ({ x: y, y: x }),
    )
  const isDown = to.y > from.y
  const leaving = isDown ? from.y + from.height : from.y
  if (to.x >= from.x + from.width) return across(from, from.x + from.width, to, to.x, 0)
  if (from.x >= to.x + to.width) return across(from, from.x, to, to.x + to.width, clearPx)
  const x = (Math.max(from.x, to.x) + Math.min(from.x + from.width, to.x + to.width)) / 2
  const isBetween = (one: Rect): boolean =>
    one.x < x && x < one.x + one.width && (one.y - from.y) * (one.y - to.y) < 0
  if (!cards.some(isBetween)) {
    const lane = isDown ? x : x + clearPx
    return [
      { x: lane, y: leaving },
      { x: lane, y: isDown ? to.y : to.y + to.height },
    ]
  }
  const passed = [from, to, ...cards.filter(isBetween)]
  const outside = Math.max(...passed.map((one) => one.x + one.width)) + clearPx
  const [start, end] = [from.y + from.height / 2, to.y + to.height / 2]
  return [
    { x: from.x + from.width, y: start },
    { x: outside, y: start },
    { x: outside, y: end },
    { x: to.x + to.width, y: end },
  ]
}

/** A straight line between two tiers. It is level if the cards face each other. */
function across(from: Rect, fromX: number, to: Rect, toX: number, shift: number): readonly Point[] {
  const between = (Math.max(from.y, to.y) + Math.min(from.y + from.height, to.y + to.height)) / 2
  const on = ({ y, height }: Rect): number =>
    Math.max(y + insetPx, Math.min(y + height - insetPx, between)) + shift
  return [
    { x: fromX, y: on(from) },
    { x: toX, y: on(to) },
  ]
}

function mirrored({ x, y, width, height }: Rect): Rect {
  return { x: y, y: x, width: height, height: width }
}
