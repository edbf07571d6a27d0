/**
 * Maps run time to a slider position from 0 to 1. Guide steps are evenly spaced regardless of their times, so
 * close steps stay distinguishable.
 */
export interface SliderScale {
  readonly fractionOf: (at: number) => number
  readonly timeAt: (fraction: number) => number
}

/** `moments` are times in any order; all times are in microseconds. */
export function sliderScaleOf(moments: readonly number[], end: number): SliderScale {
  const inner = moments.filter((at) => at > 0 && at < end).toSorted((a, b) => a - b)
  const stops = [...new Set([0, ...inner, Math.max(1, end)])]
  const segments = stops.length - 1
  return {
    fractionOf: (at) => {
      const segment = Math.min(
        segments - 1,
        Math.max(
          0,
          stops.findLastIndex((stop) => stop <= at),
        ),
      )
      const [from, to] = [stops[segment] ?? 0, stops[segment + 1] ?? 1]
      return (segment + Math.min(1, Math.max(0, (at - from) / (to - from)))) / segments
    },
    timeAt: (fraction) => {
      const position = Math.min(1, Math.max(0, fraction)) * segments
      const segment = Math.min(segments - 1, Math.floor(position))
      const [from, to] = [stops[segment] ?? 0, stops[segment + 1] ?? 1]
      return from + (position - segment) * (to - from)
    },
  }
}
