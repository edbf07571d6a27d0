/** Places the nodes and the clients of one box. */
import type { NodeId } from '@lockstep/process'
import { type ClientPlace, clientDotPx, type Point, type Rect } from '../geometry.ts'

/** The participants of a box. */
export interface Group {
  readonly nodes: readonly NodeId[]
  readonly clients: readonly NodeId[]
}

/** How the nodes of all boxes are drawn and arranged. */
export interface NodeStyle {
  readonly radius: number
  readonly isCompact: boolean
  readonly isRing: boolean
}

export interface Packed {
  readonly nodes: readonly (readonly [NodeId, Point])[]
  readonly clients: readonly (readonly [NodeId, ClientPlace])[]
  /** Where to write the number of the clients, if they are dots. */
  readonly caption: Rect | undefined
}

interface Size {
  readonly width: number
  readonly height: number
}

const chip: Size = { width: 84, height: 28 }
const dotPitchPx = 12
const captionPx = 16
/** Nodes are at most this many cells apart, so that a large box does not scatter them. */
const pitchMax = 1.9

/** Whether a group has room in a box, with its clients as dots. */
export function fits(group: Group, size: Size, style: NodeStyle): boolean {
  const height = size.height - dotsHeight(group.clients.length, size.width)
  return nodesFit(group.nodes.length, { width: size.width, height }, style)
}

/** Nodes go above clients. Clients have their names if there is room. What does not fit is squeezed. */
export function pack({ nodes, clients }: Group, area: Rect, style: NodeStyle): Packed {
  const perRow = Math.floor(area.width / chip.width)
  const chipsHeight = Math.ceil(clients.length / Math.max(1, perRow)) * chip.height
  const hasNames =
    perRow > 0 &&
    (nodes.length === 0 || chipsHeight <= area.height / 3) &&
    nodesFit(nodes.length, { ...area, height: area.height - chipsHeight }, style)
  const wanted = hasNames ? chipsHeight : dotsHeight(clients.length, area.width)
  const height = Math.min(wanted, area.height - (nodes.length > 0 ? cellOf(style).height : 0))
  const top = area.y + (area.height - height) / (nodes.length > 0 ? 1 : 2)
  const strip = { ...area, y: top, height }
  const points = nodePoints(nodes.length, { ...area, height: area.height - height }, style)
  const dots = { ...strip, y: top + captionPx, height: Math.max(0, height - captionPx) }
  const places = hasNames
    ? grid(clients.length, perRow, strip, chip)
    : grid(clients.length, dotsPerRow(area.width), dots, { width: dotPitchPx, height: dotPitchPx })
  const widthMax = hasNames ? chip.width - 4 : clientDotPx
  return {
    nodes: zip(nodes, points),
    clients: zip(
      clients,
      places.map((at) => ({ ...at, widthMax })),
    ),
    caption: hasNames || clients.length === 0 ? undefined : { ...strip, height: captionPx },
  }
}

/** The room that a node needs with its timer, and unless it is compact, with its log and its disk. */
function cellOf({ radius, isCompact, isRing }: NodeStyle): Size {
  const forLinks = isRing ? 14 : 0
  return isCompact
    ? { width: 2 * radius + 14 + forLinks, height: 2 * radius + 14 }
    : { width: 2 * radius + 42 + forLinks, height: 2 * radius + 38 }
}

function dotsPerRow(width: number): number {
  return Math.max(1, Math.floor(width / dotPitchPx))
}

/** At least a row of names, so that a few clients keep theirs. */
function dotsHeight(count: number, width: number): number {
  return count === 0 ? 0 : captionPx + Math.ceil(count / dotsPerRow(width)) * dotPitchPx
}

function nodesFit(count: number, size: Size, style: NodeStyle): boolean {
  const cell = cellOf(style)
  const rows = Math.floor(size.height / cell.height)
  if (rows < 0 || count > rows * Math.floor(size.width / cell.width)) return false
  if (!style.isRing || count < 3) return true
  const points = ring(count, { ...size, x: 0, y: 0 }, cell)
  const isApart = (a: Point, b: Point): boolean =>
    Math.abs(a.x - b.x) >= cell.width || Math.abs(a.y - b.y) >= cell.height
  return points.every((a, i) => points.slice(i + 1).every((b) => isApart(a, b)))
}

/** A grid has as few columns as it can, so that fewer messages to other sites cross a node. */
function nodePoints(count: number, area: Rect, style: NodeStyle): readonly Point[] {
  const cell = cellOf(style)
  // The log hangs below a node, so the node is above the middle of its cell.
  const raised = { ...area, y: area.y - (style.isCompact ? 0 : 8) }
  if (style.isRing && count >= 3) return ring(count, raised, cell)
  const columns = Math.ceil(count / Math.max(1, Math.floor(area.height / cell.height)))
  const pitch = { width: cell.width * pitchMax, height: cell.height * pitchMax }
  return grid(count, columns, raised, pitch)
}

function ring(count: number, area: Rect, cell: Size): readonly Point[] {
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count)
  const right = Math.max(...angles.map(Math.sin))
  const bottom = -Math.min(...angles.map(Math.cos))
  const radiusMax = (pitchMax * cell.width) / (2 * Math.sin(Math.PI / count))
  const radiusX = Math.min(radiusMax, (area.width - cell.width) / (2 * right))
  const radiusY = Math.min(radiusMax, (area.height - cell.height) / (1 + bottom))
  return angles.map((angle) => ({
    x: area.x + area.width / 2 + radiusX * Math.sin(angle),
    y: area.y + area.height / 2 + radiusY * ((1 - bottom) / 2 - Math.cos(angle)),
  }))
}

/** Centred rows, whose cells are at most as large as `pitch`. */
function grid(count: number, columns: number, area: Rect, pitch: Size): readonly Point[] {
  const rows = Math.ceil(count / columns)
  const width = Math.min(pitch.width, area.width / columns)
  const height = Math.min(pitch.height, area.height / rows)
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns)
    const inRow = Math.min(columns, count - row * columns)
    return {
      x: area.x + area.width / 2 + ((i % columns) - (inRow - 1) / 2) * width,
      y: area.y + area.height / 2 + (row - (rows - 1) / 2) * height,
    }
  })
}

function zip<T>(ids: readonly NodeId[], places: readonly T[]): readonly (readonly [NodeId, T])[] {
  return places.map((place, i) => [ids[i] ?? '', place])
}
