import type { Flight } from '../../run/flights.ts'
import { speakerOf } from '../../speech.ts'
import { type Captions, widthOf } from '../captions.ts'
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
  const labelled = new Set<string>()
  return flights
    .slice(-arrowsMax)
    .reverse()
    .map((flight) => {
      const way = wayOf(frame, flight)
      const text = speakerOf(run).say(flight.glyph?.label ?? flight.name)
      // The messages of a broadcast share one label.
      const broadcast = `${flight.from} ${flight.sentAt} ${text}`
      const colour = flight.glyph?.epoch
      if (!labelled.has(broadcast)) {
        captions.place({ text, look: 'message', colour }, placesAlong(frame, way, widthOf(text)))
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

interface Way extends Pick<Arrow, 'from' | 'to'> {
  readonly arrivesAt: number
}

function wayOf({ shot, x, laneOf }: Frame, { from, to, sentAt, endAt }: Flight): Way {
  const { top = 0, bottom = 0 } = laneOf(from) ?? {}
  const { top: otherTop = 0, bottom: otherBottom = 0 } = laneOf(to) ?? {}
  const isDown = top < otherTop
  const arrivesAt = Number.isFinite(endAt) && endAt > sentAt ? endAt : sentAt + shot.run.delay
  return {
    from: [x(sentAt), isDown ? bottom : top],
    to: [x(arrivesAt), isDown ? otherTop : otherBottom],
    arrivesAt,
  }
}

function pointAt({ from, to }: Way, share: number): readonly [number, number] {
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share]
}

/** Places on both sides of a way, between the lanes that it crosses, from the sender on. */
function placesAlong(
  { lanes, gap }: Frame,
  way: Way,
  width: number,
): readonly (readonly [number, number])[] {
  const [[, fromY], [, toY]] = [way.from, way.to]
  const isDown = fromY < toY
  const middles = lanes
    .map(({ bottom }) => bottom + gap / 2)
    .filter((y) => y > Math.min(fromY, toY) && y < Math.max(fromY, toY))
  const offsets = [0, -14, 14, -28, 28, -42, 42].filter((by) => Math.abs(by) <= gap / 2 - 8)
  const heights = (isDown ? middles : middles.reverse()).flatMap((y) => offsets.map((by) => y + by))
  // A request mostly goes down and its answer up, so their labels stand outside of the pair.
  return heights.flatMap((y) => {
    const [x] = pointAt(way, (y - fromY) / (toY - fromY))
    const sides = [[x - width - 6, y] as const, [x + 6, y] as const]
    return isDown ? sides : sides.reverse()
  })
}
