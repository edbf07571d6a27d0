import type { Life } from '../../run/states.ts'
import { texts } from '../../texts.ts'
import { type Captions, shortened, widthOf } from '../../parts/captions.ts'
import { changesSince, type Timed } from '../history.ts'
import { barPx, type Frame, type Lane, trackPx } from './frame.ts'
import { overlapsOf, type Stretch } from './stretches.ts'

/** A rectangle of the drawing. `ahead` is the rest of a time to live, and `overlap` lies behind the lanes. */
export interface Bar {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly look: 'span' | 'ahead' | 'paused' | 'down' | 'overlap' | 'partition'
  readonly colour?: number | undefined
  readonly isWrong?: boolean | undefined
  /** The whole text, for people who point at the bar. */
  readonly title?: string
}

const paddingPx = 6
/** How far above or below a lane its notes stand. */
const notePx = 10

/** The spans of a lane, with their captions. */
export function spanBars(frame: Frame, lane: Lane, captions: Captions): readonly Bar[] {
  const { at } = frame.shot.moment
  const crashes = livesOf(frame, lane).flatMap((one) => (one.value === 'down' ? [one.at] : []))
  return lane.stretches.flatMap((stretch, i) => {
    const { from, to, track, colour, isWrong, expires, text } = stretch
    const [x, end] = [frame.x(from), frame.x(Math.min(to, at))]
    const y = lane.top + track * trackPx
    const bar = { x, y, width: Math.max(3, end - x), height: barPx, colour, isWrong, title: text }
    const next = lane.stretches.find((other, j) => j > i && other.track === track)
    // Behind its bar, the text of a span that a crash has ended would seem to hold while its owner is down.
    const limit = Math.min(
      next?.from ?? Number.POSITIVE_INFINITY,
      crashes.find((one) => one >= to) ?? Number.POSITIVE_INFINITY,
    )
    captionSpan(stretch, bar, frame.x(limit), captions)
    if (expires && to <= at) {
      captions.place({ text: texts.pictures.expired, look: 'note' }, around(end + 2, lane))
    }
    const ahead = { ...bar, x: end, width: frame.x(to) - end, look: 'ahead' } as const
    return [{ ...bar, look: 'span' } as const, ...(expires && to > at ? [ahead] : [])]
  })
}

/** The text stands inside of its bar, or behind it if there is more room. It then points back at the bar. */
function captionSpan(
  { text, isWrong }: Stretch,
  bar: Omit<Bar, 'look'>,
  nextX: number,
  captions: Captions,
): void {
  const inside = bar.width - paddingPx - 2
  const behind = nextX - bar.x - bar.width - paddingPx
  const isInside = widthOf(text) <= inside || inside >= behind
  const x = bar.x + paddingPx + (isInside ? 0 : bar.width)
  const caption = { text: isInside ? shortened(text, inside) : shortened(`◂ ${text}`, behind) }
  captions.place({ ...caption, look: isWrong === true ? 'wrong' : 'span' }, [
    [x, bar.y + barPx / 2],
  ])
}

function livesOf({ shot: { run, moment }, window }: Frame, { id }: Lane): readonly Timed<Life>[] {
  return changesSince(run, run.states.lives.all.get(id), window[0], moment.row)
}

/** The times in which a participant is paused or down. */
export function lifeBars(frame: Frame, lane: Lane, captions: Captions): readonly Bar[] {
  const { moment } = frame.shot
  const lives = livesOf(frame, lane)
  return lives.flatMap(({ at, value: look }, i) => {
    if (look === 'up') return []
    const ended = lives[i + 1]?.at
    const x = frame.x(at)
    const text =
      ended === undefined ? texts.pictures[look] : texts.pictures.lasted[look](ended - at)
    captions.place({ text, look: 'note' }, around(x, lane))
    const width = Math.max(3, frame.x(ended ?? moment.at) - x)
    return [{ x, y: lane.top, width, height: lane.bottom - lane.top, look }]
  })
}

/** The times in which two participants had what only one may have. They are red if that did harm. */
export function overlapBars(frame: Frame, captions: Captions): readonly Bar[] {
  const { lanes, shot } = frame
  const stretches = lanes.map((lane) => lane.stretches)
  const isWrong = shot.findings.length > 0
  return overlapsOf(stretches, shot.moment.at).map(({ lanes: [upper, lower], from, to }) => {
    const [x, y] = [frame.x(from), (lanes[upper]?.top ?? 0) - 22]
    const width = Math.max(3, frame.x(to) - x)
    const text = to < shot.moment.at ? texts.pictures.overlapped(to - from) : texts.pictures.overlap
    captions.place({ text, look: isWrong ? 'wrong' : 'note' }, [
      [x + 4, y + 10],
      [x + width - widthOf(text), y + 10],
    ])
    return { x, y, width, height: (lanes[lower]?.bottom ?? 0) + 6 - y, look: 'overlap', isWrong }
  })
}

/** A line between two lanes, for as long as no server above it has a link to one below. */
export function partitionBars(frame: Frame, captions: Captions): readonly Bar[] {
  const { run, moment } = frame.shot
  const { states } = run
  return frame.lanes.slice(1).flatMap((lower, i) => {
    const upper = frame.lanes[i] as Lane
    const servers = (lanes: readonly Lane[]) =>
      lanes.map(({ id }) => id).filter((id) => !run.isClient(id))
    const [above, below] = [servers(frame.lanes.slice(0, i + 1)), servers(frame.lanes.slice(i + 1))]
    const isSplit = (row: number): boolean =>
      above.length > 0 &&
      below.length > 0 &&
      above.every((one) =>
        below.every(
          (other) => states.link(one, other, row).cut && states.link(other, one, row).cut,
        ),
      )
    const changes = changesSince(
      run,
      states.links.all.get(`${upper.id}>${lower.id}`),
      frame.window[0],
      moment.row,
    )
    return changes.flatMap(({ at, row, value }, k): Bar[] => {
      if (!value.cut || !isSplit(run.eventEnd(row))) return []
      const [x, y] = [frame.x(at), upper.bottom + frame.gap / 2]
      const width = Math.max(3, frame.x(changes[k + 1]?.at ?? moment.at) - x)
      const text = texts.pictures.partition
      captions.place({ text, look: 'span' }, [[x + Math.max(0, width - widthOf(text)) / 2, y]])
      return [{ x, y: y - 8, width, height: 16, look: 'partition' }]
    })
  })
}

/** The places for a note that begins at `x`: above the lane, or below it. */
export function around(x: number, { top, bottom }: Lane): readonly (readonly [number, number])[] {
  return [x, x - 60, x - 120].flatMap((left) => [
    [left, top - notePx] as const,
    [left, bottom + notePx] as const,
  ])
}
