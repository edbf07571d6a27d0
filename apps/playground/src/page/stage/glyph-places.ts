/** Where the glyphs of messages and their labels stand on the ring. */
import { type Caption, Captions, widthOf } from '../parts/captions.ts'
import {
  crossingOf,
  headingOf,
  inset,
  lengthOf,
  overlap,
  type Point,
  pointOn,
  type Segment,
} from './geometry.ts'
import { boundsIn, type Layout, routeOf } from './layout.ts'
import type { ShownMessage } from './messages.ts'

export interface PlacedMessage extends ShownMessage {
  readonly at: Point
  /** The way that it has come. */
  readonly trail: Segment
  readonly heading: number
}

/** The fraction of its link at which a message is lost, unless a partition's line stops it. */
const lostAt = { cut: 0.42, loss: 0.5, receiver: 1 } as const
const beforeLinePx = 12
/** Requests and responses keep to their own side of a link. */
const asidePx = 4
const labelPx = 14

/** Places the messages between participants that are drawn. `lines` are those of partitions. */
export function placeMessages(
  messages: readonly ShownMessage[],
  layout: Layout,
  lines: readonly Segment[],
): readonly PlacedMessage[] {
  return messages.flatMap((message) => {
    const route = routeOf(layout, message.from, message.to)
    if (route === undefined) return []
    const crossings =
      message.loss === 'cut' ? lines.flatMap((line) => crossingOf(route, line) ?? []) : []
    const reach =
      crossings.length > 0
        ? Math.max(0, Math.min(...crossings) - beforeLinePx / lengthOf(route))
        : message.loss && lostAt[message.loss]
    const at = pointOn(route, message.share * (reach ?? 1), asidePx)
    return {
      ...message,
      at,
      trail: { from: pointOn(route, 0, asidePx), to: at },
      heading: headingOf(route),
    }
  })
}

/** Places the labels beside their messages, where they cover no participant. A broadcast has one label. */
export function placeLabels(
  messages: readonly PlacedMessage[],
  layout: Layout,
  width: number,
): readonly Caption[] {
  const captions = new Captions(0, width)
  const taken = Array.from(boundsIn(layout).values(), (bounds) => inset(bounds, 4))
  const labelled = new Set<string>()
  for (const { from, at, label: text } of messages) {
    if (text === undefined || labelled.has(`${from} ${text}`)) continue
    const size = { width: widthOf(text), height: labelPx }
    const isFree = ([x, y]: readonly [number, number]): boolean =>
      y > labelPx / 2 &&
      !taken.some((bounds) => overlap(bounds, { ...size, x, y: y - labelPx / 2 }))
    const candidates = [-18, 18, -34, 34, 0, -50, 50].flatMap((down) =>
      [-size.width / 2, 12, -size.width - 12].map((right) => [at.x + right, at.y + down] as const),
    )
    const before = captions.all.length
    captions.place({ text, look: 'message' }, candidates.filter(isFree))
    if (captions.all.length > before) labelled.add(`${from} ${text}`)
  }
  return captions.all
}
