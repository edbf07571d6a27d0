import type { Glyph } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { Run } from '../../../src/page/run/run.ts'
import { offsetFrom } from '../../../src/page/stage/geometry.ts'
import { placeMessages } from '../../../src/page/stage/glyph-places.ts'
import { layOut } from '../../../src/page/stage/layout.ts'
import { exactMessages, followableMessages } from '../../../src/page/stage/messages.ts'
import { columns, type Row } from '../rows.ts'

const nodes = ['n1', 'n2']
const heartbeat: Glyph = { shape: 'dot', epoch: 1, isQuiet: true }

function shownAt(rows: readonly Row[], at: number, choose = exactMessages) {
  const run = new Run({
    world: choose === exactMessages ? 'simulated' : 'live',
    scenario: {
      v: 1,
      lab: 'test',
      seed: 1,
      nodes: 2,
      work: { script: [], timeoutMs: 1 },
      faults: [],
      healMs: 1,
      quietMs: 1,
    },
    link: '',
    nodes,
    clients: [],
    epoch: 'epoch',
  })
  const glyphs = rows.flatMap(({ name }, i) =>
    name === 'heartbeat' ? [[i, heartbeat] as const] : [],
  )
  run.append({ ...columns(rows), glyphs })
  return choose(run, { at, row: run.trace.rowAt(at) })
}

/** Messages from n1 to n2, one after the other. Each takes a millisecond. */
function delivered(count: number): readonly Row[] {
  return Array.from({ length: count }, (_, i): Row[] => [
    { kind: 'send', node: 'n1', peer: 'n2', at: 1000 * i },
    { kind: 'deliver', node: 'n2', peer: 'n1', at: 1000 * (i + 1), cause: 2 * i },
  ]).flat()
}

const cut: readonly Row[] = [
  { kind: 'send', node: 'n1', peer: 'n2', at: 0 },
  { kind: 'drop', node: 'n1', peer: 'n2', at: 0, cause: 0, value: 1 },
]

test('a message is half-way at half of its time', () => {
  expect(shownAt(delivered(1), 500)).toMatchObject([{ from: 'n1', to: 'n2', share: 0.5 }])
})

test('a message that was cut leaves, ends in a cross and fades', () => {
  expect(shownAt(cut, 100).map(({ cross }) => cross)).toEqual([undefined])
  expect(shownAt(cut, 7000)).toMatchObject([{ loss: 'cut', cross: expect.any(Number) }])
  expect(shownAt(cut, 1e6)).toEqual([])
})

test("a message that was cut ends just before the partition's line", () => {
  const layout = layOut({ width: 800, height: 600 }, { nodes, clients: [] }, false)
  const line = { from: { x: 550, y: 0 }, to: { x: 550, y: 600 } }
  const placed = placeMessages(shownAt(cut, 7000), layout, [line])
  expect(placed.map(({ at }) => Math.round(offsetFrom(line, at)))).toEqual([12])
})

test('the messages of a held link wait in a queue, however long they are held', () => {
  const rows: readonly Row[] = [
    { kind: 'send', node: 'n1', peer: 'n2', at: 0 },
    { kind: 'hold', node: 'n1', peer: 'n2', at: 1 },
    ...Array.from({ length: 6 }, (): Row => ({ kind: 'send', node: 'n1', peer: 'n2', at: 2 })),
    { kind: 'release', node: 'n1', peer: 'n2', at: 9e6 },
    { kind: 'deliver', node: 'n2', peer: 'n1', at: 9e6, cause: 0 },
  ]
  const waiting = shownAt(rows, 1e5)
  expect(waiting.map(({ queued }) => queued)).toEqual([7, undefined, undefined, undefined])
  expect(new Set(waiting.map(({ share }) => share)).size).toBe(4)
  expect(shownAt(rows, 8e6)).toEqual(waiting)
})

test('of a thousand messages a second, few are shown, and each moves on slowly', () => {
  const rows = delivered(1000)
  const [before = [], after = []] = [600_000, 650_000].map((at) =>
    shownAt(rows, at, followableMessages),
  )
  expect(before.length).toBeOneOf([1, 2])
  expect(after.map(({ flight }) => flight.sentAt)).toEqual(
    before.map(({ flight }) => flight.sentAt),
  )
  expect(after[0]?.share).toBeGreaterThan(before[0]?.share ?? 1)
})

test('each link shows a message of its own, also if it shares an end with another', () => {
  const links = [
    { from: 'n1', to: 'n2' },
    { from: 'n1', to: 'n3' },
    { from: 'n3', to: 'n2' },
  ]
  const rows = links.map(({ from, to }): Row => ({ kind: 'send', node: from, peer: to, at: 0 }))
  expect(shownAt(rows, 1000, followableMessages)).toMatchObject(links)
})

test('a heartbeat does not hide the message that follows it at once', () => {
  const rows: readonly Row[] = [
    { kind: 'send', node: 'n1', peer: 'n2', at: 0, name: 'heartbeat' },
    { kind: 'send', node: 'n1', peer: 'n2', at: 1 },
  ]
  expect(shownAt(rows, 1000, followableMessages).map(({ flight }) => flight.sentAt)).toEqual([1])
})
