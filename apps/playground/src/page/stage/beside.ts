import type { NodeId } from '@lockstep/process'
import type { Size } from '../parts/size.ts'
import type { Point, Rect } from './geometry.ts'

/** A participant, and its button in a picture. */
export interface Anchor {
  readonly id: NodeId
  readonly element: HTMLElement
}

const gapPx = 14
const edgePx = 8

/** The corner of a popover, and the side of its anchor on which it stands. */
export interface Placement extends Point {
  readonly side: 'right' | 'left' | 'above' | 'below'
}

/** Places a popover beside its anchor and within an area, or else above or below the anchor. */
export function beside(anchor: Rect, { width, height }: Size, area: Rect): Placement {
  const [left, right] = [area.x + edgePx, area.x + area.width - edgePx - width]
  const y = anchor.y + Math.min(anchor.height, 2 * height) / 2 - height / 2
  const [before, after] = [anchor.x - gapPx - width, anchor.x + anchor.width + gapPx]
  if (after <= right) return { side: 'right', x: after, y }
  if (before >= left) return { side: 'left', x: before, y }
  const x = Math.max(left, Math.min(right, anchor.x + (anchor.width - width) / 2))
  const above = anchor.y - gapPx - height
  return above >= area.y + edgePx
    ? { side: 'above', x, y: above }
    : { side: 'below', x, y: anchor.y + anchor.height + gapPx }
}
