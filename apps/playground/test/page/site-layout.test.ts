import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  clientDotPx,
  isTangled,
  type Layout,
  layOut,
  type Rect,
} from '../../src/page/stage/geometry.ts'
import { layOutPacked, layOutSites } from '../../src/page/stage/sites/layout.ts'

const ids = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`)

const spaces = (heightMin: number) =>
  fc.record({
    width: fc.integer({ min: 370, max: 1400 }),
    height: fc.integer({ min: heightMin, max: 800 }),
    top: fc.constantFrom(0, 26),
  })

/** Sites among which up to 12 servers and 64 clients are spread in any way. */
const sitesOf = (min: number, max: number) =>
  fc.integer({ min, max }).chain((count) => {
    const homes = (maxLength: number) => fc.array(fc.nat(count - 1), { maxLength, size: 'max' })
    return fc.tuple(homes(12), homes(64)).map(([nodes, clients]) =>
      Array.from({ length: count }, (_, site) => ({
        nodes: ids('n', nodes.length).filter((_id, i) => nodes[i] === site),
        clients: ids('c', clients.length).filter((_id, i) => clients[i] === site),
      })),
    )
  })

function rectOf({ nodes, clients, nodeRadius }: Layout, id: string): Rect {
  const { x = Number.NaN, y = Number.NaN } = nodes.get(id) ?? clients.get(id) ?? {}
  const width = clients.get(id)?.widthMax ?? 2 * nodeRadius
  const height = nodes.has(id) || width === clientDotPx ? width : 22
  return { x: x - width / 2, y: y - height / 2, width, height }
}

const slack = 1e-6

function expectWithin(outer: Rect, rects: readonly Rect[]): void {
  const isWithin = ({ x, y, width, height }: Rect): boolean =>
    x + slack >= outer.x &&
    y + slack >= outer.y &&
    x + width <= outer.x + outer.width + slack &&
    y + height <= outer.y + outer.height + slack
  expect(rects.filter((rect) => !isWithin(rect))).toEqual([])
}

function expectApart(rects: readonly Rect[]): void {
  const overlap = (a: Rect, b: Rect): boolean =>
    Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > slack &&
    Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > slack
  expect(rects.filter((a, i) => rects.slice(i + 1).some((b) => overlap(a, b)))).toEqual([])
}

test.each([
  [1, 4, 300],
  [5, 9, 480],
])('%i to %i sites hold their participants, and nothing overlaps', (min, max, heightMin) => {
  fc.assert(
    fc.property(spaces(heightMin), sitesOf(min, max), (space, sites) => {
      const layout = layOutSites(space, sites)
      const parts = [
        ...layout.boxes.map(({ area }) => area),
        ...layout.lines.map(({ label }) => label),
      ]
      expectWithin(
        { x: 0, y: space.top, width: space.width, height: space.height - space.top },
        parts,
      )
      expectApart(parts)
      expect(layout.boxes).toHaveLength(sites.length)
      expect(layout.lines).toHaveLength(max > 4 ? 0 : (sites.length * (sites.length - 1)) / 2)
      layout.boxes.forEach(({ area, head, caption }, i) => {
        const { nodes = [], clients = [] } = sites[i] ?? {}
        const inside = [...nodes, ...clients].map((id) => rectOf(layout, id))
        expectWithin(area, inside)
        expectApart([head, ...(caption ? [caption] : []), ...inside])
      })
    }),
  )
})

test('nine sites stay in a canvas that is too small for them', () => {
  fc.assert(
    fc.property(sitesOf(9, 9), (sites) => {
      const space = { width: 370, height: 280, top: 26 }
      const layout = layOutSites(space, sites)
      const all = [...layout.nodes.keys(), ...layout.clients.keys()]
      expectWithin(
        { ...space, x: 0, y: 0 },
        all.map((id) => rectOf(layout, id)),
      )
    }),
  )
})

test('participants who have no room on a ring are packed without overlap', () => {
  expect(isTangled(layOut(700, 300, ids('n', 5), ids('c', 4)), true)).toBe(false)
  expect(isTangled(layOut(390, 300, ids('n', 9), ids('c', 16)), false)).toBe(true)
  expect(isTangled(layOut(700, 300, ids('n', 9), ids('c', 4)), true)).toBe(true)
  const counts = fc.tuple(fc.integer({ min: 1, max: 25 }), fc.nat(64))
  fc.assert(
    fc.property(spaces(220), counts, (space, [nodes, clients]) => {
      const group = { nodes: ids('n', nodes), clients: ids('c', clients) }
      const layout = layOutPacked(space, group)
      const rects = [...group.nodes, ...group.clients].map((id) => rectOf(layout, id))
      expectWithin({ ...space, x: 0, y: 0 }, rects)
      expectApart(rects)
    }),
  )
})
