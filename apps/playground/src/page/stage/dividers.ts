/** How a partition is drawn: as a line between its groups, or else as outlines. */
import type { NodeId } from '@lockstep/process'
import type { Size } from '../parts/size.ts'
import {
  centreOf,
  inset,
  lengthOf,
  type Point,
  pointOn,
  type Rect,
  type Segment,
} from './geometry.ts'

/** What sets one group apart from all other participants. */
export interface Divider {
  readonly group: readonly NodeId[]
  readonly line: Segment | undefined
  /** Around each member, if there is no line. */
  readonly outlines: readonly Rect[]
  /** The centre of its button. */
  readonly handle: Point
}

const directions = 120
/** How much narrower the gap of an upright line may be than that of a level one. */
const uprightBonusPx = 40
/** A button stays this far from the edges. */
const handleInset: Size = { width: 48, height: 22 }
/** The bottom right corner, which has the Lab's button that adds a node. */
const corner: Size = { width: 210, height: 56 }
const handlePlaces = 200
const outlinePx = 4

/** A divider for each group but the last. `bounds` has the rectangle of each participant. */
export function dividersOf(
  groups: readonly (readonly NodeId[])[],
  bounds: ReadonlyMap<NodeId, Rect>,
  size: Size,
): readonly Divider[] {
  const boundsOf = (ids: readonly NodeId[]): readonly Rect[] =>
    ids.flatMap((id) => bounds.get(id) ?? [])
  return groups.slice(0, -1).map((group) => {
    const inside = boundsOf(group)
    const outside = boundsOf(groups.filter((other) => other !== group).flat())
    const line =
      separatingLine(inside, outside, size) ??
      separatingLine(inside.map(coreOf), outside.map(coreOf), size)
    if (line !== undefined) return { group, line, outlines: [], handle: handleOn(line, size) }
    const outlines = inside.map((one) => inset(one, -outlinePx))
    const { x = 0, y = 0, width = 0, height = 0 } = outlines[0] ?? {}
    const below = y + height + handleInset.height
    const handle = {
      x: x + width / 2,
      y: below < size.height - handleInset.height ? below : y - handleInset.height,
    }
    return { group, line, outlines, handle: within(handle, size) }
  })
}

/** The middle of a shape. Among close neighbours a line may cross the rest. */
function coreOf({ x, y, width, height }: Rect): Rect {
  return { x: x + width / 4, y: y + height / 4, width: width / 2, height: height / 2 }
}

/** The line through the widest gap between two sets of shapes. Each is the ellipse within its rectangle. */
function separatingLine(
  inside: readonly Rect[],
  outside: readonly Rect[],
  size: Size,
): Segment | undefined {
  let best: { readonly score: number; readonly normal: Point; readonly offset: number } | undefined
  for (let i = 0; i < directions; i++) {
    const angle = (2 * Math.PI * i) / directions
    const normal = { x: Math.cos(angle), y: Math.sin(angle) }
    const edge = (shape: Rect, side: 1 | -1): number => {
      const { x, y } = centreOf(shape)
      const reach = Math.hypot(shape.width * normal.x, shape.height * normal.y) / 2
      return x * normal.x + y * normal.y + side * reach
    }
    const near = Math.max(...inside.map((shape) => edge(shape, 1)))
    const far = Math.min(...outside.map((shape) => edge(shape, -1)))
    const score = far - near + uprightBonusPx * Math.abs(normal.x)
    if (far > near && score > (best?.score ?? 0)) best = { score, normal, offset: (near + far) / 2 }
  }
  return best && across(best.normal, best.offset, size)
}

/** The part of the line `normal · p = offset` that lies in an area. It ends at the bottom, or else on the left. */
function across(normal: Point, offset: number, { width, height }: Size): Segment | undefined {
  const [from, ...others] = [
    { x: offset / normal.x, y: 0 },
    { x: width, y: (offset - width * normal.x) / normal.y },
    { x: 0, y: offset / normal.y },
    { x: (offset - height * normal.y) / normal.x, y: height },
  ].filter(({ x, y }) => x >= 0 && x <= width && y >= 0 && y <= height)
  const to = others.at(-1)
  return from && to && { from, to }
}

/** The place on a line that is nearest to its end, and has room for a button. */
function handleOn(line: Segment, size: Size): Point {
  const hasRoom = ({ x, y }: Point): boolean =>
    lengthOf({ from: { x, y }, to: within({ x, y }, size) }) === 0 &&
    (x < size.width - corner.width || y < size.height - corner.height)
  const places = Array.from({ length: handlePlaces }, (_, i) => pointOn(line, 1 - i / handlePlaces))
  return places.find(hasRoom) ?? within(line.from, size)
}

function within({ x, y }: Point, { width, height }: Size): Point {
  return {
    x: Math.max(handleInset.width, Math.min(width - handleInset.width, x)),
    y: Math.max(handleInset.height, Math.min(height - handleInset.height, y)),
  }
}
