import { countUpTo } from '../../run/changes.ts'
import type { Run } from '../../run/run.ts'

/** In microseconds. */
export interface TimeRange {
  readonly from: number
  readonly to: number
}

/** The answers in one interval of the track. */
export interface ThroughputBar extends TimeRange {
  readonly perSecond: number
}

const lengthUsMin = 12_000_000
/** A range is replaced by one of twice its length when the present has filled this share of it. */
const filledShare = 0.95
const barsPerRange = 60

/**
 * The time that the track shows. For a run that goes on, it doubles now and then, so that the chart holds still
 * in between. Any other run is shown whole.
 */
export function trackRange(run: Run, present: number): TimeRange {
  const { start: from, header } = run
  if (header.world === 'simulated' && header.scenario.load === undefined)
    return { from, to: Math.max(1, run.end, present) }
  const doublings = Math.ceil(Math.log2(Math.max(1, (present - from) / filledShare / lengthUsMin)))
  return { from, to: from + lengthUsMin * 2 ** doublings }
}

/** The answers a second in each interval of a range that has ended by the present. */
export function throughputIn(
  { answeredAt }: Pick<Run, 'answeredAt'>,
  range: TimeRange,
  present: number,
): readonly ThroughputBar[] {
  const length = (range.to - range.from) / barsPerRange
  const count = Math.min(barsPerRange, Math.floor((present - range.from) / length))
  return Array.from({ length: Math.max(0, count) }, (_, index) => {
    const [from, to] = [range.from + index * length, range.from + (index + 1) * length]
    const answers = countUpTo(answeredAt, to) - countUpTo(answeredAt, from)
    return { from, to, perSecond: (1e6 * answers) / length }
  })
}
