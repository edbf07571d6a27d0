import type { NodeId } from '@lockstep/process'
import type { ChartDot, Reading } from '@lockstep/sim'
import { speakerOf } from '../../translate-run.ts'
import { changesSince } from '../history.ts'
import type { PictureInput } from '../picture-input.ts'

/** A time in microseconds, and a value. */
export type Point = readonly [at: number, value: number]

/** The readings of one name, from a time up to the moment. */
export interface Series extends Pick<Reading, 'isClock' | 'colour'> {
  readonly name: string
  readonly points: readonly Point[]
}

/** A dot at the time when it first appeared. */
export interface TimedDot extends ChartDot {
  readonly at: number
}

/** The lines of one participant. A value stays until the next reading, and a clock runs on. */
export function seriesOf(
  { run, moment }: PictureInput,
  id: NodeId,
  from: number,
): readonly Series[] {
  const portraits = changesSince(run, run.portraits.all.get(id), from, moment.row)
  const all = new Map<string, Series & { readonly points: Point[] }>()
  for (const [i, { at, value: portrait }] of portraits.entries()) {
    const [begin, end] = [Math.max(from, at), Math.max(from, portraits[i + 1]?.at ?? moment.at)]
    for (const { name: label, value, ...look } of portrait.readings ?? []) {
      const name = speakerOf(run).say(label)
      const series = all.get(name) ?? { ...look, name, points: [] }
      const pointAt = (time: number): Point => [
        time,
        value + (look.isClock === true ? (time - at) / 1000 : 0),
      ]
      series.points.push(pointAt(begin), pointAt(end))
      all.set(name, series)
    }
  }
  return [...all.values()]
}

/** The participant's first clock as it would read without faults. */
export function trueTime({ run }: PictureInput, id: NodeId): ((at: number) => number) | undefined {
  const { rows = [], values = [] } = run.portraits.all.get(id) ?? {}
  const first = values.findIndex(({ readings }) => readings?.some(({ isClock }) => isClock))
  const clock = values[first]?.readings?.find(({ isClock }) => isClock)
  return clock && ((at) => clock.value + (at - run.timeOf(rows[first] ?? 0)) / 1000)
}

/** The dots of one participant that appeared from a time up to the moment. */
export function dotsOf(
  { run, moment }: PictureInput,
  id: NodeId,
  from: number,
): readonly TimedDot[] {
  const seen = new Map<string, TimedDot>()
  for (const { at, value } of changesSince(run, run.portraits.all.get(id), from, moment.row)) {
    for (const dot of value.dots ?? []) if (!seen.has(dot.key)) seen.set(dot.key, { ...dot, at })
  }
  return [...seen.values()].filter(({ at }) => at >= from)
}
