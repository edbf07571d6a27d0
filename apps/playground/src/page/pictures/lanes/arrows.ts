import type { Flight } from '../../run/flights.ts'
import { speakerOf } from '../../speech.ts'
import { type Captions, widthOf } from '../../parts/captions.ts'
import { isDrawn } from '../shot.ts'
import type { Frame } from './frame.ts'

/** A message from one lane to another, as far as it has come. */
export interface Arrow {
  readonly from: readonly [x: number, y: number]
  readonly to: readonly [x: number, y: number]
  readonly isLost: boolean
  readonly colour: number | undefined
}

/** More arrows than these would be a wall. The newest ones are drawn. */
const arrowsMax = 150
const labelsMax = 48
/** Of more messages on one line than these, a label names the first and the last. */
const togetherMax = 3
/** The share of its way at which a lost message ends. */
const lostAt = 0.55
/** The least share of its way that a message has come, so that one sees where it goes. */
const leftAt = 0.3

/** The messages in the window. The newest ones get the best places for their labels. */
export function arrowsOf(frame: Frame, captions: Captions): readonly Arrow[] {
  const { run, moment, cast } = frame.shot
  const flights: Flight[] = []
  run.flights.between(run.rowAt(frame.window[0]), moment.row + 1, (flight) => {
    if (isDrawn(flight, cast)) flights.push(flight)
  })
  const ways = flights.slice(-arrowsMax).map((flight) => wayOf(frame, flight))
  const labelled = new Set<string>()
  return ways.toReversed().map((way) => {
    const { flight } = way
    const colour = colourOf(frame, flight)
    const text = labelOf(frame, flight, ways)
    // The messages of a broadcast share one label.
    const broadcast = `${flight.from} ${flight.sentAt} ${text}`
    if (!labelled.has(broadcast) && labelled.size < labelsMax) {
      captions.place(
        { text, look: 'message', colour },
        placesAlong(frame, way, ways, widthOf(text)),
      )
    }
    labelled.add(broadcast)
    const hasEnded = flight.endRow <= moment.row
    const isLost = hasEnded && flight.fate !== 'delivered'
    const reach = flight.fate === 'loss' || flight.fate === 'cut' ? lostAt : 1
    const passed = (moment.at - flight.sentAt) / Math.max(1, way.arrivesAt - flight.sentAt)
    const share = hasEnded ? reach : Math.max(leftAt, Math.min(reach, passed))
    return { from: way.from, to: pointAt(way, share), isLost, colour }
  })
}

/** Messages that leave together for one receiver lie on one line. Their label names them in their order. */
function labelOf(
  { shot: { run } }: Frame,
  { from, to, sentAt }: Flight,
  ways: readonly Way[],
): string {
  const labels = ways
    .filter(({ flight }) => flight.sentAt === sentAt && flight.from === from && flight.to === to)
    .map(({ flight }) => speakerOf(run).say(flight.glyph?.label ?? flight.name))
  const different = [...new Set(labels)]
  if (different.length > togetherMax) different.splice(1, different.length - 2, '…')
  return different.join(', ')
}

function colourOf({ shot: { run } }: Frame, { glyph, from, to, row }: Flight): number | undefined {
  return (
    glyph?.epoch ?? run.summaries.after(from, row)?.colour ?? run.summaries.after(to, row)?.colour
  )
}

interface Way extends Pick<Arrow, 'from' | 'to'> {
  readonly flight: Flight
  readonly arrivesAt: number
}

function wayOf({ shot, x, laneOf }: Frame, flight: Flight): Way {
  const { from, to, sentAt, endAt } = flight
  const { top = 0, bottom = 0 } = laneOf(from) ?? {}
  const { top: otherTop = 0, bottom: otherBottom = 0 } = laneOf(to) ?? {}
  const isDown = top < otherTop
  const arrivesAt = Number.isFinite(endAt) && endAt > sentAt ? endAt : sentAt + shot.run.delay
  return {
    from: [x(sentAt), isDown ? bottom : top],
    to: [x(arrivesAt), isDown ? otherTop : otherBottom],
    flight,
    arrivesAt,
  }
}

function pointAt({ from, to }: Way, share: number): readonly [number, number] {
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share]
}

/** Where a way is at a height. NaN if it does not get there. */
function xAt({ from, to }: Way, y: number): number {
  const share = (y - from[1]) / (to[1] - from[1])
  return share >= 0 && share <= 1 ? from[0] + (to[0] - from[0]) * share : Number.NaN
}

/** Places on both sides of a way, between the lanes that it crosses. Those that fewest other ways cross come first. */
function placesAlong(
  { lanes, gap, left, right }: Frame,
  way: Way,
  ways: readonly Way[],
  width: number,
): readonly (readonly [number, number])[] {
  const middles = lanes
    .map(({ bottom }) => bottom + gap / 2)
    .filter((y) => !Number.isNaN(xAt(way, y)))
  const offsets = [0, -15, 15, -30, 30, -45, 45].filter((by) => Math.abs(by) <= gap / 2 - 8)
  const heights = (way.from[1] < way.to[1] ? middles : middles.toReversed()).flatMap((y) =>
    offsets.map((by) => y + by),
  )
  const places = heights.flatMap((y) => {
    const others = ways.map((other) => xAt(other, y))
    return [xAt(way, y) - width - 5, xAt(way, y) + 5].map((x) => ({
      place: [x, y] as const,
      crossings: others.filter((other) => other > x - 3 && other < x + width + 3).length,
    }))
  })
  // A long label on a narrow screen has room on neither side, and lies across its way.
  const across = heights.map(
    (y) => [Math.max(left, Math.min(right - width, xAt(way, y) - width / 2)), y] as const,
  )
  return [
    ...places.sort((a, b) => a.crossings - b.crossings).map(({ place }) => place),
    ...(width > (right - left) / 2 ? across : []),
  ]
}
