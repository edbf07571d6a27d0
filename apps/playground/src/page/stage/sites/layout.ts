/** Arranges a box for each site, and the links between the boxes. */
import type { Size } from '../../parts/size.ts'
import { inset, type Point, type Rect } from '../geometry.ts'
import type { Layout, Participants } from '../layout.ts'
import { hasRoom, type NodeStyle, pack } from './pack.ts'

/** The box of a site. */
interface SiteBox {
  readonly area: Rect
  /** Its name and its state, side by side or in two lines. */
  readonly head: Rect
}

/** The line between two boxes, which it names by their index. */
export interface SiteLine {
  readonly between: readonly [number, number]
  readonly path: readonly Point[]
  readonly label: Rect
}

export interface SiteLayout extends Layout {
  readonly boxes: readonly SiteBox[]
  readonly lines: readonly SiteLine[]
  /** Where to summarize the links, if there are too many for lines. */
  readonly footer: Rect | undefined
}

const headLinePx = 16
const lanePx = 17
/** More sites than this take several rows. */
const linedMax = 4
const marginPx = 8
const paddingPx = 4
const closeGapPx = 8
/** A gap with room for the label of a link, and the width for each site from which the gaps are that wide. */
const wideGapPx = 92
const wideGapsFromPx = 270
const oneLineHeadFromPx = 280
const boxWidthPx = 104

/** From the most to the least legible. */
const styles: readonly NodeStyle[] = [
  ...stylesFrom(44, 36, { cells: 2, isRing: true }),
  ...stylesFrom(40, 22, { cells: 0, isRing: true }),
  ...stylesFrom(30, 10, { cells: 0, isRing: false }),
]
const smallest: NodeStyle = { radius: 8, cells: 0, isRing: false }

function stylesFrom(largest: number, least: number, rest: Omit<NodeStyle, 'radius'>): NodeStyle[] {
  return Array.from({ length: (largest - least) / 2 + 1 }, (_, i) => ({
    radius: largest - 2 * i,
    ...rest,
  }))
}

/**
 * Places the sites in their order. All nodes have one size, and a box is as wide as its site needs. Clients are left
 * out if they have no room.
 */
export function layOutSites({ width, height }: Size, sites: readonly Participants[]): SiteLayout {
  const canvas = inset({ x: 0, y: 0, width, height }, marginPx)
  const isLined = sites.length <= linedMax
  const gap = isLined && width / sites.length >= wideGapsFromPx ? wideGapPx : closeGapPx
  const pairs = isLined ? pairsOf(sites.length, gap === wideGapPx) : []
  const lanes = isLined ? Math.max(0, ...pairs.map(({ lane }) => lane)) : 1
  const perRowMax = isLined ? linedMax : Math.max(3, Math.floor(width / 130))
  const rows = chunks(sites, Math.ceil(sites.length / perRowMax))
  const rowHeight = (canvas.height - lanes * lanePx - (rows.length - 1) * gap) / rows.length
  const headPx = 8 + headLinePx * (width / (rows[0]?.length ?? 1) >= oneLineHeadFromPx ? 1 : 2)
  const inner = rowHeight - headPx - paddingPx
  const roomIn = (row: readonly Participants[]): number => canvas.width - gap * (row.length - 1)
  const widthsOf = (row: readonly Participants[], style: NodeStyle): readonly number[] =>
    row.map((site) => widthFor(site, inner, style, roomIn(row) / row.length, roomIn(row)))
  const style =
    styles.find((one) => rows.every((row) => sum(widthsOf(row, one)) <= roomIn(row))) ?? smallest
  if (style === smallest && sites.some(({ clients }) => clients.length > 0))
    return layOutSites(
      { width, height },
      sites.map((site) => ({ ...site, clients: [] })),
    )
  const placed = rows.flatMap((row, i) => {
    const needs = widthsOf(row, style)
    const widths = needs.map((need) => (need * roomIn(row)) / sum(needs))
    return row.map((site, j) => {
      const x = canvas.x + sum(widths.slice(0, j)) + j * gap
      const y = canvas.y + i * (rowHeight + gap)
      const area = { x, y, width: widths[j] ?? 0, height: rowHeight }
      const room = { ...inset(area, paddingPx), y: y + headPx, height: inner }
      return { area, head: { ...area, height: headPx }, ...pack(site, room, style) }
    })
  })
  const footer = { ...canvas, y: canvas.y + canvas.height - lanePx + 4, height: lanePx }
  return {
    ...style,
    nodes: new Map(placed.flatMap(({ nodes }) => [...nodes])),
    clients: new Map(placed.flatMap(({ clients }) => [...clients])),
    boxes: placed.map(({ area, head }) => ({ area, head })),
    lines: pairs.flatMap((pair) => lineOf(pair, placed)),
    footer: isLined ? undefined : footer,
  }
}

/** The least width of a site's box; more than `widthMax` if it has no room. An empty box still shows its name. */
function widthFor(
  site: Participants,
  height: number,
  style: NodeStyle,
  evenShare: number,
  widthMax: number,
): number {
  let width = Math.min(boxWidthPx, 0.75 * evenShare)
  while (width <= widthMax && !hasRoom(site, { width: width - 2 * paddingPx, height }, style))
    width += 4
  return width
}

/** A link runs in a lane below the boxes. Lane 0 is the gap between two neighbours. */
interface Pair {
  readonly between: readonly [number, number]
  readonly lane: number
}

function pairsOf(count: number, usesGaps: boolean): readonly Pair[] {
  const pairs: Pair[] = []
  let lane = usesGaps ? 0 : 1
  for (let distance = 1; distance < count; distance++)
    for (let from = 0; from + distance < count; from++)
      pairs.push({ between: [from, from + distance], lane: distance === 1 ? lane : ++lane })
  return pairs
}

function lineOf({ between, lane }: Pair, boxes: readonly { readonly area: Rect }[]): SiteLine[] {
  const [a, b] = between.map((i) => boxes[i]?.area)
  if (a === undefined || b === undefined) return []
  if (lane === 0) {
    // Few messages cross the gap at the height of the heads.
    const [x, y] = [a.x + a.width, a.y + 1.5 * lanePx]
    const label = { x, y: y - 1.5 * lanePx, width: b.x - x, height: 3 * lanePx }
    return [{ between, path: [x, b.x].map((end) => ({ x: end, y })), label }]
  }
  // A longer link leaves its boxes further out, so it encloses the shorter ones.
  const outward = 7 * (between[1] - between[0]) - 12
  const [left, right] = [a.x + a.width / 2 - outward, b.x + b.width / 2 + outward]
  const bottom = a.y + a.height
  const y = bottom + lane * lanePx - 4
  const path = [
    { x: left, y: bottom },
    { x: left, y },
    { x: right, y },
    { x: right, y: bottom },
  ]
  return [
    { between, path, label: { x: left, y: y - lanePx / 2, width: right - left, height: lanePx } },
  ]
}

function chunks<T>(all: readonly T[], count: number): readonly (readonly T[])[] {
  const start = (i: number): number => Math.ceil((i * all.length) / count)
  return Array.from({ length: count }, (_, i) => all.slice(start(i), start(i + 1)))
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
