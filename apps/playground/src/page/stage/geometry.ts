import type { NodeId } from '@lockstep/process'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Rect extends Point {
  readonly width: number
  readonly height: number
}

/** The size of a canvas, and the height of the strip at its top that a button needs. */
export interface Space {
  readonly width: number
  readonly height: number
  readonly top: number
}

/** The middle of a client's label. */
export interface ClientPlace extends Point {
  /** With `clientDotPx`, the client is a dot without a name. */
  readonly widthMax?: number
}

export const clientDotPx = 8

/** The positions of all participants in the cluster view, in CSS pixels. */
export interface Layout {
  readonly width: number
  readonly height: number
  readonly nodeRadius: number
  /** Whether the nodes have no room for their logs and disks. */
  readonly isCompact?: boolean
  readonly nodes: ReadonlyMap<NodeId, Point>
  readonly clients: ReadonlyMap<NodeId, ClientPlace>
}

/** A quadratic Bézier curve. */
export interface Curve {
  readonly from: Point
  readonly control: Point
  readonly to: Point
}

export const ringMax = 9
const narrowPx = 480
const clientRadius = 14
/** The height that a client needs to have its name shown. */
const clientPitchPx = 34
/** The margin around a node for its timer, its log bar and the rim. */
const nodeMargin = 40
/** The ring's aspect ratio, if its nodes fit. */
const aspectRatio = 1.3
/** The spacing between neighbours on a ring, for their timers and the messages between them. */
const gap = 76

/** Places nodes on a ring, or on a grid if there are more than nine. Clients go on the left and right. */
export function layOut(
  width: number,
  height: number,
  nodes: readonly NodeId[],
  clients: readonly NodeId[],
): Layout {
  const centre = { x: width / 2, y: height / 2 - 4 }
  const isRing = nodes.length <= ringMax
  const wanted = isRing ? Math.max(32, Math.min(50, height / 11, width / 12)) : 30
  const rimX = width / 2 - 52
  // A narrow canvas has no space beside the ring, so a few clients go in its corners.
  const isCornered = width < narrowPx && isRing && clients.length <= 4
  const roomX = isCornered ? width / 2 - wanted - 28 : rimX - wanted - 56
  const radiusY = Math.max(wanted * 1.6, height / 2 - wanted - nodeMargin)
  const roomy = widthFor(nodes.length * (2 * wanted + gap), radiusY)
  const radiusX = Math.max(wanted * 1.6, Math.min(Math.max(radiusY * aspectRatio, roomy), roomX))
  const spacing = perimeterOf(radiusX, radiusY) / Math.max(2, nodes.length)
  const nodeRadius = isRing ? Math.max(22, Math.min(wanted, spacing / 2 - 24)) : wanted
  return {
    width,
    height,
    nodeRadius,
    nodes: isRing ? ring(nodes, centre, radiusX, radiusY) : grid(nodes, centre, nodeRadius),
    clients: isCornered
      ? corners(clients, width, height)
      : rim(clients, centre, rimX, height / 2 - 40, clients.length * clientPitchPx > 2 * height),
  }
}

/** The same layout further down. */
export function lowered(layout: Layout, by: number): Layout {
  const moved = <T extends Point>(places: ReadonlyMap<NodeId, T>): Map<NodeId, T> =>
    new Map(Array.from(places, ([id, at]) => [id, { ...at, y: at.y + by }]))
  const { height, nodes, clients } = layout
  return { ...layout, height: height + by, nodes: moved(nodes), clients: moved(clients) }
}

/** Whether participants cover each other or leave the canvas. Clients count with the width of a usual name. */
export function isTangled(
  { width, height, nodeRadius, nodes, clients }: Layout,
  hasLogs: boolean,
): boolean {
  // A node is a disc. A client, and the log below a node, are rectangles.
  const shapes = [
    ...Array.from(nodes.values(), (at) => ({ ...at, r: nodeRadius + 6, dx: 0, dy: 0 })),
    ...Array.from(hasLogs ? nodes.values() : [], ({ x, y }) => ({
      x,
      y: y + nodeRadius + 18,
      r: 0.1,
      dx: nodeRadius,
      dy: 3,
    })),
    ...Array.from(clients.values(), ({ widthMax, ...at }) => {
      const isDot = widthMax === clientDotPx
      return { ...at, r: 0.1, dx: isDot ? 4 : 38, dy: isDot ? 4 : 11 }
    }),
  ]
  return shapes.some(
    (a, i) =>
      Math.min(a.x, width - a.x) < a.r + a.dx ||
      Math.min(a.y, height - a.y) < a.r + a.dy ||
      shapes.slice(i + 1).some((b) => {
        const apartX = Math.max(0, Math.abs(a.x - b.x) - a.dx - b.dx)
        const apartY = Math.max(0, Math.abs(a.y - b.y) - a.dy - b.dy)
        return Math.hypot(apartX, apartY) < a.r + b.r
      }),
  )
}

/** An ellipse's perimeter, accurate to a few percent. */
function perimeterOf(radiusX: number, radiusY: number): number {
  return 2 * Math.PI * Math.sqrt((radiusX ** 2 + radiusY ** 2) / 2)
}

/** The horizontal radius for a given perimeter. A short canvas gets a wide ring. */
function widthFor(length: number, radiusY: number): number {
  return Math.sqrt(Math.max(0, 2 * (length / (2 * Math.PI)) ** 2 - radiusY ** 2))
}

const ringPieces = 720

/** Places nodes on an ellipse at equal arc lengths, starting at the top. */
function ring(
  ids: readonly NodeId[],
  centre: Point,
  radiusX: number,
  radiusY: number,
): Map<NodeId, Point> {
  if (ids.length === 1) return new Map(ids.map((id) => [id, centre]))
  const points = Array.from({ length: ringPieces }, (_, i) => {
    const angle = (2 * Math.PI * i) / ringPieces - Math.PI / 2
    return { x: centre.x + radiusX * Math.cos(angle), y: centre.y + radiusY * Math.sin(angle) }
  })
  const lengths = points.map((point, i) => {
    const next = points[(i + 1) % ringPieces] ?? point
    return Math.hypot(next.x - point.x, next.y - point.y)
  })
  const perimeter = lengths.reduce((sum, length) => sum + length, 0)
  const positions = new Map<NodeId, Point>()
  let arcLength = 0
  points.forEach((point, i) => {
    const id = ids[positions.size]
    // Rounding must not push a node past its point.
    if (id !== undefined && arcLength >= (perimeter * positions.size) / ids.length - 1e-6)
      positions.set(id, point)
    arcLength += lengths[i] ?? 0
  })
  return positions
}

function grid(ids: readonly NodeId[], centre: Point, radius: number): Map<NodeId, Point> {
  const columns = Math.ceil(Math.sqrt(ids.length * 1.5))
  const rows = Math.ceil(ids.length / columns)
  const spacing = radius * 3.4
  const positions = new Map<NodeId, Point>()
  ids.forEach((id, i) => {
    const row = Math.floor(i / columns)
    const column = i % columns
    positions.set(id, {
      x: centre.x + (column - (columns - 1) / 2) * spacing,
      y: centre.y + (row - (rows - 1) / 2) * spacing,
    })
  })
  return positions
}

function corners(ids: readonly NodeId[], width: number, height: number): Map<NodeId, Point> {
  return new Map(
    ids.map((id, i) => [id, { x: i % 2 === 0 ? width - 44 : 44, y: i < 2 ? 16 : height - 16 }]),
  )
}

/** Places clients in two arcs. The first half goes on the right. */
function rim(
  ids: readonly NodeId[],
  centre: Point,
  radiusX: number,
  radiusY: number,
  areDots: boolean,
): Map<NodeId, ClientPlace> {
  const positions = new Map<NodeId, ClientPlace>()
  const right = Math.ceil(ids.length / 2)
  ids.forEach((id, i) => {
    const onRight = i < right
    const side = onRight ? right : ids.length - right
    const index = onRight ? i : i - right
    const spread = Math.min(1.1, 0.28 * (side - 1))
    const angle = side === 1 ? 0 : (index / (side - 1) - 0.5) * 2 * spread
    positions.set(id, {
      x: centre.x + (onRight ? 1 : -1) * radiusX * Math.cos(angle * 0.6),
      y: centre.y + radiusY * Math.sin(angle),
      ...(areDots && { widthMax: clientDotPx }),
    })
  })
  return positions
}

/** The curve of messages between two participants. The other direction bends to the other side. */
export function curveBetween(layout: Layout, from: NodeId, to: NodeId): Curve | undefined {
  const a = layout.nodes.get(from) ?? layout.clients.get(from)
  const b = layout.nodes.get(to) ?? layout.clients.get(to)
  if (a === undefined || b === undefined || from === to) return undefined
  const dx = b.x - a.x
  const dy = b.y - a.y
  const distance = Math.hypot(dx, dy) || 1
  const bow = Math.min(34, distance * 0.09)
  const control = {
    x: (a.x + b.x) / 2 - (dy / distance) * bow,
    y: (a.y + b.y) / 2 + (dx / distance) * bow,
  }
  const nodeGap = layout.nodeRadius + (layout.isCompact === true ? 6 : 12)
  const gapAt = (id: NodeId): number => (layout.nodes.has(id) ? nodeGap : clientRadius)
  // Between close neighbours a piece of the curve must remain.
  const length = Math.max(distance, (gapAt(from) + gapAt(to)) / 0.9)
  return cutCurve({ from: a, control, to: b }, gapAt(from) / length, 1 - gapAt(to) / length)
}

/** The point at a curve parameter from 0 to 1. */
export function pointOn({ from, control, to }: Curve, fraction: number): Point {
  const rest = 1 - fraction
  return {
    x: rest * rest * from.x + 2 * rest * fraction * control.x + fraction * fraction * to.x,
    y: rest * rest * from.y + 2 * rest * fraction * control.y + fraction * fraction * to.y,
  }
}

/** The tangent's direction at a curve parameter, in radians. */
export function headingOn({ from, control, to }: Curve, fraction: number): number {
  const dx = (1 - fraction) * (control.x - from.x) + fraction * (to.x - control.x)
  const dy = (1 - fraction) * (control.y - from.y) + fraction * (to.y - control.y)
  return Math.atan2(dy, dx)
}

/** The segment of a curve between two parameters. */
export function cutCurve(curve: Curve, begin: number, end: number): Curve {
  const from = pointOn(curve, begin)
  const to = pointOn(curve, end)
  const part = end - begin
  const heading = {
    x: (1 - begin) * (curve.control.x - curve.from.x) + begin * (curve.to.x - curve.control.x),
    y: (1 - begin) * (curve.control.y - curve.from.y) + begin * (curve.to.y - curve.control.y),
  }
  return { from, control: { x: from.x + heading.x * part, y: from.y + heading.y * part }, to }
}

/** The distance of a point from a curve, in pixels, good to a pixel or two. */
export function distanceTo(curve: Curve, point: Point): number {
  const pieces = 16
  let nearest = Number.POSITIVE_INFINITY
  let before = curve.from
  for (let i = 1; i <= pieces; i++) {
    const here = pointOn(curve, i / pieces)
    nearest = Math.min(nearest, distanceToSegment(point, before, here))
    before = here
  }
  return nearest
}

function distanceToSegment(point: Point, a: Point, b: Point): number {
  const dx = b.x - a.x
  const dy = b.y - a.y
  const length = dx * dx + dy * dy || 1
  const fraction = Math.max(0, Math.min(1, ((point.x - a.x) * dx + (point.y - a.y) * dy) / length))
  return Math.hypot(point.x - a.x - fraction * dx, point.y - a.y - fraction * dy)
}
