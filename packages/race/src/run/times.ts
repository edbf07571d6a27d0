/** Compares times of two runs, which differ by as much as the runs lie apart. */

/** In milliseconds since 1970. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** When the service may have read the clock for the data of one run. */
export interface Timing {
  readonly searchBeganAt: number
  readonly setup: Span
  readonly run: Span
}

/** A value of one run. */
export interface Timed<Value> {
  readonly value: Value
  readonly timing: Timing
}

/** Dates with a time, and seconds, milliseconds or microseconds since 1970. */
const time =
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?|(?<![\d.])[12]\d{9}(\d{3}){0,2}(\.\d+)?(?!\d)/g
/** Time zones differ by a multiple of this. */
const zoneStepMs = 15 * 60_000

export function withoutTimes(text: string): string {
  return text.replaceAll(time, '\0')
}

/**
 * Whether two texts are equal apart from the moments of their runs. Two stamps of the present always are. If the field
 * `followsClock`, so are two times that lie equally far from their runs, such as 30 days ahead, in any time zone.
 */
export function isSameApartFromClock(
  a: Timed<string>,
  b: Timed<string>,
  followsClock: boolean,
): boolean {
  if (a.value === b.value) return true
  if (withoutTimes(a.value) !== withoutTimes(b.value)) return false
  const theirs = b.value.match(time) ?? []
  return (a.value.match(time) ?? []).every((text, index) => {
    const x = { ...a, value: msOf(text) }
    const y = { ...b, value: msOf(theirs[index] ?? '') }
    const roundingMs = /[T ]\d\d:\d\d$/.test(text) ? 60_000 : 1_000
    if (text === theirs[index]) return true
    const offsetMs = stampOffsetOf(x, y, roundingMs)
    if (!followsClock)
      return offsetMs === 0 || offsetMs === -new Date().getTimezoneOffset() * 60_000
    return offsetMs !== undefined || areEquallyFar(x, y, roundingMs)
  })
}

/** The offset of the time zone in which both are moments of the search, if there is one. */
function stampOffsetOf(a: Timed<number>, b: Timed<number>, roundingMs: number): number | undefined {
  const aheadMs = Math.max(...[a, b].map(({ value, timing }) => value - timing.run.to))
  const behindMs = Math.min(a.value, b.value) - a.timing.searchBeganAt
  if (aheadMs <= roundingMs && behindMs >= -roundingMs) return 0
  const offsetMs = Math.ceil((aheadMs - roundingMs) / zoneStepMs) * zoneStepMs
  return offsetMs <= behindMs + roundingMs ? offsetMs : undefined
}

function areEquallyFar(a: Timed<number>, b: Timed<number>, roundingMs: number): boolean {
  const gapMs = a.value - b.value
  return (['run', 'setup'] as const).some((part) => {
    const [ours, theirs] = [a.timing[part], b.timing[part]]
    if (ours.from === theirs.from) return false
    return (
      gapMs >= ours.from - theirs.to - roundingMs && gapMs <= ours.to - theirs.from + roundingMs
    )
  })
}

export function isTime(text: string): boolean {
  return withoutTimes(text) === '\0'
}

/** The text with each of its times moved ahead. */
export function shiftedBy(text: string, ms: number): string {
  return text.replaceAll(time, (one) => {
    const shifted = msOf(one) + ms
    if (one.includes('-')) return new Date(shifted).toISOString().replace('T', ' ').slice(0, -1)
    return String(Math.ceil(shifted / msPerUnitOf(one)))
  })
}

export function msOf(text: string): number {
  if (text.includes('-')) return Date.parse(`${text.replace(' ', 'T')}Z`)
  return Number(text) * msPerUnitOf(text)
}

function msPerUnitOf(number: string): number {
  return 10 ** (13 - number.replace(/\..*/, '').length)
}
