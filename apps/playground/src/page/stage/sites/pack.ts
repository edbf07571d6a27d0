/** Places the nodes and the clients of one box. */
import type { Size } from '../../parts/size.ts'
import type { Point, Rect } from '../geometry.ts'
import {
  boundsOf,
  clientSize,
  fits,
  grid,
  type Layout,
  type NodeSize,
  type Participants,
  ring,
  zip,
} from '../layout.ts'

/** How the nodes of all boxes are drawn and arranged. */
export interface NodeStyle extends NodeSize {
  readonly isRing: boolean
}

/** Nodes in a grid are at most this many times their size apart, so that a large box does not scatter them. */
const pitchMax = 1.9
const ringRatio = 1.5

/** Whether participants have room in a box. */
export function hasRoom({ nodes, clients }: Participants, size: Size, style: NodeStyle): boolean {
  if (clients.length > 0 && size.width < clientSize.width) return false
  const area = { ...size, x: 0, y: 0, height: size.height - clientsHeight(clients.length, size) }
  const cell = boundsOf(area, style)
  const rows = Math.floor(area.height / cell.height)
  if (rows < 0 || nodes.length > rows * Math.floor(area.width / cell.width)) return false
  return !isRing(nodes.length, style) || fits(nodePoints(nodes.length, area, style), area, style)
}

/** Nodes go above clients. What does not fit is squeezed. */
export function pack(
  { nodes, clients }: Participants,
  area: Rect,
  style: NodeStyle,
): Pick<Layout, 'nodes' | 'clients'> {
  const height = nodes.length === 0 ? area.height : clientsHeight(clients.length, area)
  const above = { ...area, height: area.height - height }
  const strip = { ...area, y: area.y + above.height, height }
  return {
    nodes: zip(nodes, nodePoints(nodes.length, above, style)),
    clients: zip(clients, grid(clients.length, clientsPerRow(area), strip, clientSize)),
  }
}

function clientsPerRow({ width }: Size): number {
  return Math.max(1, Math.floor(width / clientSize.width))
}

function clientsHeight(count: number, size: Size): number {
  return Math.ceil(count / clientsPerRow(size)) * clientSize.height
}

function isRing(count: number, style: NodeStyle): boolean {
  return style.isRing && count >= 3
}

/** A grid has as few columns as it can, so that fewer messages to other sites cross a node. */
function nodePoints(count: number, area: Rect, style: NodeStyle): readonly Point[] {
  if (isRing(count, style)) return ring(count, area, style, ringRatio)
  const cell = boundsOf({ x: 0, y: 0 }, style)
  // The log hangs below a node, so the node is above the middle of its cell.
  const raised = { ...area, y: area.y - cell.y - cell.height / 2 }
  const columns = Math.ceil(count / Math.max(1, Math.floor(area.height / cell.height)))
  return grid(count, columns, raised, {
    width: cell.width * pitchMax,
    height: cell.height * pitchMax,
  })
}
