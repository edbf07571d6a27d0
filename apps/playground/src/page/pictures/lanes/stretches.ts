import type { NodeId } from '@lockstep/process'
import type { Span } from '@lockstep/sim'
import { speakerOf } from '../../speech.ts'
import { changesSince } from '../history.ts'
import type { Shot } from '../shot.ts'
import { operationsOf } from '../standing.ts'

/** A span of a lane with its times, as far as they are known at the moment. Times are in microseconds. */
export interface Stretch extends Pick<Span, 'colour' | 'isWrong' | 'exclusive'> {
  readonly text: string
  readonly from: number
  /** Infinity while no end is in sight. It lies after the moment if the span will expire then. */
  readonly to: number
  /** Whether `to` is the end of a time to live. */
  readonly expires: boolean
  /** Stretches at the same time lie below each other, from 0. */
  readonly track: number
}

type Untracked = Omit<Stretch, 'track'>

/** A lane has no room for more stretches at once. The newest one then covers an older one. */
const tracksMax = 5

/** What a participant's lane shows from a time up to the moment, in the order of the beginnings. */
export function stretchesOf(shot: Shot, id: NodeId, from: number): readonly Stretch[] {
  const all = shot.run.isClient(id)
    ? operationsOf(shot, id).map((one) => ({ ...one, expires: false }))
    : portrayed(shot, id, from)
  const ends: number[] = []
  return all
    .filter(({ to }) => to > from)
    .map((one) => {
      const free = ends.findIndex((end) => end <= one.from)
      const track = free < 0 ? Math.min(ends.length, tracksMax - 1) : free
      ends[track] = one.to
      return { ...one, track }
    })
}

/** Follows each key through the portraits. A crash counts as a portrait without spans. */
function portrayed({ run, moment }: Shot, id: NodeId, from: number): readonly Untracked[] {
  const speaker = speakerOf(run)
  const portraits = changesSince(run, run.portraits.all.get(id), from, moment.row)
  const lives = changesSince(run, run.states.lives.all.get(id), from, moment.row)
  const all: Untracked[] = []
  const open = new Map<string, number>()
  for (const { row, at } of [...portraits, ...lives].sort((a, b) => a.row - b.row)) {
    const portrait = portraits.findLast((one) => one.row <= row)
    const spans = run.lifeAt(id, row) === 'down' ? [] : (portrait?.value.spans ?? [])
    for (const [key, place] of open) {
      const one = all[place] as Untracked
      if (one.to >= at && spans.some((span) => span.key === key)) continue
      if (one.to >= at) all[place] = { ...one, to: at, expires: false }
      open.delete(key)
    }
    for (const { key, label, forMs, ...look } of spans) {
      const to = (portrait?.at ?? at) + (forMs ?? Number.POSITIVE_INFINITY) * 1000
      if (to <= at) continue
      const place = open.get(key) ?? all.length
      const begin = all[place]?.from ?? at
      all[place] = {
        ...look,
        text: speaker.say(label),
        from: begin,
        to,
        expires: forMs !== undefined,
      }
      open.set(key, place)
    }
  }
  return all
}

/** A time in which two participants had the same exclusive span. */
export interface Overlap {
  readonly lanes: readonly [number, number]
  readonly from: number
  readonly to: number
}

/** The overlaps between lanes, up to a time. */
export function overlapsOf(
  lanes: readonly (readonly Stretch[])[],
  until: number,
): readonly Overlap[] {
  const exclusive = lanes.flatMap((stretches, lane) =>
    stretches.flatMap((one) => (one.exclusive === undefined ? [] : [{ ...one, lane }])),
  )
  return exclusive.flatMap((one) =>
    exclusive.flatMap((other): Overlap[] => {
      const [from, to] = [Math.max(one.from, other.from), Math.min(one.to, other.to, until)]
      const isOverlap = one.lane < other.lane && one.exclusive === other.exclusive && from < to
      return isOverlap ? [{ lanes: [one.lane, other.lane], from, to }] : []
    }),
  )
}
